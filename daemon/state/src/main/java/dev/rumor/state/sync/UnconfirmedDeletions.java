package dev.rumor.state.sync;

import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.deletions.Deletion;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Finds the deletions that only this node knows, because their records are lost. With security, the other members do
/// not believe a single map, so this node has to delete the keys again under its own name.
@NullMarked
final class UnconfirmedDeletions {

    /// The further keys follow when these are deleted.
    private static final int MAX_KEYS = 1_000;

    /// A member that is only slow has applied the deletion after this time.
    private static final long LOST_NANOS = Duration.ofSeconds(20).toNanos();

    /// Since when each reported map has had a deleted value of the key.
    private Map<String, Long> since = new TreeMap<>();

    private final Map<String, Rank> due = new TreeMap<>();

    void received(ReportedMap reported, StateMap map, long nanos) {
        Map<String, Long> earlier = since;
        since = new TreeMap<>();
        due.clear();
        for (String key : reported.differingKeys()) {
            KeyEntry value = reported.entries().get(key);
            if (since.size() < MAX_KEYS && value != null && isDeleted(value, map)) {
                long first = earlier.getOrDefault(key, nanos);
                if (nanos - first < LOST_NANOS) {
                    since.put(key, first);
                } else {
                    due.put(
                            key,
                            new Rank(Rank.of(value).timestamp(), Rank.of(value).step(), ""));
                }
            }
        }
    }

    /// Each member ends a lifetime by itself, and only its owner can delete an owned entry.
    private static boolean isDeleted(KeyEntry value, StateMap map) {
        if (value.isTombstone() || SystemKeys.isOwned(value.key()) || map.find(value.key()) != null) {
            return false;
        }
        Deletion deletion = map.deletions().covering(value);
        return deletion != null && (value.lifetime().isPermanent() || !deletion.isTiedWith(value));
    }

    List<Draft> takeDrafts(ReplicaContext context) {
        List<Draft> drafts = due.entrySet().stream()
                .filter(each -> context.map().find(each.getKey()) == null)
                .map(each -> Draft.delete(each.getKey()).inPlaceOf(each.getValue()))
                .toList();
        due.clear();
        return drafts;
    }
}
