package dev.rumor.requests;

import dev.rumor.broadcasts.consumers.ConsumerRegistry;
import dev.rumor.broadcasts.consumers.ConsumerRegistry.Departure;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Tells the members which consumers and jobs of this node still count after its stop.
@NullMarked
record ProgramsAtStop(NodeRequests parts) {

    /// A sidecar gets its signal together with its daemon.
    private static final Duration CLOSE_TIME = Duration.ofSeconds(3);

    private static final Duration WRITE_TIME = Duration.ofSeconds(1);
    private static final long POLL_MILLIS = 20;

    /// The future completes within four seconds, and never fails.
    ///
    /// @param leaves whether the node leaves the cluster afterwards
    CompletableFuture<?> prepareStop(boolean leaves) {
        CompletableFuture<Object> done = new CompletableFuture<>();
        long deadline = System.nanoTime() + CLOSE_TIME.toNanos();
        if (!parts.node().tryPost(() -> awaitPrograms(leaves, deadline, done))) {
            done.complete(false);
        }
        return done.completeOnTimeout(false, CLOSE_TIME.plus(WRITE_TIME).toMillis(), TimeUnit.MILLISECONDS);
    }

    private void awaitPrograms(boolean leaves, long deadline, CompletableFuture<Object> done) {
        if (leaves
                && parts.node().view().hasPeers()
                && deadline - System.nanoTime() > 0
                && registries().anyMatch(ConsumerRegistry::hasRunning)) {
            parts.node()
                    .loop()
                    .schedule(() -> awaitPrograms(leaves, deadline, done), POLL_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        parts.consumers().local().endClosed();
        parts.jobs().local().endClosed();
        announce(leaves ? Departure.RESTART : Departure.NONE).thenAccept(done::complete);
    }

    /// Call this on the event loop. The future completes within a second, on any thread, and never fails.
    CompletableFuture<?> announce(Departure departure) {
        return CompletableFuture.allOf(
                        registries().map(each -> each.announce(departure)).toArray(CompletableFuture<?>[]::new))
                .handle((_, failure) -> failure == null)
                .completeOnTimeout(false, WRITE_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Stream<ConsumerRegistry<?>> registries() {
        return Stream.of(parts.consumers().registry(), parts.jobs().registry());
    }
}
