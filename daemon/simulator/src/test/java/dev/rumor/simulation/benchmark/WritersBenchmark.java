package dev.rumor.simulation.benchmark;

import dev.rumor.protocol.Status;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.time.Delay;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/// Measures what the members receive if each of them writes one record, and if one of them is then removed. The links
/// take 20 ms, and no client waits for receipts.
public final class WritersBenchmark {

    private static final int RECORD_BYTES = 100;
    private static final Duration WRITING_TIME = Duration.ofSeconds(10);

    /// Each phase also counts this time after its goal, because some receipts and repetitions follow later.
    private static final Duration AFTERMATH = Duration.ofSeconds(15);

    /// @param time until all running members had reached the goal of the phase
    public record Phase(String name, Duration time, Load received, Memory memory) {

        void print(PrintStream out) {
            out.printf(
                    "%s: done after %.1f s, counted for %d s more%n",
                    name, time.toMillis() / 1e3, AFTERMATH.toSeconds());
            received.print(out, "received", 1);
            memory.print(out);
        }
    }

    /// @param idle shows which part of the other phases is the usual traffic
    public record Result(Phase writes, Phase removal, Phase idle, long checks) {

        public void print(PrintStream out) {
            List.of(writes, removal, idle).forEach(phase -> phase.print(out));
            out.printf("%,d checks of the invariants, no violation; the cluster has converged%n", checks);
        }
    }

    private final MeasuredCluster cluster;
    private final Simulation simulation;
    private final boolean hasDeadMember;

    private WritersBenchmark(SimulationOptions options, boolean hasDeadMember) {
        this.cluster = new MeasuredCluster(
                options.withNetwork(NetworkConditions.GOOD.withDelay(Delay.constant(Duration.ofMillis(20)))));
        this.simulation = cluster.simulation;
        this.hasDeadMember = hasDeadMember;
    }

    /// @param options at least four hosts
    /// @param hasDeadMember whether one member is off in all phases. Nothing is committed then, so the goal is only
    ///     that the running members have stored all records.
    public static Result run(SimulationOptions options, boolean hasDeadMember) {
        return new WritersBenchmark(options, hasDeadMember).run();
    }

    private Result run() {
        cluster.start();
        int hosts = simulation.hosts().size();
        if (hasDeadMember) {
            simulation.host(hosts / 3).powerOff();
            simulation.run(AFTERMATH.multipliedBy(2));
        }
        cluster.resetTraffic();
        int writers = cluster.running().size();
        SimulatedHost removed = simulation.host(hosts / 2);
        Phase writes = measure("each member writes", this::write, status -> hasAll(status, writers));
        Phase removal = measure(
                "one member is removed",
                () -> remove(removed),
                status -> status.members().size() < hosts && isSettled(status));
        Phase idle = measure("nothing happens", () -> {}, this::isSettled);
        return new Result(writes, removal, idle, cluster.converge());
    }

    private void write() {
        List<SimulatedHost> writers = new ArrayList<>(cluster.running());
        Collections.shuffle(writers, new Random(simulation.options().seed()));
        for (SimulatedHost host : writers) {
            host.broadcast(1, RECORD_BYTES);
            simulation.run(WRITING_TIME.dividedBy(writers.size()));
        }
    }

    private void remove(SimulatedHost host) {
        host.kill();
        simulation.hosts().getLast().evict(host, false);
    }

    private boolean hasAll(Status status, int writers) {
        return status.logs().stream().filter(log -> log.stored().number() > 0).count() == writers && isSettled(status);
    }

    private boolean isSettled(Status status) {
        return hasDeadMember || MeasuredCluster.hasCommittedAll(status);
    }

    private Phase measure(String name, Runnable action, Predicate<Status> goal) {
        long start = simulation.now();
        action.run();
        cluster.await("completed the phase '" + name + "'", goal);
        Duration time = Duration.ofNanos(simulation.now() - start);
        simulation.run(AFTERMATH);
        Load received = cluster.received();
        cluster.resetTraffic();
        return new Phase(name, time, received, Memory.of(received));
    }
}
