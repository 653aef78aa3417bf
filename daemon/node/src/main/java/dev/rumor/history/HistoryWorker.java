package dev.rumor.history;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.net.Loops;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Runs the tasks of a [HistoryStore] in their order. Its methods belong to the event loop.
final class HistoryWorker {

    private static final int MAX_QUERIES = 1_024;
    private static final int STOP_SECONDS = 3;

    interface Update {
        void run() throws IOException;
    }

    private record Query<T>(Supplier<HistoryStore.Task<T>> start, CompletableFuture<T> answer) {}

    private final HistoryStore store;
    private final ScheduledExecutorService loop;
    private final Runnable progressed;

    /// A merge computes for a long time, and would occupy a carrier of the virtual threads.
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            5,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("rumor-history").daemon().factory());

    /// Only the first one has started, so an update waits for at most one query.
    private final ArrayDeque<Query<?>> queries = new ArrayDeque<>();

    private long backlog;

    /// @param progressed runs on the event loop when the backlog has fallen
    HistoryWorker(HistoryStore store, ScheduledExecutorService loop, Runnable progressed) {
        this.store = store;
        this.loop = loop;
        this.progressed = progressed;
    }

    /// The memory of the unfinished updates.
    long backlog() {
        return backlog;
    }

    /// Each step runs even if the previous one has failed.
    void update(long memory, Update... steps) {
        if (thread.isShutdown()) {
            return;
        }
        backlog += memory;
        thread.execute(() -> {
            try {
                Stream.of(steps).forEach(this::runNow);
            } finally {
                Loops.post(loop, () -> {
                    backlog -= memory;
                    progressed.run();
                });
            }
        });
    }

    /// Runs on the calling thread. A failure becomes a gap in the history, and does not stop the node.
    void runNow(Update step) {
        try {
            store.run(() -> {
                step.run();
                return true;
            });
        } catch (IOException | RuntimeException failed) {
            if (!(failed instanceof CancellationException)) {
                store.lost(failed.getClass() == IOException.class ? "" + failed.getMessage() : failed.toString());
            }
        }
    }

    /// @param start runs on the event loop when the previous queries have ended
    <T> void query(Supplier<HistoryStore.Task<T>> start, CompletableFuture<T> answer) {
        if (thread.isShutdown()) {
            answer.completeExceptionally(stopped());
        } else if (queries.size() >= MAX_QUERIES) {
            answer.completeExceptionally(new NodeException(
                    ErrorCode.OVERLOADED, "the limit of " + MAX_QUERIES + " requests for the history is reached"));
        } else {
            queries.add(new Query<>(start, answer));
            if (queries.size() == 1) {
                start(queries.element());
            }
        }
    }

    private <T> void start(Query<T> query) {
        HistoryStore.Task<T> task = query.start().get();
        CompletableFuture<T> answer = query.answer();
        thread.execute(() -> {
            try {
                if (!answer.isDone()) {
                    answer.complete(store.run(task));
                }
            } catch (IOException failed) {
                answer.completeExceptionally(
                        new NodeException(ErrorCode.NOT_READY, "cannot use the files of the history: " + failed));
            } catch (RuntimeException | Error failed) {
                answer.completeExceptionally(failed);
            } finally {
                Loops.post(loop, this::startNext);
            }
        });
    }

    private void startNext() {
        queries.poll();
        if (!queries.isEmpty()) {
            start(queries.element());
        }
    }

    private static NodeException stopped() {
        return new NodeException(ErrorCode.STOPPED, "the node has stopped");
    }

    void close() {
        thread.shutdown();
        queries.forEach(each -> each.answer().completeExceptionally(stopped()));
        queries.clear();
        store.stopMerging();
    }

    /// Blocks, so do not call it on the event loop.
    void awaitEnd() {
        try {
            if (!thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
