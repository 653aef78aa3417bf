package dev.rumor.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Threads for work that is too slow for the HTTP event loop. Each kind of work has one thread, so that it cannot
/// delay the other kinds, and needs the memory of only one task. An idle thread ends.
@NullMarked
public enum Worker {
    SCRAPES,
    REQUESTS,
    RESPONSES,
    FILTERS,
    STREAMS;

    /// The event loop encodes or parses data up to this size itself, which takes less than a millisecond.
    public static final int MAX_LOOP_BYTES = 32 << 10;

    private static final int IDLE_SECONDS = 60;

    private final Executor executor = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("rumor-http-worker").daemon().factory());

    /// The task does not start if the client has disconnected.
    public ApiResponse respond(Supplier<ApiResponse> task) {
        return ApiResponse.after(run(task), response -> response);
    }

    public <T> CompletableFuture<T> run(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, executor);
    }
}
