package dev.rumor.services.registry;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs tasks later, on the serial executor of the services.
public interface Timers {

    /// Returns an action that cancels the task. After that action, the task does not run, even if it was due.
    Runnable schedule(Duration delay, Runnable task);

    static Timers on(Executor executor) {
        return (delay, task) -> {
            AtomicBoolean isCancelled = new AtomicBoolean();
            CompletableFuture<Boolean> due = new CompletableFuture<>();
            due.completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS)
                    .thenRun(() -> executor.execute(() -> {
                        if (!isCancelled.get()) {
                            task.run();
                        }
                    }));
            return () -> {
                isCancelled.set(true);
                due.complete(false);
            };
        };
    }
}
