package dev.rumor.storage.log;

import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds the runs of all origins. Some runs are also in memory.
final class LogIndex {

    private final Map<Origin, OriginIndex> logs = new HashMap<>();

    /// The runs in memory, by their end. Two nodes that write the same content in the same millisecond have runs
    /// with the same end.
    private final Map<Position, List<Run>> memory = new HashMap<>();

    /// Returns null if there is no log.
    OriginIndex get(Origin origin) {
        return logs.get(origin);
    }

    OriginIndex getOrCreate(Origin origin) {
        return logs.computeIfAbsent(origin, any -> new OriginIndex(Position.START));
    }

    /// Ordered by origin.
    Map<Origin, OriginIndex> logs() {
        return Collections.unmodifiableMap(new TreeMap<>(logs));
    }

    // --- changes

    /// Adds a run, and keeps it in memory. Its signature was made or verified before, so its digest would waste memory.
    void add(Run run, long location) {
        getOrCreate(run.origin()).add(run, location);
        memory.computeIfAbsent(run.end(), any -> new ArrayList<>(1)).add(run.withoutDigest());
    }

    void removeFromMemory(Run run) {
        List<Run> equal = memory.get(run.end());
        equal.remove(run);
        if (equal.isEmpty()) {
            memory.remove(run.end());
        }
    }

    void skip(Origin origin, Gap gap) {
        getOrCreate(origin).skip(gap);
    }

    /// Moves all records of `from` that follow this position to another origin.
    void move(Origin from, Position after, Origin to) {
        OriginIndex log = logs.get(from);
        logs.put(to, log == null ? new OriginIndex(after) : log.splitOff(after));
    }

    void forget(Origin origin) {
        logs.remove(origin);
    }

    void forgetAllExcept(Collection<Origin> origins) {
        logs.keySet().retainAll(origins);
    }

    // --- queries

    /// Returns null if the run is not in memory. A run that was moved to a branch has another origin with the
    /// same name. The run of another member never counts, because its signature differs.
    Run fromMemory(Origin origin, Position end) {
        for (Run run : memory.getOrDefault(end, List.of())) {
            if (run.origin().name().equals(origin.name())) {
                return run;
            }
        }
        return null;
    }

    /// Finds consecutive runs, at least as many as fit in `maxBytes`. See [OriginIndex#find].
    List<StoredRun> find(Origin origin, long after, long upTo, int maxBytes) {
        OriginIndex log = logs.get(origin);
        int maxRuns = maxBytes / (Run.RUN_OVERHEAD_BYTES + Run.RECORD_OVERHEAD_BYTES) + 1;
        return log == null ? List.of() : log.find(after, upTo, maxRuns);
    }

    /// Returns the first of these runs, up to the first one that is not in memory.
    ///
    /// @param maxBytes limit for the total [Run#cost]; the result can contain one larger run
    List<Run> readFromMemory(Origin origin, Collection<StoredRun> found, int maxBytes) {
        List<Run> runs = new ArrayList<>();
        long cost = 0;
        for (StoredRun each : found) {
            Run run = fromMemory(origin, each.end());
            cost += run == null ? 0 : run.cost();
            if (run == null || !runs.isEmpty() && cost > maxBytes) {
                break;
            }
            runs.add(run.origin().equals(origin) ? run : run.withOrigin(origin));
        }
        return runs;
    }

    long nextReadable(Origin origin, long after, long upTo) {
        OriginIndex log = logs.get(origin);
        return log == null ? upTo + 1 : log.nextReadable(after, upTo);
    }

    long recordCount() {
        long count = 0;
        for (OriginIndex log : logs.values()) {
            count += log.recordCount();
        }
        return count;
    }
}
