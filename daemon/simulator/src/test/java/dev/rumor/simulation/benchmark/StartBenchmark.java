package dev.rumor.simulation.benchmark;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.time.Delay;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/// Counts the copies of entries and reports while many members with security start within ten seconds.
public final class StartBenchmark implements SimulationObserver {

    private static final int STARTING_MILLIS = 10_000;

    /// Replaced watches end in this time after the members have found each other.
    private static final Duration AFTERMATH = Duration.ofSeconds(30);

    /// The event loops of an overloaded cluster.
    public static final Delay LATE = Delay.uniform(Duration.ofMillis(300), Duration.ofMillis(1_200));

    /// The facts of one kind that the members have received.
    public static final class Copies {
        private final Map<Object, Set<SimulatedHost>> receivers = new HashMap<>();
        private long copies;

        private void add(SimulatedHost receiver, List<?> facts) {
            copies += facts.size();
            facts.forEach(each ->
                    receivers.computeIfAbsent(each, _ -> new HashSet<>()).add(receiver));
        }

        public int facts() {
            return receivers.size();
        }

        /// How often a member that gets a fact gets it, on average.
        public double each() {
            return (double) copies
                    / receivers.values().stream().mapToInt(Set::size).sum();
        }
    }

    public record Result(Copies entries, Copies reports, long messages) {

        public void print(PrintStream out, String name) {
            out.printf(
                    "%s: %d entries, %.2f copies of each; %d reports, %.2f copies of each; %,d messages%n",
                    name, entries.facts(), entries.each(), reports.facts(), reports.each(), messages);
        }
    }

    private final MeasuredCluster cluster;
    private final Simulation simulation;
    private final Copies entries = new Copies();
    private final Copies reports = new Copies();
    private long messages;

    private StartBenchmark(SimulationOptions options) {
        this.cluster = new MeasuredCluster(options);
        this.simulation = cluster.simulation;
        simulation.useSecurity();
    }

    public static void printAll(SimulationOptions options, PrintStream out) {
        restart(options, Delay.NONE).print(out, "all restart");
        restart(options, LATE).print(out, "all restart, overloaded");
        grow(options, Delay.NONE).print(out, "an eighth grows to all");
        grow(options, LATE).print(out, "an eighth grows to all, overloaded");
    }

    /// All members are killed, and start again.
    public static Result restart(SimulationOptions options, Delay loopDelay) {
        StartBenchmark benchmark = new StartBenchmark(options);
        benchmark.cluster.start();
        benchmark.simulation.hosts().forEach(SimulatedHost::kill);
        return benchmark.startOthers(loopDelay);
    }

    /// An eighth of the hosts form a cluster, and then the others join.
    public static Result grow(SimulationOptions options, Delay loopDelay) {
        StartBenchmark benchmark = new StartBenchmark(options.joining());
        for (int k = 0; k < Math.ceilDiv(options.hosts(), 8); k++) {
            benchmark.simulation.host(k).start();
            benchmark.simulation.run(Duration.ofSeconds(1));
        }
        benchmark.simulation.run(AFTERMATH);
        return benchmark.startOthers(loopDelay);
    }

    private Result startOthers(Delay loopDelay) {
        Random random = new Random(simulation.options().seed());
        simulation.observe(this);
        for (SimulatedHost host : simulation.hosts()) {
            host.setLoopDelay(loopDelay);
            simulation.scheduleAfter(Duration.ofMillis(random.nextInt(STARTING_MILLIS)), host::start);
        }
        simulation.run(Duration.ofMillis(STARTING_MILLIS));
        cluster.await("reached all members", this::reachesAll);
        simulation.hosts().forEach(host -> host.setLoopDelay(Delay.NONE));
        simulation.run(AFTERMATH);
        return new Result(entries, reports, messages);
    }

    private boolean reachesAll(Status status) {
        return status.members().size() == simulation.hosts().size()
                && status.members().stream()
                        .allMatch(each -> each.isReached() && each.member().isActive());
    }

    @Override
    public void messageReceived(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        messages++;
        if (message instanceof Message.Entries received) {
            entries.add(to, received.entries());
        } else if (message instanceof Message.Reports received) {
            reports.add(to, received.reports());
        }
    }
}
