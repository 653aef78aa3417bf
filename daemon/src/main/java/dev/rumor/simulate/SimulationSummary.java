package dev.rumor.simulate;

import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.simulation.experiment.ExperimentPlan;
import dev.rumor.simulation.experiment.ExperimentResult;
import dev.rumor.simulation.experiment.ExperimentRollout;
import dev.rumor.simulation.experiment.ZoneTraffic;
import java.time.Duration;
import java.util.Locale;

/// The result of a simulation, as text and as JSON. Keys that start with `wall_` refer to real time, all others
/// to virtual time.
public final class SimulationSummary {

    private static final double MILLION = 1e6;

    private final ExperimentPlan plan;
    private final ExperimentResult result;
    private final Duration realTime;

    public SimulationSummary(ExperimentPlan plan, ExperimentResult result, Duration realTime) {
        this.plan = plan;
        this.result = result;
        this.realTime = realTime;
    }

    // --- text

    public void print(Output out) {
        out.println(headline());
        out.println("");
        ExperimentResult.TimeToReach times = result.timeToReach();
        new Table()
                .row("TIME UNTIL", "MEDIAN", "99 %", "LONGEST")
                .row(row("half of the nodes have a record", times.half()))
                .row(row("99 % of the nodes have it", times.percent99()))
                .row(row("all nodes have it", times.all()))
                .row(row("broadcast --wait all returns", result.timeToConfirm()))
                .print(out);
        out.println("");
        Table facts = new Table()
                .row(
                        "hops",
                        format(
                                "%.1f on average, %d at most",
                                result.hops().mean(), result.hops().max()))
                .row("copies", format("%.2f for each delivery", result.copiesPerDelivery()))
                .row("repaired", repaired())
                .row("faults", count(result.partitions(), "partition") + ", " + count(result.crashes(), "crash"))
                .row("invariants", Quantity.number(result.checks()) + " checks, no violation")
                .row("result", outcome());
        plan.detectAfter().ifPresent(delay -> facts.row("detector", withoutDetector(delay)));
        facts.print(out);
        out.println("");
        Table traffic = new Table().row("PER NODE AND SECOND", "MESSAGES", "BYTES");
        result.traffic()
                .forEach(each -> traffic.row(
                        each.kind().name().toLowerCase(Locale.ROOT),
                        format("%.2f", each.messages()),
                        Quantity.bytes(Math.round(each.bytes()))));
        traffic.row("all", format("%.2f", result.messages()), Quantity.bytes(Math.round(result.bytes())));
        traffic.print(out);
        if (!result.zones().isEmpty()) {
            printZones(out);
        }
        result.rollout().ifPresent(rollout -> print(rollout, out));
    }

    private void printZones(Output out) {
        Table table = new Table().row("BETWEEN ZONES", "NODES", "COPIES PER RECORD", "RECEIVED", "SENT");
        result.zones().forEach(zone -> table.row(row(zone)));
        out.println("");
        table.row(row(ZoneTraffic.Zone.total(result.zones()))).print(out);
    }

    private static String[] row(ZoneTraffic.Zone zone) {
        return new String[] {
            zone.name(),
            Quantity.number(zone.nodes()),
            format("%.2f", zone.copiesPerRecord()),
            Quantity.bytes(zone.receivedBytes()),
            Quantity.bytes(zone.sentBytes())
        };
    }

    private void print(ExperimentRollout.Result rollout, Output out) {
        String reason = rollout.reason().isEmpty() ? "" : ": " + rollout.reason();
        String maxMessages = Quantity.number(rollout.maxMessages());
        out.println("");
        new Table()
                .row("rollout", rollout.state() + " after " + time(rollout.nanos()) + reason)
                .row("staged on", count(rollout.stagedNodes(), "node"))
                .row("messages", format("%,.0f per node on average, %s at most", rollout.messages(), maxMessages))
                .row("bytes", Quantity.bytes(rollout.bytes()) + " per node on average")
                .print(out);
    }

    private String headline() {
        return format(
                "%s nodes, %s, seed %d: %s records; simulated in %s, %s",
                Quantity.number(plan.nodes()),
                Quantity.format(plan.duration()),
                plan.seed(),
                Quantity.number(result.records()),
                Quantity.format(realTime),
                speed(plan.duration(), realTime));
    }

    /// Thousands of nodes need a second digit.
    static String speed(Duration virtualTime, Duration realTime) {
        double factor = virtualTime.toNanos() / (double) Math.max(1, realTime.toNanos());
        return format(factor < 0.05 ? "%.2f" : "%.1f", factor) + " times as fast as real time";
    }

    private static String withoutDetector(Duration delay) {
        return "not simulated, and its traffic is omitted; nodes learn of faults after " + Quantity.format(delay);
    }

    private String repaired() {
        double share = result.deliveries() == 0 ? 0 : 100.0 * result.repaired() / result.deliveries();
        return format(
                "%s of %s deliveries, requested by the receiver (%.2f %%)",
                Quantity.number(result.repaired()), Quantity.number(result.deliveries()), share);
    }

    private String outcome() {
        return result.isComplete()
                ? format("all nodes had all records %s after the last broadcast", time(result.settledNanos()))
                : format(
                        "%s of %s records reached all nodes",
                        Quantity.number(result.recordsOnAllNodes()), Quantity.number(result.records()));
    }

    private static String count(int count, String noun) {
        String plural = noun.endsWith("h") ? "es" : "s";
        return count == 0 ? "no " + noun : Quantity.number(count) + " " + noun + (count == 1 ? "" : plural);
    }

    private static String[] row(String label, ExperimentResult.Percentiles percentiles) {
        return new String[] {
            label, time(percentiles.medianNanos()), time(percentiles.p99Nanos()), time(percentiles.maxNanos())
        };
    }

    private static String format(String form, Object... values) {
        return String.format(Locale.ROOT, form, values);
    }

    /// The time in words; `never` if it is negative.
    public static String time(long nanos) {
        return nanos < 0 ? "never" : Quantity.format(Duration.ofNanos(nanos));
    }

    // --- JSON

    public JsonObject json() {
        JsonObject json = new JsonObject()
                .put("nodes", plan.nodes())
                .put("seed", plan.seed())
                .put("duration_ms", plan.duration().toMillis())
                .put("records", result.records())
                .put("records_unacknowledged", result.unacknowledged())
                .put("records_everywhere", result.recordsOnAllNodes())
                .put("complete", result.isComplete())
                .put("time_to_reach_ms", timeToReach(result.timeToReach()))
                .put("wait_all_ms", percentiles(result.timeToConfirm()))
                .put("hops_mean", result.hops().mean())
                .put("hops_max", result.hops().max())
                .put("copies_per_delivery", result.copiesPerDelivery())
                .put("deliveries", result.deliveries())
                .put("repaired", result.repaired())
                .put("requests", result.requests())
                .put("messages_per_node_second", result.messages())
                .put("bytes_per_node_second", result.bytes())
                .put(
                        "traffic",
                        result.traffic().stream()
                                .map(SimulationSummary::traffic)
                                .toList())
                .put("partitions", result.partitions())
                .put("crashes", result.crashes())
                .put("formed_ms", result.formedNanos() / MILLION)
                .put("settled_ms", result.isComplete() ? result.settledNanos() / MILLION : null)
                .put("checks", result.checks())
                .put("events", result.events())
                .put("wall_seconds", realTime.toMillis() / 1000.0)
                .put("wall_times_real_time", plan.duration().toNanos() / (double) Math.max(1, realTime.toNanos()));
        plan.detectAfter()
                .ifPresent(delay -> json.put("detector_simulated", false).put("detect_after_ms", delay.toMillis()));
        if (!result.zones().isEmpty()) {
            json.put("between_zones", betweenZones());
        }
        result.rollout().ifPresent(rollout -> json.put("rollout", rollout(rollout)));
        return json;
    }

    private JsonObject betweenZones() {
        ZoneTraffic.Zone total = ZoneTraffic.Zone.total(result.zones());
        return new JsonObject()
                .put("copies_per_record", total.copiesPerRecord())
                .put("bytes", total.receivedBytes())
                .put(
                        "zones",
                        result.zones().stream().map(SimulationSummary::zone).toList());
    }

    private static JsonObject zone(ZoneTraffic.Zone zone) {
        return new JsonObject()
                .put("name", zone.name())
                .put("nodes", zone.nodes())
                .put("copies_per_record", zone.copiesPerRecord())
                .put("bytes_received", zone.receivedBytes())
                .put("bytes_sent", zone.sentBytes());
    }

    private static JsonObject rollout(ExperimentRollout.Result rollout) {
        return new JsonObject()
                .put("state", rollout.state())
                .put("reason", rollout.reason())
                .put("duration_ms", rollout.nanos() / MILLION)
                .put("staged_nodes", rollout.stagedNodes())
                .put("messages_per_node", rollout.messages())
                .put("messages_max", rollout.maxMessages())
                .put("bytes_per_node", rollout.bytes());
    }

    private static JsonObject timeToReach(ExperimentResult.TimeToReach times) {
        return new JsonObject()
                .put("t50", percentiles(times.half()))
                .put("t99", percentiles(times.percent99()))
                .put("t100", percentiles(times.all()));
    }

    private static JsonObject percentiles(ExperimentResult.Percentiles percentiles) {
        return new JsonObject()
                .put("median", millis(percentiles.medianNanos()))
                .put("p99", millis(percentiles.p99Nanos()))
                .put("max", millis(percentiles.maxNanos()));
    }

    private static Double millis(long nanos) {
        return nanos < 0 ? null : nanos / MILLION;
    }

    private static JsonObject traffic(ExperimentResult.Traffic traffic) {
        return new JsonObject()
                .put("kind", traffic.kind().name().toLowerCase(Locale.ROOT))
                .put("messages_per_node_second", traffic.messages())
                .put("bytes_per_node_second", traffic.bytes());
    }
}
