package dev.rumor.client.cli.common;

import dev.rumor.client.shared.GuardedProcess;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Gives the running commands time to finish when this process gets SIGTERM or SIGINT.
@NullMarked
public final class GracefulStop {

    /// With the five seconds before SIGKILL and the [#REPORT_TIME], a stop fits into the minute that the shipped units
    /// and manifests allow.
    public static final Duration TIME = Duration.ofSeconds(45);

    /// For storing what became of the stopped commands.
    private static final Duration REPORT_TIME = Duration.ofSeconds(3);

    private static final Duration SILENT_TIME = Duration.ofMillis(500);

    private static final CountDownLatch BEGUN = new CountDownLatch(1);
    private static volatile boolean isOver;

    /// Several hooks can wait for it.
    private static final CompletableFuture<Boolean> SECOND_SIGNAL = new CompletableFuture<>();

    private GracefulStop() {}

    /// Calls [#await] at the end of the process.
    public static void atExit(Runnable finish, Consumer<String> log) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> await(finish, log), "rumor-stop"));
    }

    /// Call this in a shutdown hook. After the [#TIME] or a second signal, the commands are stopped.
    ///
    /// @param finish begins no further work, and returns when the current work has ended
    public static void await(Runnable finish, Consumer<String> log) {
        BEGUN.countDown();

        List.of("TERM", "INT").forEach(name -> Signals.handle(name, () -> SECOND_SIGNAL.complete(true)));
        CompletableFuture<Void> finished =
                CompletableFuture.runAsync(finish, task -> new Thread(task, "rumor-finish").start());
        CompletableFuture<?> either = CompletableFuture.anyOf(finished, SECOND_SIGNAL);
        if (!endsWithin(either, SILENT_TIME)) {
            log.accept("waiting up to " + Quantity.format(TIME)
                    + " for the running command and its result; a second signal stops it");
            endsWithin(either, TIME.minus(SILENT_TIME));
        }
        if (!finished.isDone()) {
            isOver = true;
            log.accept("stopping without further waiting");
            endsWithin(finished, GuardedProcess.STOP_TIME.plus(REPORT_TIME));
        }
    }

    private static boolean endsWithin(CompletableFuture<?> future, Duration time) {
        return future.handle((result, failure) -> true)
                .completeOnTimeout(false, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    public static boolean hasBegun() {
        return BEGUN.getCount() == 0;
    }

    /// Whether the process begins to stop within this time.
    public static boolean beginsWithin(Duration time) throws InterruptedException {
        return BEGUN.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Whether the commands must stop now.
    public static boolean isOver() {
        return isOver;
    }
}
