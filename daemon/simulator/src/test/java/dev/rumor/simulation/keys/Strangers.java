package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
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
    private final Set<Origin> removed = new HashSet<>();

    /// The timestamps of the writes whose origin was unknown to another node at that time.
    private final Set<Long> unknown = new HashSet<>();

    Strangers(Simulation simulation) {
        this.simulation = simulation;
    }

    boolean isOfRemovedMember(KeyWrite write) {
        return removed.contains(write.version.id().origin());
    }

    boolean hasWritten(KeyWrite write) {
        return isOfRemovedMember(write) || unknown.contains(write.version.timestamp());
    }

    @Override
    public void keysWritten(SimulatedHost writer, long request, StateRecord record) {
        String key = "member " + writer.origin();
        if (simulation.hosts().stream()
                .anyMatch(host -> host.disk().origin() != null && host.disk().entry(key) == null)) {
            unknown.add(record.timestamp());
        }
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveEntry(Removal removal)) {
                removed.add(removal.origin());
            }
        }
    }
}
