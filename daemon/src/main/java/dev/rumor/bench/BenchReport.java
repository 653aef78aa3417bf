package dev.rumor.bench;

import dev.rumor.bench.Benchmark.Round;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// The result of a benchmark, as tables and as JSON.
public final class BenchReport {

    /// The parent of the temporary directories in which nodes store records.
    private static final Path DIRECTORY = Path.of(System.getProperty("java.io.tmpdir"));

    private final String version;
    private final BenchPlan plan;
    private final Environment environment = Environment.current();
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    /// @param version of Rumor
    public BenchReport(String version, BenchPlan plan) {
        this.version = version;
        this.plan = plan;
    }

    // --- tables

    public void printSettings(Output out) {
        Table table = new Table()
                .row("rumor", version + ", " + start)
                .row("machine", environment.machine())
                .row("JVM", environment.virtualMachine());
        if (plan.loads().stream().anyMatch(load -> load != LoadType.IDLE)) {
            table.row("cluster", cluster());
        }
        for (LoadType each : plan.loads()) {
            table.row(each.option(), load(each));
        }
        table.row("rounds", rounds()).print(out);
        out.println("");
        out.flush();
    }

    private String cluster() {
        String daemons = plan.loads().contains(LoadType.HTTP)
                ? " daemons (bare Netty: one process)"
                : " daemons (bare Netty: nodes in this process)";
        return plan.nodes()
                + (plan.processes() ? daemons : " nodes in this process")
                + ", connected over loopback; each node of Rumor stores up to "
                + Quantity.bytes(plan.retainBytes()) + " of records "
                + (plan.disk() ? "in " + DIRECTORY + " (" + Environment.fileSystem(DIRECTORY) + ")" : "in memory");
    }

    private String load(LoadType load) {
        return switch (load) {
            case PACED -> Quantity.number(plan.rate()) + " records per second, " + plan.payload() + " B each";
            case QUIET -> "no new records after one from each node";
            case FLOOD ->
                "at most " + Quantity.number(plan.window()) + " undelivered records, " + plan.payload() + " B each";
            case CATCH_UP ->
                "a new member fetches " + Quantity.number(plan.backlog()) + " records, which all nodes keep";
            case KEYS -> Quantity.number(plan.rate()) + " changes per second, " + plan.payload() + " B each";
            case IDLE -> "a daemon with the default settings and one command at a time, in separate processes";
            case HTTP -> "requests to one daemon, one at a time from each client, values of " + plan.payload() + " B";
        };
    }

    private String rounds() {
        return String.format(
                Locale.ROOT,
                "%d, with %s s for each measurement; warm-up: one round before, and %s s before each measurement",
                plan.rounds(),
                plan.duration().toMillis() / 1000.0,
                plan.warmUp().toMillis() / 1000.0);
    }

    public void printResults(List<Round> rounds, Output out) {
        Table table = new Table();
        for (LoadType load : plan.loads()) {
            table.row(
                    load.option().toUpperCase(Locale.ROOT),
                    plan.security() ? "SECURED" : "RUMOR",
                    plan.security() ? "INSECURE" : load.reference,
                    "RATIO");
            for (Metric each : Metric.of(load)) {
                table.row(
                        each.label,
                        cell(rounds, round -> round.rumor().get(each) / each.divisor),
                        cell(rounds, round -> round.reference().get(each) / each.divisor),
                        cell(rounds, round -> ratio(round, each)));
            }
        }
        table.print(out);
        out.println("");
        out.println("Median of the rounds (smallest-largest). Ratio: "
                + (plan.security() ? "secured divided by insecure." : "Rumor divided by the other program."));
        if (!plan.clusterLoads().isEmpty()) {
            out.println("Each record arrived exactly once at each node, in the order of its origin.");
        }
        if (plan.loads().contains(LoadType.HTTP)) {
            out.println("Each GET returned the right value, and each daemon received the last PUT of each client.");
        }
    }

    private static String cell(List<Round> rounds, ToDoubleFunction<Round> figure) {
        MedianAndRange spread = summarize(rounds, figure);
        if (!Double.isFinite(spread.max())) {
            return "-";
        }
        return spread.text(spread.median() < 10 ? "%.2f" : spread.median() < 100 ? "%.1f" : "%,.0f");
    }

    private static MedianAndRange summarize(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return MedianAndRange.of(rounds.stream().mapToDouble(figure).toArray());
    }

    private static double ratio(Round round, Metric metric) {
        return round.rumor().get(metric) / round.reference().get(metric);
    }

    // --- JSON

    public JsonObject json(List<Round> rounds) {
        JsonObject json = new JsonObject()
                .put("version", version)
                .put("time", start.toString())
                .put("environment", environment.json())
                .put("settings", settings());
        for (LoadType load : plan.loads()) {
            JsonObject figures = new JsonObject();
            for (Metric each : Metric.of(load)) {
                figures.put(
                        each.key,
                        new JsonObject()
                                .put(
                                        "rumor",
                                        json(rounds, round -> round.rumor().get(each)))
                                .put(
                                        plan.security() ? "insecure" : load.referenceKey,
                                        json(rounds, round -> round.reference().get(each)))
                                .put("ratio", json(rounds, round -> ratio(round, each))));
            }
            json.put(load.label(), figures);
        }
        return json;
    }

    private JsonObject settings() {
        return new JsonObject()
                .put("nodes", plan.nodes())
                .put("payload_bytes", plan.payload())
                .put("rate", plan.rate())
                .put("loads", plan.loads().stream().map(LoadType::label).toList())
                .put("disk", plan.disk())
                .put("processes", plan.processes())
                .put("backlog_records", plan.backlog())
                .put("retain_bytes", plan.retainBytes())
                .put("file_system", plan.disk() ? Environment.fileSystem(DIRECTORY) : null)
                .put("window_records", plan.window())
                .put("rounds", plan.rounds())
                .put("duration_ms", plan.duration().toMillis())
                .put("warm_up_rounds", 1)
                .put("warm_up_ms", plan.warmUp().toMillis());
    }

    private static JsonObject json(List<Round> rounds, ToDoubleFunction<Round> figure) {
        MedianAndRange spread = summarize(rounds, figure);
        return new JsonObject()
                .put("median", number(spread.median()))
                .put("min", number(spread.min()))
                .put("max", number(spread.max()))
                .put(
                        "rounds",
                        Arrays.stream(rounds.stream().mapToDouble(figure).toArray())
                                .mapToObj(BenchReport::number)
                                .toList());
    }

    /// JSON has no infinite ratio.
    private static Double number(double value) {
        return Double.isFinite(value) ? value : null;
    }
}
