package dev.rumor.net;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.NullMarked;

/// Passes tasks to the event loop of a connection.
@NullMarked
public final class Loops {

    private Loops() {}

    /// Discards the task if the loop has stopped, because all its connections are closed then.
    public static void post(Executor loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException stopped) {
            return;
        }
    }
}
