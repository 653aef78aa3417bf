package dev.rumor.client.cli.deploy;

import dev.rumor.client.RumorException;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Runs requests on another thread, so that a daemon that hangs cannot keep a command beyond its deadline.
@NullMarked
final class BackgroundCall<T> implements AutoCloseable {

    private final FutureTask<T> task;

    BackgroundCall(Supplier<T> requests) {
        task = new FutureTask<>(requests::get);
        DaemonThreads.start("rumor-rollout", task);
    }

    /// Returns nothing if the call is still running after this time.
    Optional<T> await(Duration time) {
        try {
            return Optional.of(task.get(time.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException running) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting for the rollout");
        }
    }

    @Override
    public void close() {
        task.cancel(true);
    }
}
