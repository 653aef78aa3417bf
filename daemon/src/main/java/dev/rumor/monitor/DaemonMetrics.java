package dev.rumor.monitor;

import dev.rumor.host.NodeObserver;
import dev.rumor.host.QueueLevel.Unit;
import dev.rumor.http.HttpDropReason;
import dev.rumor.http.HttpServer;
import dev.rumor.http.api.Metrics;
import dev.rumor.metrics.NodeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;

/// The metrics of the node, the HTTP server and the JVM.
public final class DaemonMetrics implements Metrics, AutoCloseable {

    private final NodeMetrics metrics = new NodeMetrics();
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ProcessMetrics processMetrics = new ProcessMetrics(registry);

    /// @param httpDrops a counter for each [HttpDropReason]
    public DaemonMetrics(HttpServer server, AtomicLongArray httpDrops) {
        metrics.bindTo(registry);
        metrics.addQueue(
                "http", Unit.ENTRIES, server::connections, server.limits().connections());
        metrics.addQueue(
                "http_streams", Unit.ENTRIES, server::streams, server.limits().streams());
        for (HttpDropReason reason : HttpDropReason.values()) {
            metrics.addDropCounter(
                    "http_" + reason.name().toLowerCase(Locale.ROOT), () -> httpDrops.get(reason.ordinal()));
        }
    }

    public NodeObserver observer() {
        return metrics;
    }

    @Override
    public Duration loopSilence() {
        return metrics.loopSilence();
    }

    @Override
    public long broadcastCount() {
        return (long) registry.get("rumor.records.broadcast").functionCounter().count();
    }

    @Override
    public String scrape() {
        processMetrics.addGauges();
        return registry.scrape();
    }

    @Override
    public void close() {
        processMetrics.close();
        registry.close();
    }
}
