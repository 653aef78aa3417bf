package dev.rumor.simulation.swarm;

import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Script;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Runs the scenarios of many seeds on several threads, and collects the results.
public final class Swarm {

    private static final int TRACE_LINES_IN_REPORT = 25;
    private static final int MAX_LINE_LENGTH = 240;

    record Failure(long seed, Throwable cause) {}

    private final Set<Feature> without;
    private final Path traceDirectory;
    private final AtomicLong nextSeed;
    private final long endSeed;
    private final ConcurrentLinkedQueue<Failure> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong completed = new AtomicLong();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong checks = new AtomicLong();
    private final AtomicLong recordsRead = new AtomicLong();
    private final AtomicLong simulatedNanos = new AtomicLong();
    private final Map<String, Long> rollouts = new ConcurrentSkipListMap<>();
    private final Map<String, Long> situations = new ConcurrentSkipListMap<>();
    private final AtomicLong withCopies = new AtomicLong();
    private final Map<Exemption, Long> exemptResults = new ConcurrentSkipListMap<>();
    private final Map<Exemption, Long> exemptSeeds = new ConcurrentSkipListMap<>();
    private Consumer<Failure> listener = _ -> {};

    /// @param endSeed the first seed that is not used
    /// @param without features that the scenarios do not use
    Swarm(long firstSeed, long endSeed, Set<Feature> without, Path traceDirectory) {
        this.nextSeed = new AtomicLong(firstSeed);
        this.endSeed = endSeed;
        this.without = without;
        this.traceDirectory = traceDirectory;
    }

    /// The thread that finds a failure calls the listener.
    void onFailure(Consumer<Failure> newListener) {
        listener = newListener;
    }

    /// Runs all seeds, or stops early when `shouldStop` returns true.
    void run(int threads, BooleanSupplier shouldStop) throws InterruptedException {
        List<Thread> all = new ArrayList<>();
        for (int k = 0; k < threads; k++) {
            all.add(Thread.ofPlatform().name("swarm-" + k).start(() -> run(shouldStop)));
        }
        for (Thread each : all) {
            each.join();
        }
    }

    private void run(BooleanSupplier shouldStop) {
        while (!shouldStop.getAsBoolean()) {
            long seed = nextSeed.getAndIncrement();
            if (seed >= endSeed) {
                return;
            }
            try {
                Scenario scenario = Scenario.of(seed, without);
                withCopies.addAndGet(scenario.combinesSecurityCopiesAndTrimming() ? 1 : 0);
                add(new ScenarioRun(scenario).run());
            } catch (RuntimeException | Error cause) {
                Failure failure = new Failure(seed, cause);
                failures.add(failure);
                listener.accept(failure);
            }
            completed.incrementAndGet();
        }
    }

    private void add(ScenarioRun.Result result) {
        events.addAndGet(result.events());
        checks.addAndGet(result.checks());
        recordsRead.addAndGet(result.recordsRead());
        simulatedNanos.addAndGet(result.simulatedTime().toNanos());
        result.rollouts().forEach((outcome, count) -> rollouts.merge(outcome, count, Long::sum));
        result.situations().forEach((name, count) -> situations.merge(name, count, Long::sum));
        result.exemptions().forEach((exemption, count) -> {
            exemptResults.merge(exemption, count, Long::sum);
            exemptSeeds.merge(exemption, 1L, Long::sum);
        });
    }

    /// Runs one seed.
    ///
    /// @return null if the scenario was successful
    static Failure runSeed(long seed, Set<Feature> without) {
        try {
            new ScenarioRun(Scenario.of(seed, without)).run();
            return null;
        } catch (RuntimeException | Error cause) {
            return new Failure(seed, cause);
        }
    }

    /// Returns the message of the violation that this seed finds, or null.
    ///
    /// @param without the features that a random cluster does not use, separated by commas
    /// @param scenario the text of a scenario file, or empty for the random cluster of the seed
    public static String findViolation(long seed, String without, String scenario) {
        if (!scenario.isEmpty()) {
            return Reproduction.failure(Script.parse(scenario).withSeed(seed))
                    .map(Swarm::describe)
                    .orElse(null);
        }
        Failure failure = runSeed(seed, without.isEmpty() ? Set.of() : Feature.parse(without));
        if (failure != null && failure.cause instanceof OutOfMemoryError full) {
            throw full; // a full heap is not the result of a check
        }
        return failure == null ? null : describe(failure.cause);
    }

    List<Failure> failures() {
        return List.copyOf(failures);
    }

    long completed() {
        return completed.get();
    }

    long checks() {
        return checks.get();
    }

    long recordsRead() {
        return recordsRead.get();
    }

    long events() {
        return events.get();
    }

    /// The number of rollouts by outcome.
    Map<String, Long> rollouts() {
        return rollouts;
    }

    /// How often the clusters with deployments have checked each situation.
    Map<String, Long> situations() {
        return situations;
    }

    /// The number of clusters with security, copied disks and trimming.
    long withCopies() {
        return withCopies.get();
    }

    /// For each exemption, the successful seeds that have needed it, and the results that it has excused there.
    String exemptionTable() {
        String row = "%-30s %8s %8s%n";
        return row.formatted("exemption", "seeds", "results")
                + Arrays.stream(Exemption.values())
                        .map(each -> row.formatted(
                                each, exemptSeeds.getOrDefault(each, 0L), exemptResults.getOrDefault(each, 0L)))
                        .collect(Collectors.joining());
    }

    String summary() {
        return String.format(
                "%d seeds, %d failed; %.1f simulated hours, %.2f million events, %.2f million checks, "
                        + "%.2f million records read",
                completed.get(),
                failures.size(),
                simulatedNanos.get() / 3.6e12,
                events.get() / 1e6,
                checks.get() / 1e6,
                recordsRead.get() / 1e6);
    }

    /// Returns a description of the failure. Also runs the scenario again to write a trace.
    String report(Failure failure) {
        Scenario scenario = Scenario.of(failure.seed, without);
        StringBuilder text = new StringBuilder("seed " + failure.seed + " failed: " + describe(failure.cause));
        scenario.describe().forEach(line -> text.append("\n  ").append(line));
        text.append("\nrepeat it with: --seed ").append(failure.seed);
        text.append(without.isEmpty() ? "" : " --without " + Feature.join(without));
        Path file = traceDirectory.resolve("seed-" + failure.seed + ".txt");
        text.append("\nlast lines of the trace in ").append(file).append(":");
        writeTrace(scenario, file).forEach(line -> text.append("\n  ").append(line));
        return text.toString();
    }

    /// A violation has a message that explains it. Other exceptions are bugs, so their place is more important.
    static String describe(Throwable cause) {
        return explain(cause).replaceAll("\\R", " ");
    }

    private static String explain(Throwable cause) {
        if (cause instanceof Violation) {
            return cause.getMessage();
        }
        return cause + " at "
                + Arrays.stream(cause.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("dev.rumor"))
                        .findFirst()
                        .orElse(null);
    }

    /// @return the last lines of the trace
    private static Iterable<String> writeTrace(Scenario scenario, Path file) {
        ArrayDeque<String> last = new ArrayDeque<>();
        try {
            Files.createDirectories(file.getParent());
            try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
                scenario.describe().forEach(out::println);
                Consumer<String> lines = line -> {
                    out.println(line);
                    last.add(line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + " ..." : line);
                    if (last.size() > TRACE_LINES_IN_REPORT) {
                        last.remove();
                    }
                };
                try {
                    new ScenarioRun(scenario, simulation -> List.of(new EventTrace(simulation, lines))).run();
                } catch (RuntimeException | Error cause) {
                    cause.printStackTrace(out);
                    last.add(String.valueOf(cause));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return last;
    }
}
