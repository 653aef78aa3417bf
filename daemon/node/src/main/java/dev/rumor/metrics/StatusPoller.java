package dev.rumor.metrics;

import dev.rumor.host.PeriodicChecks;
import dev.rumor.host.RunningNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;

/// Queries the state of a node every five seconds and updates the [StatusMetrics]. Sends the next query only after
/// the node has answered the last one.
final class StatusPoller {

    private final RunningNode node;
    private final StatusMetrics status;
    private final LongSupplier clock;
    private volatile long respondedAt;
    private CompletableFuture<Void> query = CompletableFuture.completedFuture(null);

    /// @param clock monotonic nanoseconds
    StatusPoller(RunningNode node, StatusMetrics status, LongSupplier clock) {
        this.node = node;
        this.status = status;
        this.clock = clock;
        this.respondedAt = clock.getAsLong();
    }

    /// Polls until the node ends. The event loop has to wake up for each query anyway, so it also has the timer.
    void start() {
        node.loop().execute(this::poll);
        Future<?> timer = PeriodicChecks.start(node.loop(), this::poll);
        node.ended().whenComplete((result, failure) -> timer.cancel(false));
    }

    private void poll() {
        if (query.isDone()) {
            query = node.state().get().thenAcceptBoth(node.queues().get(), (state, queues) -> {
                status.update(state, queues);
                respondedAt = clock.getAsLong();
            });
        }
    }

    /// The time since the last response of the event loop. Up to five seconds are normal.
    Duration silence() {
        return Duration.ofNanos(clock.getAsLong() - respondedAt);
    }
}
