package dev.rumor.workbench.command;

import dev.rumor.workbench.RunResult;
import dev.rumor.workbench.WorkbenchSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Measures all workloads. Prints the median, minimum and maximum of several runs.
final class MeasurementTable {

    private static final double ANY = Double.MAX_VALUE;

    /// Longer than the recovery timeout.
    private static final long NOT_RECOVERED_MILLIS = 10_000;

    /// Upper limits for the medians.
    ///
    /// @param medianMillis median stable latency
    /// @param maxMillis maximum stable latency
    private record Limits(
            double messagesPerOperation, double messagesPerWrite, double medianMillis, double maxMillis) {}

    /// @param nodeArguments additional arguments, separated by spaces
    private record Row(String title, int runs, String options, String nodeArguments, Limits limits) {}

    /// Runs nodes with additional arguments.
    interface Runner {
        RunResult run(WorkbenchSettings settings, long seed, List<String> arguments);
    }

    private static final Limits NONE = new Limits(ANY, ANY, ANY, ANY);
    private static final Limits NO_MESSAGES = new Limits(0, ANY, ANY, ANY);
    private static final Limits WITHOUT_BUDGET = new Limits(ANY, 25.2, 110, 150);
    private static final Limits WITHIN_600_MS = new Limits(1.14, ANY, 399, 599);
    private static final Limits WITHIN_2_S = new Limits(0.44, ANY, 999, 1999);
    private static final Limits CHALLENGE_3C = new Limits(4, ANY, ANY, ANY);
    private static final Limits FEW_MESSAGES = new Limits(0.3, ANY, ANY, ANY);

    private static final String PARTITIONS = " --nemesis partition --nemesis-interval 5";
    private static final String THREE_NODES = " --nodes 3 --rate 100" + PARTITIONS;
    private static final String ALWAYS_AVAILABLE = " --nodes 3 --rate 1000 --availability 1" + PARTITIONS;
    private static final String CHALLENGE = "--nodes 25 --rate 100 --latency 100";
    private static final String WITHOUT_BLOCKING = CHALLENGE + " --no-blocking";
    private static final String UNRELIABLE_NETWORK = CHALLENGE + " --latency-dist exponential --loss 5 --duplication 5";
    private static final String BUDGET_600_MS = "--delivery-budget 600ms";
    private static final String BUDGET_2_S = "--delivery-budget 2s";

    private static final List<Row> ROWS = List.of(
            new Row("echo", 3, "--workload echo" + ALWAYS_AVAILABLE, "", NO_MESSAGES),
            new Row("unique-ids", 3, "--workload unique-ids" + ALWAYS_AVAILABLE, "", NO_MESSAGES),
            new Row("broadcast", 3, CHALLENGE, "", WITHOUT_BUDGET),
            new Row("budget 600ms", 3, CHALLENGE, BUDGET_600_MS, WITHIN_600_MS),
            new Row("budget 2s", 3, CHALLENGE, BUDGET_2_S, WITHIN_2_S),
            new Row("broadcast, no blocking", 3, WITHOUT_BLOCKING, "", NONE),
            new Row("budget 600ms, no blocking", 3, WITHOUT_BLOCKING, BUDGET_600_MS, NONE),
            new Row("budget 2s, no blocking", 3, WITHOUT_BLOCKING, BUDGET_2_S, NONE),
            new Row("broadcast, partitions", 20, CHALLENGE + PARTITIONS, "", NONE),
            new Row("budget 600ms, partitions", 20, CHALLENGE + PARTITIONS, BUDGET_600_MS, NONE),
            new Row("budget 2s, partitions", 20, CHALLENGE + PARTITIONS, BUDGET_2_S, NONE),
            new Row("challenge 3c", 3, "--nodes 5 --rate 10 --nemesis partition", "", CHALLENGE_3C),
            new Row("g-set", 3, "--workload g-set" + THREE_NODES, BUDGET_2_S, FEW_MESSAGES),
            new Row("g-counter", 3, "--workload g-counter" + THREE_NODES, BUDGET_2_S, FEW_MESSAGES),
            new Row("pn-counter", 3, "--workload pn-counter" + THREE_NODES, BUDGET_2_S, FEW_MESSAGES),
            new Row("unreliable network", 3, UNRELIABLE_NETWORK, "", NONE),
            new Row("unreliable network, budget 2s", 3, UNRELIABLE_NETWORK, BUDGET_2_S, NONE));

    private final PrintWriter out;
    private final long seed;
    private final int runs;
    private final List<String> errors = new ArrayList<>();
    private final Runner runner;

    /// @param runs the number of runs of each row, or 0 for the default
    MeasurementTable(PrintWriter out, long seed, int runs, Runner runner) {
        this.out = out;
        this.seed = seed;
        this.runs = runs;
        this.runner = runner;
    }

    /// Returns whether all runs were valid and all rows within their limits.
    boolean print() {
        out.println(machine());
        out.println("The latencies are Maelstrom's stable latencies.");
        out.println("Each figure is the median of the runs, with the range in brackets. '!' marks an exceeded limit.");
        out.println();
        out.println("| run | valid | msgs/op | msgs/write | median ms | max ms | lost | duplicates | recovery ms"
                + " | around partitions | init ms | MiB |");
        out.println("|---|---|---|---|---|---|---|---|---|---|---|---|");
        boolean isWithinLimits = true;
        for (Row row : ROWS) {
            isWithinLimits &= print(row);
            out.flush();
        }
        errors.forEach(out::println);
        out.flush();
        return isWithinLimits;
    }

    private boolean print(Row row) {
        List<RunResult> results = run(row);
        List<RunResult> sets = results.getFirst().hasLatencies() ? results : List.of();
        List<RunResult> withPartitions = results.getFirst().hasRecoveryTime() ? results : List.of();
        Limits limits = row.limits();
        List<Figure> leftColumns = List.of(
                new Figure(
                        results, RunResult::messagesPerOperation, 2, Statistic.MEDIAN, limits.messagesPerOperation()),
                new Figure(results, RunResult::messagesPerWrite, 1, Statistic.MEDIAN, limits.messagesPerWrite()),
                new Figure(sets, each -> each.latencyMillis(0.5), 0, Statistic.MEDIAN, limits.medianMillis()),
                new Figure(sets, each -> each.latencyMillis(1), 0, Statistic.MEDIAN, limits.maxMillis()),
                new Figure(sets, RunResult::lost, 0, Statistic.MAXIMUM, 0),
                new Figure(sets, RunResult::duplicates, 0, Statistic.MAXIMUM, 0),
                new Figure(withPartitions, MeasurementTable::recoveryMillis, 0, Statistic.MAXIMUM, 5000));
        List<Figure> rightColumns = List.of(
                new Figure(results, each -> each.initDuration().toMillis(), 0, Statistic.MAXIMUM, 4000),
                new Figure(results, each -> each.residentBytes() / 1048576.0, 0, Statistic.MEDIAN, 70));
        long valid = results.stream().filter(RunResult::isValid).count();
        out.print("| " + row.title() + " | " + valid + " of " + results.size() + (valid < results.size() ? " !" : ""));
        leftColumns.forEach(figure -> out.print(" | " + figure));
        out.print(" | " + aroundPartitions(results));
        rightColumns.forEach(figure -> out.print(" | " + figure));
        out.println(" |");
        for (RunResult each : results) {
            each.errors().forEach(error -> errors.add(row.title() + ", seed " + each.seed() + ": " + error));
        }
        return valid == results.size()
                && Stream.concat(leftColumns.stream(), rightColumns.stream()).noneMatch(Figure::exceedsLimit);
    }

    private List<RunResult> run(Row row) {
        WorkbenchSettings settings = WorkbenchSettings.of(row.options());
        List<String> node = row.nodeArguments().isEmpty()
                ? List.of()
                : List.of(row.nodeArguments().split(" "));
        List<RunResult> results = new ArrayList<>();
        for (int k = 0; k < (runs > 0 ? runs : row.runs()); k++) {
            results.add(runner.run(settings, seed + k, node));
        }
        return results;
    }

    private static double recoveryMillis(RunResult result) {
        return result.recoveryTime().map(Duration::toMillis).orElse(NOT_RECOVERED_MILLIS);
    }

    private static RunResult.Share aroundPartitions(List<RunResult> results) {
        return new RunResult.Share(
                results.stream()
                        .mapToLong(each -> each.aroundPartitions().part())
                        .sum(),
                results.stream()
                        .mapToLong(each -> each.aroundPartitions().whole())
                        .sum());
    }

    static String machine() {
        return String.format(
                Locale.ROOT,
                "%s, %d cores, %s %s; Java %s (%s)",
                processor().orElse(System.getProperty("os.arch")),
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                System.getProperty("java.runtime.version"),
                System.getProperty("java.vm.name"));
    }

    private static Optional<String> processor() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst();
        } catch (IOException noSuchFile) {
            return Optional.empty();
        }
    }

    /// The statistic to which a limit applies.
    private enum Statistic {
        MEDIAN,
        MAXIMUM
    }

    /// One figure over several runs.
    private record Figure(
            List<RunResult> results,
            ToDoubleFunction<RunResult> figure,
            int digits,
            Statistic statistic,
            double limit) {

        private double[] sorted() {
            return results.stream().mapToDouble(figure).sorted().toArray();
        }

        boolean exceedsLimit() {
            double[] all = sorted();
            return all.length > 0 && all[statistic == Statistic.MAXIMUM ? all.length - 1 : all.length / 2] > limit;
        }

        @Override
        public String toString() {
            double[] all = sorted();
            if (all.length == 0) {
                return "-";
            }
            String median = text(all[all.length / 2]);
            String range = all.length == 1 ? "" : " (" + text(all[0]) + "-" + text(all[all.length - 1]) + ")";
            return median + range + (exceedsLimit() ? " !" : "");
        }

        private String text(double value) {
            return String.format(Locale.ROOT, "%." + digits + "f", value);
        }
    }
}
