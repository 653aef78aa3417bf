package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.state.entry.StateRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The writers that some node does not count as members. That node removes tombstones without waiting for their
/// writes.
final class Strangers implements SimulationObserver {

    private final Simulation simulation;
    private final KeyHistory history;
    private final Holders holders;
    private final Set<Origin> removed = new HashSet<>();

    /// The timestamps of the writes whose origin was unknown to another node at that time.
    private final Set<Long> unknown = new HashSet<>();

    /// The newest tombstone that a node has removed before it knew this origin.
    private final Map<Origin, Long> removedWhileUnknown = new HashMap<>();

    /// The origin of the node when a client requested the write with this timestamp.
    private final Map<Long, Origin> requestedAt = new HashMap<>();

    /// The newest tombstone that any node has removed, and the same for the time until all disks had a write.
    private long removedTimestamp;

    private final Map<KeyWrite, Long> removedBeforeArrival = new HashMap<>();

    Strangers(Simulation simulation, KeyHistory history, Holders holders) {
        this.holders = holders;
        this.history = history;
        this.simulation = simulation;
    }

    boolean isOfRemovedMember(KeyWrite write) {
        return removed.contains(write.version.id().origin());
    }

    /// Whether a stranger has made this write, and a node has really removed a newer tombstone.
    boolean hasWritten(KeyWrite write) {
        return precedesRemovedTombstone(write)
                && (isOfRemovedMember(write)
                        || removed.contains(requestedAt.get(write.version.timestamp()))
                        || unknown.contains(write.version.timestamp())
                        || write.version.timestamp()
                                <= removedWhileUnknown.getOrDefault(
                                        write.version.id().origin(), 0L));
    }

    boolean precedesRemovedTombstone(KeyWrite write) {
        simulation.hosts().forEach(this::noteRemovedTombstones);
        return write.version.timestamp() <= removedTimestamp;
    }

    /// Whether a node has removed the tombstones up to `forgotten` while a disk still lacked the other write.
    boolean isForgottenBefore(KeyWrite forgotten, KeyWrite arriving) {
        return forgotten.version.timestamp() <= removedBeforeArrival.get(arriving);
    }

    private void noteRemovedTombstones(SimulatedHost host) {
        if (host.isUp() && host.replica().map().removedTimestamp() > removedTimestamp) {
            removedTimestamp = host.replica().map().removedTimestamp();
            for (SimulatedHost other : simulation.hosts()) {
                Origin origin = other.disk().origin();
                if (origin != null && lacks(host, origin)) {
                    removedWhileUnknown.put(origin, removedTimestamp);
                }
            }
            history.all().stream()
                    .filter(write -> !holders.isOnAllDisks(write))
                    .forEach(write -> removedBeforeArrival.put(write, removedTimestamp));
        }
    }

    @Override
    public void keysWritten(SimulatedHost writer, long request, StateRecord record) {
        requestedAt.put(record.timestamp(), writer.origin());
        if (isUnknown(writer.origin())) {
            unknown.add(record.timestamp());
        }
    }

    /// A request can wait for the disk while its node gets a new origin.
    @Override
    public void recordsEncoded(SimulatedHost writer, Run run) {
        history.of(run).forEach(write -> removedBeforeArrival.put(write, removedTimestamp));
        if (isUnknown(run.origin())) {
            history.of(run).forEach(write -> unknown.add(write.version.timestamp()));
        }
    }

    private boolean isUnknown(Origin origin) {
        return simulation.hosts().stream().anyMatch(host -> lacks(host, origin));
    }

    private static boolean lacks(SimulatedHost host, Origin member) {
        return host.disk().origin() != null && host.disk().entry("member " + member) == null;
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
