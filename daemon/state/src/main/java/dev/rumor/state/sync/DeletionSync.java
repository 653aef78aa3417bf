package dev.rumor.state.sync;

import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.CopyTarget;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.sync.SyncMessage.Content;
import dev.rumor.state.sync.SyncMessage.DeletionsAnswer;
import dev.rumor.state.sync.SyncMessage.DeletionsRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The last part of a [MapSync]: copies the [Deletions] of the other map. They follow the entries, so the copy also
/// gets a deletion whose tombstone is removed in between.
///
/// Members remove tombstones at different times, so their deletions nearly always differ. A routine comparison
/// therefore omits this part, unless it has found a sign of a missed deletion.
@NullMarked
public final class DeletionSync {

    private static final int MAX_ANSWER_BYTES = 256 << 10;

    private final CopyTarget map;
    private final long number;

    /// The keys whose values the other map may have deleted.
    private final Set<String> doubted = new TreeSet<>();

    /// The map gets all buckets at once, because it must delete the doubted values in the same step.
    private final SortedMap<Integer, Bucket> received = new TreeMap<>();

    /// The first bucket of the open request, or -1.
    private int first = -1;

    DeletionSync(CopyTarget map, long number) {
        this.map = map;
        this.number = number;
    }

    /// Call this before the map merges the content.
    void compare(Content content, MapProgress other) {
        if (!other.hasDeletions()) {
            return;
        }
        Map<String, KeyEntry> theirs = new TreeMap<>();
        content.entries().forEach(entry -> theirs.put(entry.key(), entry));
        for (KeyEntry own : map.entries().list(content.from(), content.to())) {
            KeyEntry entry = theirs.get(own.key());
            if (!own.isTombstone()
                    && (entry == null || entry.isTombstone())
                    && Rank.of(own).timestamp() <= other.removedTimestamp()) {
                doubted.add(own.key());
            }
        }
    }

    boolean mayLackDeletionsOf(MapProgress other) {
        return !doubted.isEmpty()
                || other.origins().entrySet().stream()
                        .anyMatch(each -> Math.min(
                                        each.getValue().removed(),
                                        each.getValue().number())
                                > map.applied(each.getKey()));
    }

    DeletionsRequest request(int index) {
        first = index;
        SortedMap<Integer, Long> hashes = new TreeMap<>();
        map.deletions().buckets().tailMap(index).forEach((each, bucket) -> hashes.put(each, bucket.hash()));
        return new DeletionsRequest(number, index, hashes);
    }

    /// Returns the next request, or null after the last answer.
    @Nullable
    DeletionsRequest received(DeletionsAnswer answer, MapProgress other, List<StateEvent> events)
            throws InvalidStateException {
        if (first < 0 || answer.next() <= first) {
            throw new InvalidStateException("the answer has deletions that this node has not requested");
        }
        if (answer.buckets().subMap(first, answer.next()).size()
                < answer.buckets().size()) {
            throw new InvalidStateException("the answer repeats deletions");
        }
        answer.buckets().forEach((index, bucket) -> received.put(index, map.share(index, bucket)));
        if (answer.next() < Deletions.BUCKETS) {
            return request(answer.next());
        }
        events.addAll(map.mergeDeletions(received, doubted, other));
        return null;
    }

    public static DeletionsAnswer answer(DeletionsRequest request, Deletions deletions) {
        SortedMap<Integer, Bucket> differing = new TreeMap<>();
        TreeSet<Integer> indexes = new TreeSet<>(deletions.buckets().keySet());
        indexes.addAll(request.hashes().keySet());
        long bytes = 0;
        for (int index : indexes.tailSet(request.first())) {
            if (bytes >= MAX_ANSWER_BYTES) {
                return new DeletionsAnswer(request.number(), index, deletions.horizon(), differing);
            }
            Bucket bucket = deletions.bucket(index);
            if (bucket.hash() != request.hashes().getOrDefault(index, 0L)) {
                differing.put(index, bucket);
                bytes += bucket.bytes().length;
            }
        }
        return new DeletionsAnswer(request.number(), Deletions.BUCKETS, deletions.horizon(), differing);
    }
}
