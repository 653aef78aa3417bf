package dev.rumor.client.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Threads that do not keep a program running. Java 17 has no builder for them.
@NullMarked
public final class DaemonThreads {

    /// Runs the tasks of the client, and the functions that applications add to futures. The pool has no limit, because
    /// a function may block. These are not virtual threads: Java 17 does not have them, and before Java 24 a few
    /// virtual threads that block inside `synchronized` can delay all others.
    public static final Executor POOL = Executors.newCachedThreadPool(named("rumor-callback"));

    private DaemonThreads() {}

    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    public static Thread start(String name, Runnable task) {
        Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }

    /// Waits at most this long for a task that can hang, and ignores its failure and interrupts.
    public static void tryFor(Duration limit, String name, Runnable task) {
        CompletableFuture.runAsync(task, each -> start(name, each))
                .handle((done, failure) -> true)
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
