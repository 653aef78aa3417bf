package dev.rumor.simulation;

import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.simulation.benchmark.FleetBenchmark;
import dev.rumor.simulation.benchmark.StartBenchmark;
import dev.rumor.simulation.benchmark.WritersBenchmark;
import dev.rumor.simulation.experiment.Experiment;
import dev.rumor.simulation.experiment.ExperimentPlan;
import dev.rumor.simulation.experiment.ExperimentResult;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/// Measures the protocol and the speed of the simulator, see [#USAGE]. The CPU time of the single thread does not
/// depend on other processes.
public final class SimulatorBenchmark {

    private static final String USAGE = """
        usage: swarm --benchmark NODES RATE SECONDS [CRASH_SHARE [all|majority]]
               swarm --benchmark writers NODES [dead]
               swarm --benchmark fleet NODES MINUTES
               swarm --benchmark starts NODES
        The last three forms need at least 5 nodes.""";

    private static final String NODES = "([5-9]|[1-9][0-9]{1,4})";
    private static final int RUNS = Integer.getInteger("runs", 1);

    private SimulatorBenchmark() {}

    public static void main(String[] args) {
        LongConsumer benchmark = select(args);
        if (benchmark == null) {
            System.err.println(USAGE);
            System.exit(2);
        }
        Locale.setDefault(Locale.ROOT);
        System.out.printf(
                "%s, JVM %s, %d MiB heap%n",
                System.getProperty("os.arch"),
                Runtime.version(),
                Runtime.getRuntime().maxMemory() >> 20);
        LongStream.rangeClosed(1, RUNS).forEach(benchmark);
    }

    /// Returns the benchmark as a function of the seed, or null if the arguments are invalid.
    private static LongConsumer select(String[] args) {
        String line = String.join(" ", args);
        if (line.matches("writers " + NODES + "( dead)?")) {
            return seed -> timed(
                    line,
                    () -> WritersBenchmark.run(options(args, seed), args.length > 2)
                            .print(System.out));
        }
        if (line.matches("starts " + NODES)) {
            return seed -> timed(line, () -> StartBenchmark.printAll(options(args, seed), System.out));
        }
        if (line.matches("fleet " + NODES + " [1-9][0-9]{0,3}")) {
            Duration duration = Duration.ofMinutes(Integer.parseInt(args[2]));
            return seed -> timed(
                    line,
                    () -> FleetBenchmark.run(options(args, seed), duration).print(System.out));
        }
        return line.matches("[0-9]+ [0-9.]+ [0-9]+( [0-9.]+( all| majority)?)?")
                ? seed -> measure(plan(args, seed))
                : null;
    }

    private static SimulationOptions options(String[] args, long seed) {
        return SimulationOptions.of(Integer.parseInt(args[1]), seed);
    }

    private static void timed(String name, Runnable benchmark) {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        benchmark.run();
        System.out.printf("%s: %.1f s of CPU time%n", name, cpuSecondsSince(start));
    }

    private static double cpuSecondsSince(long start) {
        return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e9;
    }

    /// The links take 20 ms.
    private static ExperimentPlan plan(String[] args, long seed) {
        return new ExperimentPlan(
                Integer.parseInt(args[0]),
                Settings.Gossip.DEFAULT,
                Settings.Tree.DEFAULT,
                Double.parseDouble(args[1]),
                100,
                args.length > 4 && args[4].equals("majority") ? Quorum.MAJORITY : Quorum.ALL,
                0,
                Delay.constant(Duration.ofMillis(20)),
                Delay.constant(Duration.ofMillis(1)),
                List.of(),
                args.length > 3 ? Double.parseDouble(args[3]) : 0,
                Duration.ofSeconds(Integer.parseInt(args[2])),
                seed,
                true,
                false,
                Zones.NONE,
                Optional.empty());
    }

    private static void measure(ExperimentPlan plan) {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        CatchUpTimer catchUp = new CatchUpTimer();
        ExperimentResult result = Experiment.run(plan, catchUp);
        double cpuSeconds = cpuSecondsSince(start);
        System.out.printf(
                "%d nodes, %.0f records/s for %d s, %d crashes, seed %d: %.1f s of CPU time, %.1f million events%n",
                plan.nodes(),
                plan.rate(),
                plan.duration().toSeconds(),
                result.crashes(),
                plan.seed(),
                cpuSeconds,
                result.events() / 1e6);
        System.out.printf("  copies per member and record: %.4f%n", result.copiesPerDelivery());
        print("99 % of the members have a record", result.timeToReach().percent99());
        print("all members have a record", result.timeToReach().all());
        print("the client has the confirmation", result.timeToConfirm());
        if (result.crashes() > 0) {
            System.out.println("  time from the last return until all members have all records: " + catchUp.result());
        }
        System.out.println("  messages per node and second: " + result.traffic());
    }

    private static void print(String name, ExperimentResult.Percentiles times) {
        System.out.printf(
                "  time until %s: median %d ms, p99 %d ms, longest %d ms%n",
                name, times.medianNanos() / 1_000_000, times.p99Nanos() / 1_000_000, times.maxNanos() / 1_000_000);
    }
}
