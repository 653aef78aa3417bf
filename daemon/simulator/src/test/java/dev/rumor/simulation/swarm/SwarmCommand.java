package dev.rumor.simulation.swarm;

import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.leases.LeaseSwarm;
import dev.rumor.simulation.script.Script;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The command `daemon/simulator/src/test/swarm`.
public final class SwarmCommand {

    private static final String HELP = """
        Simulate small clusters, each with its own random mix of faults.

        If a seed fails, the command prints its configuration, how to repeat it, and a trace, and exits with code 1.

        Usage: swarm [--for TIME | --seeds N] [--first SEED] [--jobs N] [--traces DIR] [--without FEATURES]
               swarm --seed SEED [--traces DIR] [--without FEATURES]
               swarm --trace SEED [--without FEATURES]
               swarm --shrink SEED|FILE [--for TIME] [--traces DIR] [--without FEATURES]
               swarm --replay FILE [--seed SEED]
               swarm --compare CHECKOUT [--seeds N] [--first SEED] [--without FEATURES]
               swarm --leases [--seeds N] [--first SEED] | --leases --seed SEED
               swarm --planted [TEXT] [--first SEED]
               swarm --with-bug TEXT [OPTIONS]

          --for TIME     Run for this time, for example 90s, 10m or 8h. Default: 1m.
          --seeds N      Run this number of seeds, however long it takes.
          --first SEED   The first seed. Default: the current time in milliseconds; with --seeds, 1.
          --jobs N       Number of threads. Default: the number of processors.
          --reports N    Print at most this number of failed seeds. Default: 5.
          --seed SEED    Run one seed. If it fails, print a trace.
          --trace SEED   Run one seed, and print a line for each event with its effects.
          --shrink SEED  Save a failing seed, or a failing file, as a short scenario file among the traces.
                         After the time of --for, save the shortest one so far.
          --replay FILE  Run a scenario file, and print its trace. --seed selects another timing.
          --without LIST Leave out some features: %s.
          --rollouts     Run staged rollouts in every cluster. The same as --without unstaged.
          --copies       Combine security, copied disks, trimming and keys. The same as --without originals.
          --leases       Check the rules of leases instead, with 5,000 seeds or --seeds, on one thread.
          --planted      Add one bug at a time to the protocol, and print a seed that finds it.
                         With TEXT, use only the bugs whose description contains this text.
                         With --first, ignore the recorded seeds.
          --with-bug     Add the planted bug whose description contains TEXT, for example to shrink its seed.
          --compare DIR  Run 50 seeds, or --seeds, also with the build in another checkout. Print the first
                         difference between the traces. A refactoring must cause none.
          --traces DIR   Directory for the traces of failed seeds. Default: daemon/simulator/target/swarm.
        """.formatted(Feature.join(EnumSet.allOf(Feature.class)));

    private static final int COMPARED_SEEDS = 50;

    private Duration time = Duration.ofMinutes(1);
    private long seeds = Long.MAX_VALUE;
    private long firstSeed = -1;
    private long onlySeed = -1;
    private long tracedSeed = -1;
    private String shrunk;
    private Path replayed;
    private Path compared;
    private int jobs = Runtime.getRuntime().availableProcessors();
    private long reports = 5;
    private final Set<Feature> without = EnumSet.noneOf(Feature.class);
    private Path traces = Path.of("daemon/simulator/target/swarm");

    private SwarmCommand() {}

    public static void main(String[] args) throws InterruptedException {
        SwarmCommand command = new SwarmCommand();
        if (List.of(args).contains("--help")) {
            System.out.print(HELP);
            return;
        }
        try {
            if (args.length > 0 && args[0].equals("--leases")) {
                System.exit(LeaseSwarm.run(List.of(args).subList(1, args.length)));
            }
            command.parse(List.of(args));
            System.exit(command.run());
        } catch (IllegalArgumentException | IOException | UncheckedIOException e) {
            System.err.println("swarm: " + e.getMessage() + "; see swarm --help");
            System.exit(2);
        }
    }

    private void parse(List<String> arguments) {
        List<String> args = new ArrayList<>(arguments);
        if (args.removeIf("--rollouts"::equals)) {
            without.add(Feature.UNSTAGED);
        }
        if (args.removeIf("--copies"::equals)) {
            without.add(Feature.ORIGINALS);
        }
        for (int k = 0; k < args.size(); k += 2) {
            String name = args.get(k);
            if (k + 1 == args.size()) {
                throw new IllegalArgumentException("missing value after " + name);
            }
            String value = args.get(k + 1);
            switch (name) {
                case "--for" -> time = time(value);
                case "--seeds" -> seeds = number(name, value);
                case "--first" -> firstSeed = number(name, value);
                case "--seed" -> onlySeed = number(name, value);
                case "--trace" -> tracedSeed = number(name, value);
                case "--shrink" -> shrunk = value;
                case "--replay" -> replayed = Path.of(value);
                case "--compare" -> compared = Path.of(value);
                case "--jobs" -> jobs = (int) Math.min(256, Math.max(1, number(name, value)));
                case "--reports" -> reports = number(name, value);
                case "--without" -> without.addAll(Feature.parse(value));
                case "--traces" -> traces = Path.of(value);
                default -> throw new IllegalArgumentException("unknown option " + name);
            }
        }
    }

    private static long number(String name, String value) {
        if (!value.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException(name + " must be a number, not '" + value + "'");
        }
        return Long.parseLong(value);
    }

    private static Duration time(String value) {
        if (!value.matches("[0-9]{1,6}[smh]")) {
            throw new IllegalArgumentException("--for must be a time such as 90s, 10m or 8h, not '" + value + "'");
        }
        return Duration.parse("PT" + value);
    }

    private int run() throws IOException, InterruptedException {
        if (compared != null) {
            return compare();
        }
        if (shrunk != null) {
            return shrink();
        }
        if (replayed != null) {
            Script script = Script.read(replayed);
            return trace(new ScenarioRun(onlySeed < 0 ? script : script.withSeed(onlySeed), SwarmCommand::printer));
        }
        if (tracedSeed >= 0) {
            Scenario scenario = Scenario.of(tracedSeed, without);
            scenario.describe().forEach(System.out::println);
            return trace(new ScenarioRun(scenario, SwarmCommand::printer));
        }
        return onlySeed >= 0 ? runOne() : runAll();
    }

    private static List<SimulationObserver> printer(Simulation simulation) {
        return List.of(new EventTrace(simulation, System.out::println));
    }

    private static int trace(ScenarioRun run) {
        Optional<Throwable> failure = Reproduction.failure(run);
        failure.ifPresent(cause -> cause.printStackTrace(System.out));
        System.out.println(
                failure.map(cause -> "failed: " + Swarm.describe(cause)).orElse("succeeded"));
        return failure.isPresent() ? 1 : 0;
    }

    private int compare() throws IOException, InterruptedException {
        long first = firstSeed >= 0 ? firstSeed : 1;
        long count = seeds == Long.MAX_VALUE ? COMPARED_SEEDS : seeds;
        Optional<String> difference = new TraceComparison(first, first + count, without).withBuildIn(compared);
        System.out.println(difference.orElse(count + " seeds have the same traces in both builds"));
        return difference.isPresent() ? 1 : 0;
    }

    private int shrink() {
        ScenarioRun run = shrunk.matches("[0-9]+")
                ? new ScenarioRun(Scenario.of(number("--shrink", shrunk), without))
                : new ScenarioRun(Script.read(Path.of(shrunk)), _ -> List.of());
        Path file = traces.resolve("shrunk-"
                + Path.of(shrunk).getFileName().toString().replaceAll("^shrunk-|\\.scenario$", "") + ".scenario");
        long start = System.nanoTime();
        Optional<String> text = Reproduction.shrink(run, () -> System.nanoTime() - start > time.toNanos());
        if (text.isEmpty()) {
            System.err.println("swarm: " + shrunk + " does not fail, so there is nothing to shrink");
            return 1;
        }
        System.out.println(text.get());
        try {
            Files.createDirectories(traces);
            Files.writeString(file, text.get());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e, e);
        }
        System.out.println("saved in " + file
                + (System.nanoTime() - start > time.toNanos()
                        ? "; the time is over, so shrink this file to continue"
                        : ""));
        return 0;
    }

    private int runOne() {
        Swarm.Failure failure = Swarm.runSeed(onlySeed, without);
        System.out.println(
                failure == null ? "seed " + onlySeed + " succeeded" : new Swarm(0, 0, without, traces).report(failure));
        return failure == null ? 0 : 1;
    }

    private int runAll() throws InterruptedException {
        boolean hasSeedLimit = seeds != Long.MAX_VALUE;
        long first = firstSeed >= 0 ? firstSeed : hasSeedLimit ? 1 : System.currentTimeMillis();
        long start = System.nanoTime();
        Swarm swarm = new Swarm(first, hasSeedLimit ? first + seeds : Long.MAX_VALUE, without, traces);
        swarm.onFailure(failure -> System.out.println(
                (isTerminal() ? "\n" : "") + "seed " + failure.seed() + " failed: " + Swarm.describe(failure.cause())));
        Thread progress = Thread.ofPlatform().daemon().start(() -> printProgress(swarm));
        swarm.run(jobs, () -> !hasSeedLimit && System.nanoTime() - start > time.toNanos());
        progress.interrupt();
        progress.join();
        double seconds = (System.nanoTime() - start) / 1e9;
        List<Swarm.Failure> failures = swarm.failures();
        failures.stream().limit(reports).forEach(each -> System.out.println(swarm.report(each) + "\n"));
        System.out.printf(
                "%s; first seed %d, %.1f s with %d threads, %,.0f events/s%n",
                swarm.summary(), first, seconds, jobs, swarm.events() / seconds);
        System.out.println(swarm.withCopies() + " clusters had security, copied disks and trimming");
        System.out.print(swarm.exemptionTable());
        failures.stream()
                .collect(Collectors.groupingBy(
                        each -> Reproduction.kind(each.cause()),
                        TreeMap::new,
                        Collectors.mapping(Swarm.Failure::seed, Collectors.toList())))
                .forEach((kind, failed) -> System.out.println("failures at " + kind + ": " + failed));
        if (!swarm.rollouts().isEmpty()) {
            System.out.println("rollouts: " + swarm.rollouts());
            System.out.println("deployments: " + swarm.situations());
        }
        return failures.isEmpty() ? 0 : 1;
    }

    private static boolean isTerminal() {
        return System.console() != null && System.console().isTerminal();
    }

    private static void printProgress(Swarm swarm) {
        try {
            while (isTerminal()) {
                Thread.sleep(1_000);
                System.err.print("\r" + swarm.summary() + " ");
            }
        } catch (InterruptedException done) {
            System.err.println();
        }
    }
}
