package dev.rumor.state.map;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.WriteVersion;
import java.util.BitSet;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Replaces the progress of the origins that were removed long ago, in a fixed amount of memory: a Bloom filter of
/// the origins, and their highest timestamp. An old directory can still have their records and values, and a map must
/// recognise these, or deleted keys would return.
///
/// The timestamp alone would also cover the old writes of a node that joins for the first time. The filter alone
/// would sometimes cover the new writes of a member. Together, they are wrong only about a write that has not
/// reached the cluster before the cluster forgot a later one.
///
/// An instance never changes.
@NullMarked
public final class ForgottenOrigins {

    public static final ForgottenOrigins NONE = new ForgottenOrigins(new BitSet(), 0);

    // Both are part of the format.
    private static final int BITS = 1 << 20;
    private static final int BITS_PER_ORIGIN = 7;

    private final BitSet filter;
    private final long timestamp;
    private final long hash;

    private ForgottenOrigins(BitSet filter, long timestamp) {
        this.filter = filter;
        this.timestamp = timestamp;
        long sum = timestamp;
        for (long word : filter.toLongArray()) {
            sum = Hash.combine(sum, word);
        }
        this.hash = filter.isEmpty() ? 0 : sum | 1;
    }

    private static int bit(Origin origin, int index) {
        return Math.floorMod(Hash.combine(Hash.of(origin), index), BITS);
    }

    /// Whether the map had applied this write before it forgot the origin.
    boolean covers(WriteVersion write) {
        boolean isCovered = write.timestamp() <= timestamp;
        for (int k = 0; isCovered && k < BITS_PER_ORIGIN; k++) {
            isCovered = filter.get(bit(write.id().origin(), k));
        }
        return isCovered;
    }

    public boolean isEmpty() {
        return hash == 0;
    }

    long timestamp() {
        return timestamp;
    }

    /// 0 if no origin is forgotten.
    long hash() {
        return hash;
    }

    ForgottenOrigins with(Map<Origin, OriginProgress> origins) {
        BitSet added = new BitSet();
        long highest = 0;
        for (Map.Entry<Origin, OriginProgress> each : origins.entrySet()) {
            for (int k = 0; k < BITS_PER_ORIGIN; k++) {
                added.set(bit(each.getKey(), k));
            }
            highest = Math.max(highest, each.getValue().timestamp());
        }
        return union(new ForgottenOrigins(added, highest));
    }

    ForgottenOrigins union(ForgottenOrigins other) {
        if (other.isEmpty() || equals(other)) {
            return this;
        }
        BitSet both = BitSet.valueOf(filter.toLongArray());
        both.or(other.filter);
        return new ForgottenOrigins(both, Math.max(timestamp, other.timestamp));
    }

    public ForgottenOrigins intersection(ForgottenOrigins other) {
        BitSet common = BitSet.valueOf(filter.toLongArray());
        common.and(other.filter);
        return new ForgottenOrigins(common, Math.min(timestamp, other.timestamp));
    }

    public Encoder encode(Encoder encoder) {
        return encoder.number(timestamp).bytes(filter.toByteArray());
    }

    public static ForgottenOrigins decode(Decoder decoder) throws InvalidStateException {
        long timestamp = decoder.timestamp();
        byte[] filter = decoder.bytes();
        if (filter.length > BITS / Byte.SIZE) {
            throw new InvalidStateException("the filter of forgotten origins has " + filter.length
                    + " bytes, the limit is " + BITS / Byte.SIZE);
        }
        return new ForgottenOrigins(BitSet.valueOf(filter), timestamp);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ForgottenOrigins that && timestamp == that.timestamp && filter.equals(that.filter);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }
}
