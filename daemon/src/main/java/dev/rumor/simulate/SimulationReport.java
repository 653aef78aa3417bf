package dev.rumor.simulate;

import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.simulation.experiment.ExperimentPlan;
import dev.rumor.simulation.experiment.ExperimentResult;
import dev.rumor.simulation.experiment.TrafficKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A self-contained HTML page about a simulation. The same options give the same page.
public final class SimulationReport {

    /// The largest number of delivery times in the page, one for each record and node, so that it opens quickly.
    private static final int MAX_DELIVERIES = 200_000;

    private static final String PLACEHOLDER = "\"the data of the report\"";

    private final String command;
    private final ExperimentPlan plan;
    private final ExperimentResult result;

    /// @param command the command line that repeats the simulation
    public SimulationReport(String command, ExperimentPlan plan, ExperimentResult result) {
        this.command = command;
        this.plan = plan;
        this.result = result;
    }

    public String html() throws IOException {
        try (InputStream page = SimulationReport.class.getResourceAsStream("report.html")) {
            String text = new String(page.readAllBytes(), StandardCharsets.UTF_8);
            // Inside a script element, `<` is the only character of JSON that a browser can take for markup.
            return text.replace(PLACEHOLDER, data().toString().replace("<", "\\u003c"));
        }
    }

    private JsonObject data() {
        return new JsonObject()
                .put("title", title())
                .put("command", command)
                .put("nodes", plan.nodes())
                .put("summary", new SimulationSummary(plan, result, Duration.ZERO).json())
                .put(
                        "partitions",
                        plan.partitions().stream()
                                .map(SimulationReport::partition)
                                .toList())
                .put(
                        "kinds",
                        Arrays.stream(TrafficKind.values())
                                .map(SimulationReport::kind)
                                .toList())
                .put("seconds", result.timeline().seconds())
                .put("down", result.timeline().down())
                .put("pending", result.timeline().pending())
                .put(
                        "bytes",
                        result.timeline().bytes().stream()
                                .map(SimulationReport::rounded)
                                .toList())
                .put(
                        "faults",
                        result.timeline().faults().stream()
                                .map(SimulationReport::fault)
                                .toList())
                .put(
                        "spreads",
                        propagations().stream()
                                .map(SimulationReport::propagation)
                                .toList());
    }

    private String title() {
        return Quantity.number(plan.nodes()) + " nodes, " + Quantity.number(result.records()) + " records in "
                + Quantity.format(plan.duration());
    }

    private static String kind(TrafficKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /// The values are rounded, because the page only draws them.
    private static String rounded(List<Double> values) {
        return join(values, Math::round);
    }

    private static <T> String join(List<T> values, Function<T, Object> format) {
        return values.stream().map(format).map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static JsonObject partition(ExperimentPlan.Span span) {
        return new JsonObject()
                .put("from", span.from().toMillis() / 1000.0)
                .put("to", span.to().toMillis() / 1000.0);
    }

    private static JsonObject fault(ExperimentResult.Fault fault) {
        return new JsonObject().put("at", fault.seconds()).put("description", fault.description());
    }

    /// Skips records at regular intervals if there are too many for the page.
    private List<ExperimentResult.Propagation> propagations() {
        List<ExperimentResult.Propagation> all = result.propagations();
        int max = Math.max(1, MAX_DELIVERIES / plan.nodes());
        int step = Math.max(1, (all.size() + max - 1) / max);
        return IntStream.range(0, all.size())
                .filter(k -> k % step == 0)
                .mapToObj(all::get)
                .toList();
    }

    private static JsonObject propagation(ExperimentResult.Propagation propagation) {
        return new JsonObject()
                .put("record", propagation.record())
                .put("at", propagation.seconds())
                .put("origin", propagation.origin())
                .put("millis", join(propagation.millis(), each -> each < 0 ? "-" : Math.round(each * 10) / 10.0))
                .put("from", join(propagation.from(), String::valueOf));
    }
}
