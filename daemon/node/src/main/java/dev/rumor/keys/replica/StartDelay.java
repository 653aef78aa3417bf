package dev.rumor.keys.replica;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// Delays the first answers of a node while its saved state may be outdated. It belongs to the event loop.
@NullMarked
final class StartDelay {

    /// A node that reaches no other member must still answer.
    private static final long MAX_NANOS = Duration.ofSeconds(3).toNanos();

    private static final long POLL_MILLIS = 20;

    private final BooleanSupplier mayBeStale;
    private final ScheduledExecutorService loop;
    private final Runnable ended;
    private boolean hasBegun;
    private boolean isOver;

    StartDelay(BooleanSupplier mayBeStale, ScheduledExecutorService loop, Runnable ended) {
        this.mayBeStale = mayBeStale;
        this.loop = loop;
        this.ended = ended;
    }

    /// Returns whether the delay is over. The first call begins it.
    boolean pass() {
        if (!hasBegun) {
            hasBegun = true;
            check(System.nanoTime());
        }
        return isOver;
    }

    private void check(long began) {
        isOver = System.nanoTime() - began >= MAX_NANOS || !mayBeStale.getAsBoolean();
        if (!isOver) {
            loop.schedule(() -> poll(began), POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void poll(long began) {
        check(began);
        if (isOver) {
            ended.run();
        }
    }
}
