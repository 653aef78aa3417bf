package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.state.StateRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The writers that some node does not count as members. That node removes tombstones without waiting for their
/// writes.
final class Strangers implements SimulationObserver {

    private final Simulation simulation;
    private final KeyHistory history;
    private final Set<Origin> removed = new HashSet<>();

    /// The timestamps of the writes whose origin was unknown to another node at that time.
    private final Set<Long> unknown = new HashSet<>();

    private long removedTimestamp;

    Strangers(Simulation simulation, KeyHistory history) {
        this.history = history;
        this.simulation = simulation;
    }

    boolean isOfRemovedMember(KeyWrite write) {
        return removed.contains(write.version.id().origin());
    }

    /// Whether a stranger has made this write, and a node has really removed a newer tombstone.
    boolean hasWritten(KeyWrite write) {
        return precedesRemovedTombstone(write)
                && (isOfRemovedMember(write) || unknown.contains(write.version.timestamp()));
    }

    boolean precedesRemovedTombstone(KeyWrite write) {
        simulation.hosts().forEach(this::noteRemovedTombstones);
        return write.version.timestamp() <= removedTimestamp;
    }

    private void noteRemovedTombstones(SimulatedHost host) {
        if (host.isUp()) {
            removedTimestamp = Math.max(removedTimestamp, host.replica().map().removedTimestamp());
        }
    }

    @Override
    public void keysWritten(SimulatedHost writer, long request, StateRecord record) {
        if (isUnknown(writer.origin())) {
            unknown.add(record.timestamp());
        }
    }

    /// A request can wait for the disk while its node gets a new origin.
    @Override
    public void recordsEncoded(SimulatedHost writer, Run run) {
        if (isUnknown(run.origin())) {
            history.of(run).forEach(write -> unknown.add(write.version.timestamp()));
        }
    }

    private boolean isUnknown(Origin origin) {
        String key = "member " + origin;
        return simulation.hosts().stream()
                .anyMatch(host -> host.disk().origin() != null && host.disk().entry(key) == null);
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        noteRemovedTombstones(host);
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveEntry(Removal removal)) {
                removed.add(removal.origin());
            }
        }
    }
}
