package dev.rumor.host;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Runs all periodic checks of this process at the same moments. In an idle process, waking a thread costs more
/// than the checks themselves.
public final class PeriodicChecks {

    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private PeriodicChecks() {}

    /// Runs the check once in each interval. After a pause of the process, it does not repeat missed checks.
    public static Future<?> start(ScheduledExecutorService loop, Runnable check) {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        schedule(loop, check, cancelled);
        return cancelled;
    }

    private static void schedule(ScheduledExecutorService loop, Runnable check, Future<?> cancelled) {
        Runnable task = () -> {
            if (!cancelled.isDone()) {
                schedule(loop, check, cancelled);
                check.run();
            }
        };
        loop.schedule(task, lastNanoTime() + INTERVAL.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /// The last moment for checks, in the time of [System#nanoTime].
    public static long lastNanoTime() {
        return Math.floorDiv(System.nanoTime(), INTERVAL.toNanos()) * INTERVAL.toNanos();
    }
}
