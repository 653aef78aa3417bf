package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// After a write is confirmed for all members, each active member returns this value or a newer one whenever it is
/// ready, also after a restart.
final class WaitAllChecker implements SimulationObserver {

    private final Simulation simulation;
    private final KeyHistory history;
    private final Lifetimes lifetimes;
    private final Holders holders;

    /// With a copied disk, two hosts can answer for one member.
    private final Set<String> copiedNames = new HashSet<>();

    private final Set<Long> requests = new HashSet<>();

    /// For each disk, the newest confirmed write of each key.
    private final Map<SimulatedDisk, Map<String, KeyWrite>> promised = new HashMap<>();

    /// For each disk and key, the last confirmed write that it may lack.
    private final Map<SimulatedDisk, Map<String, KeyWrite>> doubts = new HashMap<>();

    private final Set<SimulatedDisk> knownDisks = new HashSet<>();

    WaitAllChecker(Simulation simulation, KeyHistory history, Lifetimes lifetimes, Holders holders) {
        this.holders = holders;
        this.simulation = simulation;
        this.history = history;
        this.lifetimes = lifetimes;
        simulation.hosts().forEach(host -> knownDisks.add(host.disk()));
    }

    @Override
    public void processStarted(SimulatedHost host) {
        if (knownDisks.add(host.disk()) && host.disk().origin() != null) {
            copiedNames.add(host.name());
        }
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.BroadcastRequested request
                && request.quorum().equals(Quorum.ALL)) {
            requests.add(request.request());
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.Confirm(long request) && requests.remove(request)) {
                history.ofRequest(request).forEach(this::confirmed);
            }
        }
    }

    /// The writer answers its client only when its own map has applied the record, so it is not checked here.
    private void confirmed(KeyWrite write) {
        List<MemberStatus> members = write.host.status().members();
        for (SimulatedHost host : simulation.hosts()) {
            boolean isActive = members.stream()
                    .anyMatch(each -> each.member().isActive()
                            && each.member().origin().equals(host.disk().origin()));
            boolean isCopy = copiedNames.contains(host.name()) || !knownDisks.contains(host.disk());
            if (!isActive || host == write.host) {
                continue;
            }
            if (isCopy || holders.isDamaged(host, write)) {
                doubts(host).put(write.key(), write);
            } else {
                promised(host).merge(write.key(), write, (one, other) -> one.isNewerThan(other) ? one : other);
            }
            check(host, write.key());
        }
    }

    private Map<String, KeyWrite> doubts(SimulatedHost host) {
        return doubts.computeIfAbsent(host.disk(), _ -> new TreeMap<>());
    }

    private Map<String, KeyWrite> promised(SimulatedHost host) {
        return promised.computeIfAbsent(host.disk(), _ -> new TreeMap<>());
    }

    @Override
    public void diskCorrupted(SimulatedHost host, Run run) {
        for (KeyWrite write : List.copyOf(promised(host).values())) {
            if (holders.isDamaged(host, write)) {
                promised(host).remove(write.key());
                doubts(host).put(write.key(), write);
            }
        }
    }

    @Override
    public void readinessChanged(SimulatedHost host, boolean isReady) {
        history.keys().forEach(key -> check(host, key));
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed changed) {
                check(host, changed.after().key());
            }
        }
    }

    private boolean isCurrent(KeyEntry entry, KeyWrite write) {
        return entry != null && entry.value() != null
                ? !write.isNewerThan(history.find(entry))
                : history.of(write.key()).stream()
                        .anyMatch(other -> !write.isNewerThan(other) && lifetimes.canBeAbsent(other));
    }

    private void check(SimulatedHost host, String key) {
        KeyWrite write = promised(host).get(key);
        KeyWrite doubt = doubts(host).get(key);
        if (write == null && doubt == null || !host.isUp() || !host.replica().isReady()) {
            return;
        }
        KeyEntry entry = host.replica().map().find(key);
        if (doubt != null) {
            simulation.exemptions().excuse(Exemption.CONFIRMED_VALUE_LOST, !isCurrent(entry, doubt));
        }
        Violation.unless(
                write == null || simulation.exemptions().accept(() -> isCurrent(entry, write)),
                "%s was confirmed for all members, but %s is ready and has %s",
                write,
                host,
                entry == null || entry.value() == null ? "no value" : history.find(entry));
    }
}
