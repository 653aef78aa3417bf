package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The writers that some node does not count as members. That node ends their while-up values. Before release 0.5, it
/// also forgets deletions without waiting for their writes. Only such a node raises a horizon, because no simulation
/// reaches the limit of the deletions.
final class Strangers implements SimulationObserver {

    /// A node has removed tombstones.
    ///
    /// @param timestamp that of the newest one
    /// @param members those of the node at that moment
    /// @param arrived the indexes of the writes that its disk had at that moment
    private record Forgetting(long timestamp, Set<Origin> members, BitSet arrived) {}

    /// A process, as it was after its last event.
    private static final class Seen {
        private Set<Origin> members = Set.of();
        private Entries entries = Entries.EMPTY;
    }

    private final Simulation simulation;
    private final KeyHistory history;
    private final Holders holders;
    private final Map<SimulatedHost, Seen> processes = new HashMap<>();
    private final List<Forgetting> forgettings = new ArrayList<>();

    /// For each removed origin, the maps of the nodes at the moments when they removed it.
    private final Map<Origin, List<Entries>> mapsAtRemoval = new HashMap<>();

    /// The newest tombstone that any node has removed, and the same for the time until all disks had a write.
    private long removedTimestamp;

    private final Map<KeyWrite, Long> removedBeforeArrival = new HashMap<>();

    Strangers(Simulation simulation, KeyHistory history, Holders holders) {
        this.holders = holders;
        this.history = history;
        this.simulation = simulation;
    }

    /// Whether a node has removed the writer before it had a newer write of the key.
    boolean hasLostItsWriter(KeyWrite write) {
        return mapsAtRemoval.getOrDefault(write.version.id().origin(), List.of()).stream()
                .map(entries -> entries.get(write.key()))
                .anyMatch(entry -> entry == null || entry.version().timestamp() <= write.version.timestamp());
    }

    /// Whether a node has removed a newer tombstone while it lacked this write and did not count its writer as a
    /// member.
    boolean hasWritten(KeyWrite write) {
        simulation.hosts().forEach(this::noteRemovedTombstones);
        return forgettings.stream()
                        .anyMatch(each -> write.version.timestamp() <= each.timestamp
                                && !each.members.contains(write.version.id().origin())
                                && !each.arrived.get(write.index))
                && simulation.exemptions().allow(Exemption.OLDER_RELEASE);
    }

    boolean precedesRemovedTombstone(KeyWrite write) {
        simulation.hosts().forEach(this::noteRemovedTombstones);
        return write.version.timestamp() <= removedTimestamp;
    }

    /// Whether a node has removed the tombstones up to `forgotten` while a disk still lacked the other write.
    boolean isForgottenBefore(KeyWrite forgotten, KeyWrite arriving) {
        return forgotten.version.timestamp() <= removedBeforeArrival.get(arriving);
    }

    /// A node that only copies the timestamp of a removed tombstone from another map has decided nothing.
    private void noteRemovedTombstones(SimulatedHost host) {
        if (!host.isUp()) {
            return;
        }
        StateMap map = host.replica().map();
        Seen seen = processes.computeIfAbsent(host, _ -> new Seen());
        long newest = map.deletions().horizon().any() == 0
                ? 0
                : Math.min(map.deletions().horizon().any(), newestMissing(seen.entries, map.entries()));
        seen.entries = map.entries();
        if (map.deletions().horizon().any() > removedTimestamp) {
            removedTimestamp = map.deletions().horizon().any();
            newest = removedTimestamp;
            history.all().stream()
                    .filter(write -> !holders.isOnAllDisks(write))
                    .forEach(write -> removedBeforeArrival.put(write, removedTimestamp));
        }
        if (newest > 0) {
            BitSet arrived = new BitSet();
            history.all().stream()
                    .filter(write -> holders.holds(host, write))
                    .forEach(write -> arrived.set(write.index));
            forgettings.add(new Forgetting(newest, seen.members, arrived));
        }
    }

    /// The highest timestamp of the entries whose keys have disappeared, or 0.
    private static long newestMissing(Entries before, Entries after) {
        return before == after
                ? 0
                : before.stream("")
                        .filter(entry -> after.get(entry.key()) == null)
                        .mapToLong(entry -> entry.version().timestamp())
                        .max()
                        .orElse(0);
    }

    @Override
    public void recordsEncoded(SimulatedHost writer, Run run) {
        history.of(run).forEach(write -> removedBeforeArrival.put(write, removedTimestamp));
    }

    /// The fault can end a process.
    @Override
    public void faultInjected(String description) {
        simulation.hosts().forEach(this::noteRemovedTombstones);
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        processes.remove(host);
    }

    /// A node saves a removal again when it closes the log.
    private static boolean isNew(SimulatedHost host, Removal removal) {
        return host.disk().entry(removal.key()) == null;
    }

    /// The map has removed its tombstones before this event, so the earlier members apply to them.
    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        noteRemovedTombstones(host);
        boolean haveMembersChanged = event instanceof Event.Started;
        for (Effect effect : effects) {
            haveMembersChanged |= effect instanceof Effect.SaveEntry || effect instanceof Effect.DeleteEntry;
            if (effect instanceof Effect.SaveEntry(Removal removal) && isNew(host, removal)) {
                mapsAtRemoval
                        .computeIfAbsent(removal.origin(), _ -> new ArrayList<>())
                        .add(host.replica().map().entries());
            }
        }
        if (haveMembersChanged) {
            processes.get(host).members = host.status().members().stream()
                    .map(each -> each.member().origin())
                    .collect(Collectors.toSet());
        }
    }
}
