package dev.rumor.state.deletions;

import dev.rumor.protocol.log.Hash;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.StateRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// At most one deletion for each key, the newest first. An instance never changes.
///
/// The deletions remain encoded, because objects would need more than twice the memory. Each has 8 bytes for the key, 8
/// for the timestamp, and one for the length of the rest: the writer, and the rank of a rollout or a repeated write.
public final class Bucket {

    /// With [Deletions#KEPT] deletions, this is more than six standard deviations above the mean size.
    static final int MAX_SIZE = 288;

    static final Bucket EMPTY = new Bucket(List.of());

    static final Comparator<Deletion> NEWEST_FIRST =
            Comparator.comparingLong((Deletion each) -> -each.timestamp()).thenComparingLong(Deletion::key);

    private static final int LENGTH_OFFSET = 2 * Long.BYTES;

    private final byte[] bytes;
    private final int size;
    private final long newest;
    private final long oldest;
    private final long hash;

    Bucket(List<Deletion> sorted) {
        Encoder encoder = new Encoder();
        long sum = 0;
        for (Deletion each : sorted) {
            long age = each.timestamp() - each.rankTimestamp();
            encoder.fixed(each.key()).fixed(each.timestamp());
            Encoder rest = new Encoder().number(each.writer());
            encoder.bytes(
                    (age == 0 && each.rankStep() == 0 ? rest : rest.number(age).number(each.rankStep())).toBytes());
            sum += Hash.combine(Hash.combine(each.key(), each.timestamp()), Hash.combine(age, each.rankStep()));
        }
        bytes = encoder.toBytes();
        size = sorted.size();
        newest = sorted.isEmpty() ? 0 : sorted.getFirst().timestamp();
        oldest = sorted.isEmpty() ? 0 : sorted.getLast().timestamp();
        hash = sum;
    }

    /// @param index see [Deletions#buckets]
    public static Bucket decode(int index, byte[] bytes) throws InvalidStateException {
        List<Deletion> all = parse(bytes);
        if (!all.stream().allMatch(each -> Deletions.belongsTo(index, each))
                || all.stream().mapToLong(Deletion::key).distinct().count() < all.size()) {
            throw new InvalidStateException("the bucket " + index + " has a foreign or repeated deletion");
        }
        all.sort(NEWEST_FIRST);
        return new Bucket(all);
    }

    private static List<Deletion> parse(byte[] bytes) throws InvalidStateException {
        List<Deletion> all = new ArrayList<>();
        for (Decoder decoder = new Decoder(bytes); decoder.hasMore(); ) {
            if (all.size() == MAX_SIZE) {
                throw new InvalidStateException("a bucket has more than " + MAX_SIZE + " deletions");
            }
            all.add(parseNext(decoder));
        }
        return all;
    }

    private static Deletion parseNext(Decoder decoder) throws InvalidStateException {
        long key = decoder.fixed();
        long timestamp = decoder.fixed();
        if (timestamp < 0 || timestamp > StateRecord.MAX_TIMESTAMP) {
            throw new InvalidStateException("a timestamp is between 0 and 2^62, not " + timestamp);
        }
        Decoder rest = new Decoder(decoder.bytes());
        int writer = (int) rest.number("hash of a writer", Deletion.MAX_WRITER);
        return rest.hasMore()
                ? new Deletion(
                        key, timestamp, timestamp - rest.number("age of a rank", timestamp), rest.number(), writer)
                : new Deletion(key, timestamp, timestamp, 0, writer);
    }

    private static List<Deletion> parseOwn(byte[] bytes) {
        try {
            return parse(bytes);
        } catch (InvalidStateException e) {
            throw new IllegalStateException("this class has encoded these bytes", e);
        }
    }

    List<Deletion> list() {
        return parseOwn(bytes);
    }

    @Nullable
    Deletion find(long key) {
        int end;
        for (int start = 0; start < bytes.length; start = end) {
            end = start + LENGTH_OFFSET + 1 + bytes[start + LENGTH_OFFSET];
            if (bytes[start] == (byte) key) {
                Deletion found = parseOwn(Arrays.copyOfRange(bytes, start, end)).getFirst();
                if (found.key() == key) {
                    return found;
                }
            }
        }
        return null;
    }

    /// The keys that both buckets have, each with the earlier deletion.
    Bucket intersection(Bucket other) {
        if (hasSameContent(other)) {
            return this;
        }
        List<Deletion> common = new ArrayList<>();
        for (Deletion own : list()) {
            Deletion theirs = other.find(own.key());
            if (theirs != null) {
                common.add(own.earlier(theirs));
            }
        }
        common.sort(NEWEST_FIRST);
        return new Bucket(common);
    }

    boolean hasSameContent(Bucket other) {
        return Arrays.equals(bytes, other.bytes);
    }

    /// Do not change the array.
    public byte[] bytes() {
        return bytes;
    }

    /// 0 if the bucket is empty.
    public long hash() {
        return hash;
    }

    int size() {
        return size;
    }

    long newest() {
        return newest;
    }

    long oldest() {
        return oldest;
    }
}
