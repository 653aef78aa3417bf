package dev.rumor.protocol.transfer;

import dev.rumor.protocol.message.Message.Subject;
import dev.rumor.protocol.message.Message.Summary;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/// Finds the differences between the lists of two nodes.
///
/// A node divides its list into buckets by origin, and sends one hash for each bucket. The peer answers with its
/// items of the buckets that differ. With about 4√n buckets, a few differences cost O(√n) bytes instead of O(n).
///
/// @param bucket depends only on the origin of an item
/// @param content 0 for an item that does not count
@NullMarked
record Buckets<T>(Collection<T> all, ToLongFunction<T> bucket, ToLongFunction<T> content) {

    Summary summary(Subject subject, boolean isAnswerRequired) {
        long[] hashes = hashes(1 + (int) (4 * Math.sqrt(all.size())));
        return new Summary(subject, Arrays.stream(hashes).boxed().toList(), isAnswerRequired);
    }

    List<T> differing(Summary theirs) {
        long[] own = hashes(theirs.hashes().size());
        return all.stream()
                .filter(each -> {
                    int index = Math.floorMod(bucket.applyAsLong(each), own.length);
                    return own[index] != theirs.hashes().get(index);
                })
                .toList();
    }

    private long[] hashes(int buckets) {
        long[] hashes = new long[buckets];
        all.forEach(each -> hashes[Math.floorMod(bucket.applyAsLong(each), buckets)] += content.applyAsLong(each));
        return hashes;
    }
}
