package dev.rumor.requests;

import dev.rumor.broadcasts.consumers.ConsumerRegistry;
import dev.rumor.broadcasts.consumers.ConsumerRegistry.Departure;
import dev.rumor.broadcasts.consumers.LoopPolling;
import dev.rumor.broadcasts.consumers.ProcessState;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Tells the members which consumers and jobs of this node still count after its stop. It first ends the leases,
/// because the members can leave a program out afterwards.
@NullMarked
record ProgramsAtStop(NodeRequests parts) {

    /// A sidecar gets its signal together with its daemon.
    private static final Duration CLOSE_TIME = Duration.ofSeconds(3);

    private static final Duration WRITE_TIME = Duration.ofSeconds(1);
    private static final Duration MAX_TIME = Duration.ofSeconds(8);

    /// The future completes within eight seconds, and never fails.
    ///
    /// @param leaves whether the node leaves the cluster afterwards
    CompletableFuture<?> prepareStop(boolean leaves) {
        CompletableFuture<Object> done = new CompletableFuture<>();
        long deadline = System.nanoTime() + CLOSE_TIME.toNanos();
        BooleanSupplier awaitsClose = () -> deadline - System.nanoTime() > 0
                && (parts.consumers().local().leases().hasCacheWithLease()
                        || leaves
                                && parts.node().view().hasPeers()
                                && registries().anyMatch(ConsumerRegistry::hasRunning));
        // A program that was killed just before would otherwise count until long after the next start.
        BooleanSupplier mayStop = () -> !awaitsClose.getAsBoolean()
                && registries()
                        .noneMatch(each -> each.hasProcess(process -> process.isEnding() && process.holdsLease()));
        Runnable announce = () -> {
            parts.consumers().local().endClosed();
            parts.jobs().local().endClosed();
            announce(leaves ? Departure.RESTART : Departure.NONE).thenAccept(done::complete);
        };
        if (!parts.node().tryPost(() -> endLeases(mayStop).thenRun(announce))) {
            done.complete(false);
        }
        return done.completeOnTimeout(false, MAX_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// No program counts after this departure, so it waits for the last lease. Call this on the event loop. The future
    /// completes on any thread.
    CompletableFuture<?> prepareLeave() {
        return endLeases(() -> registries().noneMatch(each -> each.hasProcess(ProcessState::holdsLease)))
                .thenCompose(_ -> announce(Departure.FINAL));
    }

    /// The node could not leave.
    void resume() {
        setStopping(false);
        announce(Departure.NONE);
    }

    private CompletableFuture<Void> endLeases(BooleanSupplier isDone) {
        setStopping(true);
        return LoopPolling.until(parts.node(), isDone);
    }

    private void setStopping(boolean stops) {
        parts.leases().renewals().setStopping(stops);
        parts.consumers().local().leases().setStopping(stops);
    }

    /// The future completes within a second, on any thread, and never fails.
    private CompletableFuture<?> announce(Departure departure) {
        return CompletableFuture.allOf(
                        registries().map(each -> each.announce(departure)).toArray(CompletableFuture<?>[]::new))
                .handle((_, failure) -> failure == null)
                .completeOnTimeout(false, WRITE_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Stream<ConsumerRegistry<?>> registries() {
        return Stream.of(parts.consumers().registry(), parts.jobs().registry());
    }
}
