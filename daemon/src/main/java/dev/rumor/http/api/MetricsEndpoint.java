package dev.rumor.http.api;

import dev.rumor.client.security.Rights;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.QueueLevel.Unit;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpDropReason;
import dev.rumor.http.HttpServer;
import dev.rumor.metrics.NodeMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;

/// Reports the metrics of the node, the HTTP server and the JVM to Prometheus.
final class MetricsEndpoint implements AutoCloseable {

    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final NodeMetrics metrics = new NodeMetrics();
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ProcessMetrics processMetrics = new ProcessMetrics(registry);

    /// @param httpDrops a counter for each [HttpDropReason]
    MetricsEndpoint(HttpServer server, AtomicLongArray httpDrops) {
        metrics.bindTo(registry);
        metrics.addQueue("http", Unit.ENTRIES, server::connections, HttpServer.MAX_CONNECTIONS);
        metrics.addQueue("http_streams", Unit.ENTRIES, server::streams, HttpServer.MAX_STREAMS);
        for (HttpDropReason reason : HttpDropReason.values()) {
            metrics.addDropCounter(
                    "http_" + reason.name().toLowerCase(Locale.ROOT), () -> httpDrops.get(reason.ordinal()));
        }
    }

    NodeObserver observer() {
        return metrics;
    }

    MeterRegistry registry() {
        return registry;
    }

    Duration loopSilence() {
        return metrics.loopSilence();
    }

    ApiResponse scrapeIfAllowed(ApiRequest request) {
        request.require(Rights.Action.METRICS, "");
        return scrape(request);
    }

    ApiResponse scrape(ApiRequest request) {
        return ApiResponse.ok(CONTENT_TYPE, registry.scrape());
    }

    @Override
    public void close() {
        processMetrics.close();
        registry.close();
    }
}
