package dev.rumor.consul.agent;

import dev.rumor.client.security.Rights;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.Unsupported;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.consul.syntax.ObjectShape;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.Worker;
import dev.rumor.http.api.Metrics;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Serves the metrics of Rumor at `/agent/metrics`, in the two formats of Consul.
public final class AgentMetrics {

    private static final DateTimeFormatter GO_TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss '+0000 UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final JsonShape<Metrics.Sample> GAUGE = new ObjectShape<Metrics.Sample>()
            .text("Name", Metrics.Sample::name)
            .output("Value", JsonShape.NUMBER, Metrics.Sample::value)
            .output("Labels", JsonShape.TEXT_MAP, Metrics.Sample::labels);

    /// The counters of Consul cover ten seconds. Those of Rumor are totals, so they appear as gauges.
    private static final JsonShape<Metrics> SUMMARY = new ObjectShape<Metrics>()
            .text("Timestamp", _ -> GO_TIME.format(Instant.now()))
            .output("Gauges", new JsonShape.ListOf<>(GAUGE), Metrics::samples)
            .constant("Points", "[]")
            .constant("Counters", "[]")
            .constant("Samples", "[]");

    private AgentMetrics() {}

    public static ApiResponse answer(ConsulRequest request, AgentHost host) {
        request.require(Rights.Action.METRICS, "");
        Metrics metrics =
                host.metrics().orElseThrow(() -> Unsupported.error("a daemon collects metrics only with --http"));
        boolean isPrometheus = request.parameter("format").equals("prometheus")
                || request.http().prefers("application/openmetrics-text", ApiResponse.JSON);
        return Worker.SCRAPES.respond(() ->
                isPrometheus ? ApiResponse.ok(Metrics.CONTENT_TYPE, metrics.scrape()) : SUMMARY.response(metrics));
    }
}
