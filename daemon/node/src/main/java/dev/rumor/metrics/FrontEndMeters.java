package dev.rumor.metrics;

import dev.rumor.host.QueueLevel.Unit;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Lets the front ends of the daemon use the metrics of its node.
@NullMarked
public record FrontEndMeters(NodeMetrics node) {

    /// Adds a counter to the metric `rumor_drops_total`.
    ///
    /// @param reason value of the label `reason`
    public void addDropCounter(String reason, LongSupplier count) {
        node.drops.addCounter(reason, count);
    }

    /// Adds a queue to the metrics `rumor_queue_…`.
    ///
    /// @param name value of the label `queue`
    public void addQueue(String name, Unit unit, LongSupplier size, long limit) {
        node.status.addQueue(name, unit, size::getAsLong, () -> limit);
    }

    /// See [NodeMetrics#loopSilence].
    public Duration loopSilence() {
        return node.loopSilence();
    }
}
