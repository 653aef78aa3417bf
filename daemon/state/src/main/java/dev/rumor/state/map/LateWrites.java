package dev.rumor.state.map;

import dev.rumor.protocol.log.Hash;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The values that have arrived after the map had removed a newer tombstone, possibly of the same key. Another map
/// can have applied them before that deletion, so both differ although they have the same records.
///
/// @param hash of all these values; 0 if there are none
/// @param newest the hashes of the last ones
/// @param comparisons how often the map was compared with another one since the last value
@NullMarked
record LateWrites(long hash, List<Long> newest, int comparisons) {

    static final LateWrites NONE = new LateWrites(0, List.of(), 0);

    /// The connected members agree about the values long before this many comparisons.
    static final int COMPARISONS = 100;

    /// The hashes must fit into the [Attributes] of a snapshot, together with the [LostRecords].
    private static final int MAX_NEWEST = 64;

    /// Ignores the id, which changes if the record moves to a branch.
    private static long hashOf(KeyEntry entry) {
        return Hash.combine(Hash.of(entry.key()), entry.timestamp());
    }

    boolean isEmpty() {
        return newest.isEmpty();
    }

    boolean contains(KeyEntry entry) {
        return !isEmpty() && newest.contains(hashOf(entry));
    }

    LateWrites with(KeyEntry entry) {
        Stream<Long> all = Stream.concat(Stream.of(hashOf(entry)), newest.stream());
        return new LateWrites(hash + hashOf(entry), all.limit(MAX_NEWEST).toList(), 0);
    }

    LateWrites afterComparison() {
        return isEmpty() || comparisons + 1 >= COMPARISONS ? NONE : new LateWrites(hash, newest, comparisons + 1);
    }

    void encode(Encoder encoder) {
        encoder.fixed(hash).list(newest, encoder::fixed);
    }

    static LateWrites decode(Decoder decoder) throws InvalidStateException {
        long hash = decoder.fixed();
        List<Long> newest = decoder.list(decoder.number("number of late writes", MAX_NEWEST), decoder::fixed);
        return new LateWrites(hash, List.copyOf(newest), 0);
    }
}
