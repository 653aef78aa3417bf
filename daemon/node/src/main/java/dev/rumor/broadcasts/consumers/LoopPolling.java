package dev.rumor.broadcasts.consumers;

import dev.rumor.host.NodeLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Waits for the conditions that have many causes, such as the end of a lease.
public final class LoopPolling {

    private static final long MAX_PAUSE_MILLIS = 20;

    private LoopPolling() {}

    /// Call this on the event loop, where the condition runs and the future completes.
    public static CompletableFuture<Void> until(NodeLoop node, BooleanSupplier condition) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        check(node, condition, done, 1);
        return done;
    }

    private static void check(NodeLoop node, BooleanSupplier condition, CompletableFuture<Void> done, long pause) {
        if (condition.getAsBoolean()) {
            done.complete(null);
        } else {
            node.loop()
                    .schedule(
                            () -> check(node, condition, done, Math.min(2 * pause, MAX_PAUSE_MILLIS)),
                            pause,
                            TimeUnit.MILLISECONDS);
        }
    }
}
