package dev.rumor.simulation.benchmark;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.invariant.InvariantChecker;
import dev.rumor.simulation.invariant.LivenessCheck;
import dev.rumor.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/// A simulated cluster that checks the invariants, and counts the traffic of each member.
final class MeasuredCluster implements SimulationObserver {

    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /// After the start, the members still close the links to their seeds and correct their reports.
    private static final Duration CALMING_TIME = Duration.ofSeconds(30);

    final Simulation simulation;
    private final InvariantChecker checker;
    private final Traffic[] sent;
    private final Traffic[] received;

    MeasuredCluster(SimulationOptions options) {
        simulation = new Simulation(options);
        checker = InvariantChecker.of(simulation);
        sent = new Traffic[options.hosts()];
        received = new Traffic[options.hosts()];
        resetTraffic();
        simulation.observe(this);
    }

    /// Starts all members, and runs until the cluster is idle.
    void start() {
        simulation.start();
        await("reached all members", MeasuredCluster::reachesAll);
        await("committed the first records", MeasuredCluster::hasCommittedAll);
        simulation.run(CALMING_TIME);
    }

    private static boolean reachesAll(Status status) {
        return status.members().stream().allMatch(Status.MemberStatus::isReached);
    }

    static boolean hasCommittedAll(Status status) {
        return status.logs().stream()
                .allMatch(log -> log.committed() >= log.stored().number());
    }

    /// Runs until each running member has met the condition once, and returns this time.
    Duration await(String goal, Predicate<Status> condition) {
        Duration time = Duration.ZERO;
        ArrayDeque<SimulatedHost> waiting = new ArrayDeque<>(running());
        while (!waiting.isEmpty()) {
            if (condition.test(waiting.element().status())) {
                waiting.remove();
            } else {
                Violation.unless(
                        time.compareTo(LIMIT) < 0,
                        "after %d s, %s has not %s",
                        time.toSeconds(),
                        waiting.element(),
                        goal);
                simulation.run(STEP);
                time = time.plus(STEP);
            }
        }
        return time;
    }

    /// Starts the members that are down, and checks that all end with the same members and committed records.
    ///
    /// @return the number of checks of the invariants so far
    long converge() {
        simulation.hosts().forEach(SimulatedHost::start);
        LivenessCheck.run(simulation, checker);
        return checker.checks();
    }

    List<SimulatedHost> running() {
        return simulation.hosts().stream().filter(SimulatedHost::isUp).toList();
    }

    // --- traffic

    void resetTraffic() {
        Arrays.setAll(sent, _ -> new Traffic());
        Arrays.setAll(received, _ -> new Traffic());
    }

    /// The load of the running members since [#resetTraffic].
    Load sent() {
        return Load.of(running(), sent);
    }

    /// See [#sent].
    Load received() {
        return Load.of(running(), received);
    }

    @Override
    public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        sent[from.number()].add(message, bytes);
    }

    @Override
    public void messageReceived(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        received[to.number()].add(message, bytes);
    }
}
