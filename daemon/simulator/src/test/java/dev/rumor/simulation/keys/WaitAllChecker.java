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
    private final Strangers strangers;
    private final Holders holders;

    /// With a copied disk, two hosts can answer for one member.
    private final Set<String> copiedNames = new HashSet<>();

    private record Receipt(SimulatedDisk disk, KeyWrite write) {}

    /// Release 0.2 confirms a record before it applies it, and that receipt still counts after an upgrade.
    private final Set<Receipt> storedByRelease02 = new HashSet<>();

    private final Set<Long> requests = new HashSet<>();

    /// For each disk, the newest confirmed write of each key.
    private final Map<SimulatedDisk, Map<String, KeyWrite>> promised = new HashMap<>();

    private record Doubt(KeyWrite write, Exemption reason) {}

    /// For each disk and key, the last confirmed write that it may lack.
    private final Map<SimulatedDisk, Map<String, Doubt>> doubts = new HashMap<>();

    private final Set<SimulatedDisk> knownDisks = new HashSet<>();

    WaitAllChecker(
            Simulation simulation, KeyHistory history, Lifetimes lifetimes, Strangers strangers, Holders holders) {
        this.holders = holders;
        this.strangers = strangers;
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
    public void processEnded(SimulatedHost host, String reason) {
        if (host.runsRelease02()) {
            history.all().stream()
                    .filter(write -> holders.holds(host, write))
                    .forEach(write -> storedByRelease02.add(new Receipt(host.disk(), write)));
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
            if (write.host.runsRelease02()
                    || host.runsRelease02()
                    || storedByRelease02.contains(new Receipt(host.disk(), write))) {
                doubts(host).put(write.key(), new Doubt(write, Exemption.OLDER_RELEASE));
            } else if (isCopy || holders.isDamaged(host, write)) {
                doubts(host).put(write.key(), new Doubt(write, Exemption.CONFIRMED_VALUE_LOST));
            } else {
                promised(host).merge(write.key(), write, (one, other) -> one.isNewerThan(other) ? one : other);
            }
            check(host, write.key());
        }
    }

    private Map<String, Doubt> doubts(SimulatedHost host) {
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
                doubts(host).put(write.key(), new Doubt(write, Exemption.CONFIRMED_VALUE_LOST));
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

    /// The member had the confirmed write, and has removed its tombstone before an older write arrived: that of a
    /// stranger, or one that another copy of its directory has bypassed.
    private boolean hasOutlivedTombstone(SimulatedHost host, KeyWrite current, KeyWrite write) {
        boolean isBypassed = strangers.isForgottenBefore(current, current)
                && history.bypassing(current).findAny().isPresent()
                && simulation.exemptions().allow(Exemption.OLDER_RELEASE);
        return (strangers.hasWritten(current) || isBypassed)
                && history.of(write.key()).stream()
                        .anyMatch(other -> !write.isNewerThan(other)
                                && lifetimes.canBeAbsent(other)
                                && other.version.timestamp()
                                        <= host.replica()
                                                .map()
                                                .deletions()
                                                .horizon()
                                                .any());
    }

    private boolean isCurrent(SimulatedHost host, KeyEntry entry, KeyWrite write) {
        return entry != null && entry.value() != null
                ? !write.isNewerThan(history.find(entry)) || hasOutlivedTombstone(host, history.find(entry), write)
                : history.of(write.key()).stream()
                        .anyMatch(other -> !write.isNewerThan(other) && lifetimes.canBeAbsent(other));
    }

    private void check(SimulatedHost host, String key) {
        KeyWrite write = promised(host).get(key);
        Doubt doubt = doubts(host).get(key);
        if (write == null && doubt == null || !host.isUp() || !host.replica().isReady()) {
            return;
        }
        KeyEntry entry = host.replica().map().find(key);
        if (doubt != null) {
            simulation.exemptions().excuse(doubt.reason, !isCurrent(host, entry, doubt.write));
        }
        Violation.unless(
                write == null || simulation.exemptions().accept(() -> isCurrent(host, entry, write)),
                "%s was confirmed for all members, but %s is ready and has %s",
                write,
                host,
                entry == null || entry.value() == null ? "no value" : history.find(entry));
    }
}
