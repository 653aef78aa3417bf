package dev.rumor.state.history;

import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The parts of a [Snapshot] that the history of the keys needs in addition to the visible values.
@NullMarked
public final class HistorySource {

    private HistorySource() {}

    /// The keys of clients in their order, including tombstones and hidden values.
    public static Stream<KeyEntry> of(Snapshot snapshot, String prefix) {
        return snapshot.entries().stream(prefix).filter(entry -> !SystemKeys.contains(entry.key()));
    }

    /// See [StateMap#removedTimestamp].
    public static long removedTimestamp(Snapshot snapshot) {
        return snapshot.removedTimestamp();
    }

    /// Whether the map has advanced since the snapshot, and has forgotten more deletions.
    public static boolean hasPassedDeletions(Snapshot before, StateMap map) {
        return map.removedTimestamp() > before.removedTimestamp()
                && !map.versionVector().equals(before.versionVector());
    }

    /// The time of the cluster at the last change of the map, in milliseconds since 1970.
    public static long clusterMillis(StateMap map) {
        return map.lifetimes().time().nowMillis();
    }

    /// See [WriteVersion#isSameWrite].
    public static boolean isSameWrite(WriteVersion first, WriteVersion second) {
        return first.isSameWrite(second);
    }
}
