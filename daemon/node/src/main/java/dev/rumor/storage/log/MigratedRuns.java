package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.records.Format1Stream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The rules for a log that contains runs of release 0.1, see [Format1Stream].
@NullMarked
final class MigratedRuns {
    private MigratedRuns() {}

    /// The part of [Run#cost] that does not count for a stored run. Records that were one run in format 1 are many runs
    /// now. With their full cost, the node would trim records that release 0.1 has kept within the same limits.
    static long uncountedBytes(Run run) {
        return Format1Stream.isMigrated(run) ? Run.RUN_OVERHEAD_BYTES : 0;
    }

    /// Adds the ends of missing migrated runs. The log of another member can end at any of them, and the node would
    /// take an unknown position for another continuation of the log.
    static Event.StoredLog withMissingRunEnds(Event.StoredLog log) {
        if (log.damaged().isEmpty()) {
            return log;
        }
        List<Position> ends = new ArrayList<>(log.runEnds());
        for (Gap gap : log.damaged()) {
            ends.addAll(Format1Stream.positionsInside(gap));
        }
        ends.sort(Comparator.comparingLong(Position::number));
        return new Event.StoredLog(
                log.origin(), log.begin(), ends.stream().distinct().toList(), log.damaged(), log.skipped());
    }
}
