package dev.rumor.keys.schema;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.text.Quantity;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Runs validations outside the event loop. The tasks of one client run in their order, and on one thread at a time,
/// so that a slow client leaves a thread for the others. Call the methods on the event loop.
public final class ValidationQueue {
    /// More than the client protocol and an embedded node let wait, so that they pause instead of failing.
    private static final long MAX_BYTES = 32 << 20;

    private static final int THREADS = 2;

    /// The parsers, the validator and RE2/J recurse up to their limits.
    private static final long STACK_BYTES = 16 << 20;

    private final Map<Object, CompletableFuture<?>> lastTasks = new HashMap<>();
    private final Executor loop;
    private final ThreadPoolExecutor threads;
    private long waitingBytes;

    /// Idle threads end, so the queue need not be closed.
    public ValidationQueue(Executor loop) {
        ValidationLibraries.warnIfTooOld();
        this.loop = loop;
        Thread.Builder builder = Thread.ofPlatform()
                .name("rumor-validation")
                .daemon()
                .stackSize(STACK_BYTES)
                .inheritInheritableThreadLocals(false);
        threads = new ThreadPoolExecutor(
                THREADS, THREADS, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), builder.factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /// Remains true until the event loop has run everything that the tasks of this client have posted to it.
    public boolean hasTasksOf(Object client) {
        return !lastTasks.isEmpty() && lastTasks.containsKey(client);
    }

    /// @param bytes the memory that the waiting task keeps; a task without any is never refused
    /// @throws NodeException if too many bytes are waiting
    public void add(Object client, long bytes, Runnable task) {
        if (bytes > 0 && waitingBytes >= MAX_BYTES) {
            throw new NodeException(
                    ErrorCode.OVERLOADED,
                    "this node is overloaded: the limit is " + Quantity.bytes(MAX_BYTES)
                            + " of values that wait for their validation");
        }
        waitingBytes += bytes;
        CompletableFuture<?> added = lastTasks
                .getOrDefault(client, CompletableFuture.completedFuture(true))
                .whenCompleteAsync((result, failure) -> task.run(), threads);
        lastTasks.put(client, added);
        added.whenCompleteAsync(
                (result, failure) -> {
                    waitingBytes -= bytes;
                    lastTasks.remove(client, added);
                },
                loop);
    }
}
