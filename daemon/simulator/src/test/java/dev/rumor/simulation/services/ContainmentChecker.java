package dev.rumor.simulation.services;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.liveness.Timing;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.Draft;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Checks the answers of all hosts except the sick one, and that they store each write of their clients.
final class ContainmentChecker implements SimulationObserver {

    /// A simulated check takes no time, so its timeout does not add to this limit.
    static final Duration LIMIT = Instances.INTERVAL.plus(Timing.DEFAULT_TIMEOUT);

    private final Simulation simulation;
    private final List<Instances> all;
    private final SimulatedHost sick;
    private final long[] memberVersions;
    private final Map<SimulatedHost, Map<String, List<MemberStatus>>> memberLists = new HashMap<>();

    /// The times of the writes that have no acknowledgement yet, by request.
    private final TreeMap<Long, Long> writes = new TreeMap<>();

    private String fault = "no fault";
    private boolean mayLoseOwnInstances;

    ContainmentChecker(Simulation simulation, List<Instances> all, SimulatedHost sick) {
        this.simulation = simulation;
        this.all = all;
        this.sick = sick;
        this.memberVersions = new long[all.size()];
    }

    /// @param stopsHost whether the sick host may be absent
    void setFault(String name, boolean stopsHost) {
        fault = name + " of " + sick;
        mayLoseOwnInstances = stopsHost;
    }

    void write(SimulatedHost writer, Draft draft) {
        long request = writer.write(List.of(draft));
        Violation.unless(request >= 0, "%s: %s has refused a write", fault, writer);
        writes.put(request, simulation.now());
    }

    /// A wrong answer can last only from a handshake until the next report, so each change of the members is checked.
    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Acknowledge done) {
                writes.remove(done.request());
            }
        }
        if (host.number() != sick.number()
                && memberVersions[host.number()] != host.node().membersVersion()) {
            memberVersions[host.number()] = host.node().membersVersion();
            memberLists.remove(host);
            check(host);
        }
    }

    void checkAll() {
        simulation.hosts().stream().filter(host -> host != sick).forEach(this::check);
        Violation.unless(
                writes.isEmpty() || simulation.now() - writes.firstEntry().getValue() < LIMIT.toNanos(),
                "%s: another host has not stored a write",
                fault);
    }

    private void check(SimulatedHost viewer) {
        Violation.unless(viewer.isUp() && viewer.replica().isReady(), "%s: %s is not ready", fault, viewer);
        Map<String, List<MemberStatus>> members = memberLists.computeIfAbsent(
                viewer,
                _ -> viewer.status().members().stream()
                        .collect(Collectors.groupingBy(each -> each.member().name())));
        for (Instances owner : all) {
            for (int instance = 0; instance < Instances.COUNT; instance++) {
                if (owner.unchangedFor(instance).compareTo(LIMIT) > 0) {
                    check(viewer, members.getOrDefault(owner.host.name(), List.of()), owner, instance);
                }
            }
        }
    }

    private void check(SimulatedHost viewer, List<MemberStatus> members, Instances owner, int instance) {
        boolean isListed = members.stream().anyMatch(each -> owner.isListedAt(viewer, each, instance));
        Violation.unless(
                isListed == owner.works(instance) || !isListed && owner.host == sick && mayLoseOwnInstances,
                isListed
                        ? "%s: %s lists the instance %d of %s, which has failed for %s"
                        : "%s: %s lacks the instance %d of %s, which has worked for %s",
                fault,
                viewer,
                instance,
                owner.host,
                owner.unchangedFor(instance));
    }
}
