package dev.rumor.state.sync;

import dev.rumor.state.deletions.Deletion;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.StateMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The values of this map whose keys a member has deleted without having seen them.
///
/// One report deletes nothing. When the deletion is confirmed, its sources can have passed the record of the value, so
/// only the earlier report shows the conflict.
@NullMarked
final class ConcurrentDeletions {

    private final StateMap map;
    private final Map<String, StateEvent.Conflict> expected = new TreeMap<>();

    ConcurrentDeletions(StateMap map) {
        this.map = map;
    }

    /// Call this before the report changes the map.
    void received(ReportedMap reported) {
        expected.values().removeIf(each -> !isValue(each.lost()));
        for (String key : reported.differingKeys()) {
            KeyEntry own = map.find(key);
            if (own != null && !own.isTombstone() && !reported.progress().hasSeen(own.version())) {
                Deletion deletion = reported.deletions().covering(own);
                if (deletion != null && !deletion.isTiedWith(own)) {
                    expected.put(key, new StateEvent.Conflict(own, deletion.describe(key)));
                }
            }
        }
    }

    private boolean isValue(KeyEntry entry) {
        KeyEntry current = map.find(entry.key());
        return current != null && !current.isTombstone() && current.version().equals(entry.version());
    }

    /// The map itself finds the conflicts with ordinary writes.
    private boolean isDeletedByCopy(KeyEntry entry) {
        KeyEntry current = map.find(entry.key());
        return current != null && current.isCopiedDeletion();
    }

    /// @param events what the report has changed; gets the conflicts that it lacks
    void addConflicts(List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Conflict conflict) {
                expected.computeIfPresent(
                        conflict.lost().key(),
                        (_, each) ->
                                each.lost().version().equals(conflict.lost().version()) ? null : each);
            }
        }
        expected.values().stream().filter(each -> isDeletedByCopy(each.lost())).forEach(events::add);
    }
}
