package dev.rumor.simulation.invariant;

import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.invariant.ReferenceModel.BroadcastRun;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The runs that were ever durable in each data directory. Skipped and trimmed runs count as stored. A node may
/// report that another member has stored a run even if that member has lost its disk since.
final class DirectoryHistory {

    private final Map<Origin, BitSet> directories = new HashMap<>();

    /// The directories that any process has removed from the cluster. Some processes may not know that yet.
    private final Set<Origin> removed = new HashSet<>();

    void add(Origin directory, BroadcastRun run) {
        directories.computeIfAbsent(directory, any -> new BitSet()).set(run.index());
    }

    void addAll(Origin directory, BitSet runs) {
        directories.computeIfAbsent(directory, any -> new BitSet()).or(runs);
    }

    void addRemoved(Origin directory) {
        removed.add(directory);
    }

    boolean isRemoved(Origin directory) {
        return removed.contains(directory);
    }

    boolean hasStored(Origin directory, BroadcastRun run) {
        BitSet stored = directories.get(directory);
        return stored != null && stored.get(run.index());
    }

    /// The number of directories that have stored this run.
    int countStored(BroadcastRun run) {
        int count = 0;
        for (BitSet stored : directories.values()) {
            count += stored.get(run.index()) ? 1 : 0;
        }
        return count;
    }
}
