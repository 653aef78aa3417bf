package dev.rumor.simulation.detection;

import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.Exemptions;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.network.SimulatedConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Checks that members with a path between them are not absent at each other. A path consists of processes that
/// are not paused, and of [good connections][SimulatedConnection#isGoodSince].
///
/// - A member does not turn absent if the same path has existed for [#KEEP]. One of the two members can have
///   paused once, for at most [#PAUSE], if most of its connections were good. Otherwise it can already be suspected,
///   and a pause at that moment looks like its death.
/// - A member is not absent if the same path has existed for [#RETURN].
final class AccuracyCheck {

    private static final Duration KEEP = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration RETURN = Duration.ofSeconds(45);

    private final Map<SimulatedHost, ProcessView> processes;
    private final Exemptions exemptions;
    private final Consumer<String> violations;

    AccuracyCheck(Map<SimulatedHost, ProcessView> processes, Exemptions exemptions, Consumer<String> violations) {
        this.exemptions = exemptions;
        this.processes = processes;
        this.violations = violations;
    }

    void turnedAbsent(ProcessView judge, Origin member, long now) {
        if (processes.keySet().stream().noneMatch(host -> member.equals(host.origin()))) {
            return; // no path leads to a dead member, and the search visits all connections
        }
        long since = now - KEEP.toNanos();
        Map<ProcessView, ProcessView> paths = findPaths(judge, since);
        for (ProcessView other : paths.keySet()) {
            if (member.equals(other.host.origin()) && hasAtMostAShortPause(judge, other, since, now)) {
                violations.accept(other.host + " turns absent at " + judge.host + describe(paths, other, KEEP));
            }
        }
    }

    private boolean hasAtMostAShortPause(ProcessView one, ProcessView other, long since, long now) {
        ProcessView paused = one.isAwakeSince(since) ? other : one;
        ProcessView awake = paused == one ? other : one;
        return awake.isAwakeSince(since)
                && (paused.isAwakeSince(since)
                        || paused.hasAtMostOnePauseSince(since)
                                && paused.pauseNanos(now) <= PAUSE.toNanos()
                                && !exemptions.excuse(
                                        Exemption.PAUSE_WHILE_SUSPECTED,
                                        !hasMostlyGoodConnections(paused.host, since)));
    }

    private static boolean hasMostlyGoodConnections(SimulatedHost host, long since) {
        long good = host.connections().stream()
                .filter(each -> each.isGoodSince(since))
                .count();
        return 2 * good > host.connections().size();
    }

    void checkAbsentMembers(long now) {
        long since = now - RETURN.toNanos();
        for (ProcessView judge : processes.values()) {
            if (judge.isAwakeSince(since) && judge.verdicts().stream().anyMatch(ProcessView.Verdict::isAbsent)) {
                Map<ProcessView, ProcessView> paths = findPaths(judge, since);
                for (ProcessView other : paths.keySet()) {
                    if (other.isAwakeSince(since) && judge.considersAbsent(other)) {
                        violations.accept(
                                other.host + " is still absent at " + judge.host + describe(paths, other, RETURN));
                    }
                }
            }
        }
    }

    /// Returns each process at the end of a path, with its predecessor. Ignores pauses at both ends of the path.
    private Map<ProcessView, ProcessView> findPaths(ProcessView start, long since) {
        Map<ProcessView, ProcessView> predecessors = new LinkedHashMap<>();
        ArrayDeque<ProcessView> pending = new ArrayDeque<>(List.of(start));
        while (!pending.isEmpty()) {
            ProcessView current = pending.remove();
            for (SimulatedConnection connection : current.host.connections()) {
                ProcessView next = processes.get((SimulatedHost) connection.peer(current.host));
                if (next != null
                        && next != start
                        && connection.isGoodSince(since)
                        && predecessors.putIfAbsent(next, current) == null
                        && next.isAwakeSince(since)) {
                    pending.add(next);
                }
            }
        }
        return predecessors;
    }

    private static String describe(Map<ProcessView, ProcessView> paths, ProcessView end, Duration age) {
        List<SimulatedHost> path = new ArrayList<>();
        for (ProcessView each = end; each != null; each = paths.get(each)) {
            path.addFirst(each.host);
        }
        return ", although the path " + path + " has existed for " + age.toSeconds() + " s";
    }
}
