package dev.rumor.monitor;

import dev.rumor.dns.DnsCounters;
import dev.rumor.dns.DnsServer;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.QueueLevel.Unit;
import dev.rumor.http.HttpDropReason;
import dev.rumor.http.HttpServer;
import dev.rumor.http.api.Metrics;
import dev.rumor.metrics.FrontEndMeters;
import dev.rumor.metrics.NodeMetrics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;

/// The metrics of the node, the HTTP server and the JVM.
public final class DaemonMetrics implements Metrics, AutoCloseable {

    private final NodeMetrics metrics = new NodeMetrics();
    private final FrontEndMeters meters = new FrontEndMeters(metrics);
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ProcessMetrics processMetrics = new ProcessMetrics(registry);

    /// @param httpDrops a counter for each [HttpDropReason]
    public DaemonMetrics(HttpServer server, AtomicLongArray httpDrops) {
        metrics.bindTo(registry);
        meters.addQueue(
                "http", Unit.ENTRIES, server::connections, server.limits().connections());
        meters.addQueue(
                "http_streams", Unit.ENTRIES, server::streams, server.limits().streams());
        for (HttpDropReason reason : HttpDropReason.values()) {
            meters.addDropCounter(
                    "http_" + reason.name().toLowerCase(Locale.ROOT), () -> httpDrops.get(reason.ordinal()));
        }
    }

    public NodeObserver observer() {
        return metrics;
    }

    public void addDns(DnsCounters dns) {
        DnsCounters.CODES.forEach(
                (name, code) -> FunctionCounter.builder("rumor.dns.responses", dns, each -> each.responses(code))
                        .description("DNS responses by response code.")
                        .tag("code", name)
                        .register(registry));
        FunctionCounter.builder("rumor.dns.truncated", dns, DnsCounters::truncated)
                .description("DNS responses over UDP that had no room for all records.")
                .register(registry);
        meters.addQueue("dns", Unit.ENTRIES, dns::connections, DnsServer.MAX_CONNECTIONS);
        meters.addDropCounter("dns_malformed", dns::ignored);
        meters.addDropCounter("dns_overload", dns::overloads);
    }

    @Override
    public Duration loopSilence() {
        return meters.loopSilence();
    }

    @Override
    public String scrape() {
        processMetrics.addGauges();
        return registry.scrape();
    }

    @Override
    public List<Sample> samples() {
        processMetrics.addGauges();
        return registry.getMeters().stream()
                .filter(meter -> meter.getId().getType() == Meter.Type.GAUGE
                        || meter.getId().getType() == Meter.Type.COUNTER)
                .map(meter -> new Sample(
                        meter.getId().getName(),
                        meter.getId().getTags().stream().collect(Collectors.toMap(Tag::getKey, Tag::getValue)),
                        meter.measure().iterator().next().getValue()))
                .filter(sample -> Double.isFinite(sample.value()))
                .toList();
    }

    @Override
    public void close() {
        processMetrics.close();
        registry.close();
    }
}
