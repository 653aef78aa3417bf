package dev.rumor.metrics;

import dev.rumor.host.ConsumerCounts;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Meters for the consumers of a node.
@NullMarked
final class ConsumerMetrics {

    private static final String UNHEALTHY =
            "Consumers of this node that are stuck, failing, or stopped while records wait for them.";

    private static final String UNHANDLED =
            "Records that a consumer of this node has not handled. A gap counts as one.";

    private ConsumerMetrics() {}

    static void register(MeterFactory meters, Supplier<ConsumerCounts> source) {
        meters.gauge(
                "consumers",
                "",
                "Consumers of this node, including stopped ones.",
                () -> source.get().all());
        meters.gauge("consumers.unhealthy", "", UNHEALTHY, () -> source.get().stuck(), "state", "stuck");
        meters.gauge("consumers.unhealthy", "", UNHEALTHY, () -> source.get().failing(), "state", "failing");
        meters.gauge("consumers.unhealthy", "", UNHEALTHY, () -> source.get().stopped(), "state", "stopped");
        meters.gauge(
                "consumers.lag",
                "records",
                "Records that the consumers of this node have not acknowledged.",
                () -> source.get().lag());
        meters.counter(
                "consumers.unhandled", "records", UNHANDLED, () -> source.get().failed(), "outcome", "failed");
        meters.counter(
                "consumers.unhandled", "records", UNHANDLED, () -> source.get().lost(), "outcome", "lost");
        meters.counter(
                "consumers.unhandled", "records", UNHANDLED, () -> source.get().skipped(), "outcome", "skipped");
    }
}
