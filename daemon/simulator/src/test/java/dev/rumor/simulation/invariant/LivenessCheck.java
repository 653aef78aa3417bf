package dev.rumor.simulation.invariant;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.disk.SimulatedDisk;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Checks that the cluster converges after the faults have been repaired and the broadcasts have ended. In a
/// converged cluster, all members are active and reachable, and have stored the same records. These include
/// every acknowledged record that any disk had when the check began. All records are committed, and all logs
/// have room for new ones.
public final class LivenessCheck {

    /// Long enough for several of these steps in sequence: a member detects a dead connection after 15 s,
    /// repeats an unanswered request within 10 s, starts a comparison at least every 8 gossip intervals, and
    /// dials every 2 s. The collector of the receipts queries members after 10 s.
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /// With security, a full log cannot be trimmed while the map waits for a second copy of missing keys.
    private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(45);

    /// Before a node skips damaged records, it asks all members twice within this time.
    private static final Duration SKIP_TIME = Duration.ofSeconds(3);

    /// Broadcasts that wait for room in a full log have not ended yet. Each needs a part of a round of commits.
    private static final Duration WAITING_RECORD_TIME = Duration.ofMillis(50);

    /// Not a multiple of the intervals of the nodes. Otherwise, each check could find the same short write.
    private static final Duration INTERVAL = Duration.ofMillis(1_037);

    /// A node that retains at least this much never trims records, because no simulation writes that many.
    private static final long NO_TRIM_BYTES = 64 << 20;

    private final Simulation simulation;
    private final InvariantChecker checker;
    private final ReferenceModel model;

    private final List<ReferenceModel.BroadcastRun> acknowledged;

    /// The runs that were on any disk when the check began, by their end.
    private final Map<Position, Run> surviving = new LinkedHashMap<>();

    private final Duration limit;
    private final Duration timeForSkips;

    private LivenessCheck(Simulation simulation, InvariantChecker checker) {
        this.simulation = simulation;
        this.checker = checker;
        this.model = checker.model();
        this.acknowledged = model.acknowledgedRuns();
        this.timeForSkips = SKIP_TIME.multipliedBy(countLostRuns());
        for (SimulatedHost host : simulation.hosts()) {
            boolean hasLeft = host.disk().entry("removal " + host.disk().origin()) != null;
            // If its directory was copied, the node may still have to stop because another one has its name.
            boolean canStop = !host.isUp() || hasLeft || checker.canCopyDisks();
            if (canStop && host.settings().isEphemeral()) {
                continue; // it starts with an empty disk
            }
            for (Origin origin : host.disk().origins()) {
                host.disk().readableRuns(origin).forEach(run -> surviving.putIfAbsent(run.end(), run));
            }
        }
        limit = LIMIT.plus(timeForSkips)
                .plus(WAITING_RECORD_TIME.multipliedBy(countWaitingRecords()))
                .plus(simulation.hasSecurity() ? CONFIRMATION_TIME : Duration.ZERO);
    }

    private long countWaitingRecords() {
        return simulation.hosts().stream()
                .filter(SimulatedHost::isUp)
                .mapToLong(host -> host.status().waiting())
                .sum();
    }

    /// The number of damaged runs of which no host has an intact copy.
    private long countLostRuns() {
        Set<Position> damaged = new HashSet<>();
        for (SimulatedHost host : simulation.hosts()) {
            for (Origin origin : host.disk().origins()) {
                host.disk().runs(origin).forEach(run -> damaged.add(run.end()));
            }
        }
        for (SimulatedHost host : simulation.hosts()) {
            for (Origin origin : host.disk().origins()) {
                host.disk().readableRuns(origin).forEach(run -> damaged.remove(run.end()));
            }
        }
        return damaged.size();
    }

    /// Runs the simulation until the cluster has converged.
    public static void run(Simulation simulation, InvariantChecker checker) {
        new LivenessCheck(simulation, checker).run();
    }

    private void run() {
        Duration elapsed = Duration.ZERO;
        String problem = findProblem();
        while (!problem.isEmpty()) {
            Violation.unless(elapsed.compareTo(limit) < 0, "%d s after the last fault, %s", limit.toSeconds(), problem);
            simulation.run(INTERVAL);
            elapsed = elapsed.plus(INTERVAL);
            problem = findProblem();
        }
        simulation
                .exemptions()
                .excuse(Exemption.SLOW_SKIP, elapsed.minus(INTERVAL).compareTo(limit.minus(timeForSkips)) >= 0);
        simulation.exemptions().accept(() -> findMissingRecords().isEmpty());
    }

    /// Returns the first difference from a converged cluster, or an empty string.
    private String findProblem() {
        Map<Origin, Position> expected = null;
        for (SimulatedHost host : simulation.hosts()) {
            Status status = host.isUp() ? host.status() : null;
            if (status == null) {
                return host + " is down";
            }
            Map<Origin, Position> logs = logs(status);
            expected = expected == null ? logs : expected;
            String problem = findProblemOfNode(status);
            if (simulation.options().usesConnections() && problem.isEmpty()) {
                problem = findProblemOfMembers(status);
            }
            problem = problem.isEmpty() ? findProblemOfLogs(host, status, logs, expected) : problem;
            if (!problem.isEmpty()) {
                return host + " " + problem;
            }
        }
        return findMissingRecords();
    }

    private static Map<Origin, Position> logs(Status status) {
        Map<Origin, Position> logs = new TreeMap<>();
        for (LogStatus log : status.logs()) {
            if (log.stored().number() > 0) {
                logs.put(log.origin(), log.stored());
            }
        }
        return logs;
    }

    private static String findProblemOfNode(Status status) {
        if (status.origin() == null) {
            return "does not accept broadcasts yet";
        }
        if (!status.isCaughtUp()) {
            return "has not caught up";
        }
        return status.waiting() > 0 ? status.waiting() + " broadcasts are waiting" : "";
    }

    private String findProblemOfMembers(Status status) {
        List<String> names =
                status.members().stream().map(each -> each.member().name()).toList();
        List<String> expected =
                simulation.hosts().stream().map(SimulatedHost::name).toList();
        if (!names.equals(expected)) {
            return "knows the members " + names + " instead of " + expected;
        }
        for (MemberStatus each : status.members()) {
            if (!each.member().isActive() || each.reachability() == Status.Reachability.ABSENT) {
                return "considers a member inactive or absent: " + each;
            }
        }
        return "";
    }

    private String findProblemOfLogs(
            SimulatedHost host, Status status, Map<Origin, Position> logs, Map<Origin, Position> expected) {
        if (!canTrim(host) && !logs.equals(expected) && !withoutClosed(logs).equals(withoutClosed(expected))) {
            return "has stored " + logs + " instead of " + expected;
        }
        if (host.disk().pendingWrites() > 0) {
            return "has not completed its writes";
        }
        for (LogStatus log : status.logs()) {
            Position end = expected.get(log.origin());
            if (end != null && !end.equals(log.stored())) {
                return "has stored " + log + " instead of " + end;
            }
            if (simulation.options().usesConnections()
                    && log.committed() < log.stored().number()) {
                return "considers only a part of a log committed: " + log;
            }
            if (checker.delivered(host, log.origin()) < log.stored().number()) {
                return "has not delivered all records to readers: " + log;
            }
            if (!host.disk().damaged(log.origin()).isEmpty()) {
                return "has not repaired " + log.origin() + " " + host.disk().damaged(log.origin());
            }
        }
        return status.bytes() > host.settings().retention().fullBytes()
                ? "has a full log of " + status.bytes() + " bytes"
                : "";
    }

    /// Leaves out the closed logs of removed members. New members do not get them, even if a disk that was
    /// restored from a backup still contains their records.
    private Map<Origin, Position> withoutClosed(Map<Origin, Position> logs) {
        Map<Origin, Position> remaining = new TreeMap<>(logs);
        remaining
                .entrySet()
                .removeIf(log -> simulation.hosts().stream()
                        .allMatch(host -> host.disk().entry("removal " + log.getKey()) instanceof Removal removal
                                && removal.storedUpTo() >= log.getValue().number()));
        return remaining;
    }

    private static boolean canTrim(SimulatedHost host) {
        return host.settings().retention().bytes() < NO_TRIM_BYTES;
    }

    private String findMissingRecords() {
        for (SimulatedHost host : simulation.hosts()) {
            Set<Position> stored = storedRuns(host.disk());
            for (ReferenceModel.BroadcastRun each : acknowledged) {
                Run run = surviving.getOrDefault(each.run().end(), each.run());
                if (!stored.contains(run.end()) && !mayLack(host, run)) {
                    return host + " lacks the acknowledged records " + run + " after " + run.previous();
                }
            }
        }
        return "";
    }

    /// Nodes can skip records while only a removed member has them, even if that member returns later.
    private boolean mayLack(SimulatedHost host, Run run) {
        ReferenceModel.BroadcastRun known = model.run(run.end());
        if (canTrim(host) && model.wasTrimmed(run)) {
            return true;
        }
        if (!surviving.containsKey(run.end())) {
            return simulation.exemptions().allow(Exemption.DESTROYED_RECORD);
        }
        if (model.wasSkipped(known)) {
            return simulation.exemptions().allow(Exemption.SKIPPED_RECORD);
        }
        return (model.isInUndetectedBranch(known) || canTrim(host) && isHidden(host, run))
                && simulation.exemptions().allow(Exemption.UNDETECTED_FORK);
    }

    /// Whether the host has trimmed or skipped the part of the log to which this run belongs. If two copies of a
    /// directory have written records, the host may have had only those of the other copy. It cannot know this any
    /// more.
    private boolean isHidden(SimulatedHost host, Run run) {
        return checker.canCopyDisks()
                && host.disk().gapEnd(run.origin(), run.previous().number())
                        >= run.end().number();
    }

    /// The content of a run identifies it, because a branch can move it to another origin.
    private static Set<Position> storedRuns(SimulatedDisk disk) {
        Set<Position> stored = new HashSet<>();
        for (Origin origin : disk.origins()) {
            disk.runs(origin).forEach(run -> stored.add(run.end()));
        }
        return stored;
    }
}
