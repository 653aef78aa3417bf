package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.state.entry.Entries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The writers that some node does not count as members. That node ends their while-up values.
final class Strangers implements SimulationObserver {

    /// For each removed origin, the maps of the nodes at the moments when they removed it.
    private final Map<Origin, List<Entries>> mapsAtRemoval = new HashMap<>();

    /// Whether a node has removed the writer before it had a newer write of the key.
    boolean hasLostItsWriter(KeyWrite write) {
        return mapsAtRemoval.getOrDefault(write.version.id().origin(), List.of()).stream()
                .map(entries -> entries.get(write.key()))
                .anyMatch(entry -> entry == null || entry.version().timestamp() <= write.version.timestamp());
    }

    /// A node saves a removal again when it closes the log.
    private static boolean isNew(SimulatedHost host, Removal removal) {
        return host.disk().entry(removal.key()) == null;
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveEntry(Removal removal) && isNew(host, removal)) {
                mapsAtRemoval
                        .computeIfAbsent(removal.origin(), _ -> new ArrayList<>())
                        .add(host.replica().map().entries());
            }
        }
    }
}
