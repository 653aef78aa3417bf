package dev.rumor.state.cluster;

import dev.rumor.protocol.log.Hash;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The keys of the writes that a member had begun when its disk stopped, as a Bloom filter in its entry.
///
/// These writes reach the other members when the disk works again, so the tombstones of these keys must remain. A false
/// match only keeps one more tombstone. With 32 keys, this happens to 2 of 1,000 other keys.
@NullMarked
final class UnwrittenKeys {

    /// The name of the detail. A member states it only together with [Details#LAST_RECORD], and only if it has such
    /// writes.
    static final String DETAIL = "unwritten-keys";

    /// In Base64, these bits and the name fit into [Details#MAX_PAIR_CHARACTERS].
    private static final int BITS = 1_440;

    private UnwrittenKeys() {}

    /// Returns an empty string if there are no keys.
    static String encode(List<String> keys) {
        BitSet bits = new BitSet();
        for (String key : keys) {
            bits.set(bit(key, 0));
            bits.set(bit(key, 1));
        }
        return Base64.getEncoder().withoutPadding().encodeToString(bits.toByteArray());
    }

    /// An invalid filter matches all keys.
    static Predicate<String> decode(String filter) {
        try {
            BitSet bits = BitSet.valueOf(Base64.getDecoder().decode(filter));
            return key -> bits.get(bit(key, 0)) && bits.get(bit(key, 1));
        } catch (IllegalArgumentException _) {
            return _ -> true;
        }
    }

    private static int bit(String key, int number) {
        return Math.floorMod(Hash.combine(Hash.of(key), number), BITS);
    }
}
