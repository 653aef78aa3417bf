package dev.rumor.metrics;

import dev.rumor.host.ConsumerCounts;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Gauges for the consumers of a node.
@NullMarked
final class ConsumerMetrics {

    private static final String UNHEALTHY =
            "Consumers of this node that are stuck, failing, or stopped while records wait for them.";

    private volatile Supplier<ConsumerCounts> source = () -> ConsumerCounts.NONE;

    ConsumerMetrics(MeterFactory meters) {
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
    }

    void setSource(Supplier<ConsumerCounts> counts) {
        source = counts;
    }
}
