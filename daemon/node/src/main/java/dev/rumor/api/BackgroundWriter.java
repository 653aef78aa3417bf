package dev.rumor.api;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Decides when one file is written. One write runs at a time, and all requests that arrive during it share the next
/// one. Each write must therefore save the newest state. Its result is a problem, or an empty string.
///
/// Any thread can call the methods, and so can a write. Only [#await] blocks.
public final class BackgroundWriter {

    public interface BlockingWrite {
        void run() throws IOException;
    }

    static final String CLOSED = "the node has stopped";

    private final Supplier<CompletableFuture<String>> write;
    private final ScheduledExecutorService timers;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /// The result of the write that has begun last.
    private CompletableFuture<String> last = CompletableFuture.completedFuture("");

    /// The result of the write that must follow; null if none is needed.
    private @Nullable CompletableFuture<String> next;

    private @Nullable Future<?> timer;
    private boolean isWriting;
    private boolean isPaused;
    private boolean isClosed;
    private boolean hasFailed;

    /// @param write begins a write without blocking, on the thread of a request, a timer or the preceding result
    public BackgroundWriter(Supplier<CompletableFuture<String>> write, ScheduledExecutorService timers) {
        this.write = write;
        this.timers = timers;
    }

    /// @param onFault gets only the first of consecutive failures
    public BackgroundWriter(ScheduledExecutorService thread, BlockingWrite write, Consumer<IOException> onFault) {
        this.write = () -> CompletableFuture.supplyAsync(() -> run(write, onFault), thread);
        this.timers = thread;
    }

    /// The thread ends when it has no work. A virtual thread would block its carrier if the disk hangs.
    public static ScheduledExecutorService newThread(String name) {
        var thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name(name).factory());
        thread.setKeepAliveTime(1, TimeUnit.SECONDS);
        thread.allowCoreThreadTimeOut(true);
        return thread;
    }

    /// Returns the result of a write that begins during or after this call.
    public synchronized CompletableFuture<String> save() {
        if (isClosed) {
            return CompletableFuture.completedFuture(CLOSED);
        }
        CompletableFuture<String> result = next == null ? new CompletableFuture<>() : next;
        next = result;
        if (!isPaused) {
            cancelTimer();
            beginNext();
        }
        return result;
    }

    /// Saves after the delay, unless another request comes first. An existing timer keeps its time.
    public synchronized void saveAfter(Duration delay) {
        if (timer == null && !isClosed) {
            timer = timers.schedule(this::timerExpired, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /// Saves after the pause. No write begins earlier, unless the writer is closed.
    public synchronized void saveAfterPause(Duration pause) {
        cancelTimer();
        isPaused = !isClosed;
        saveAfter(pause);
    }

    /// Repeats a write that has failed. Returns the result of the write that serves all requests so far.
    public synchronized CompletableFuture<String> flush() {
        return isClosed || hasFailed && !isWriting ? save() : next == null ? last : next;
    }

    public synchronized boolean hasFailed() {
        return hasFailed;
    }

    public synchronized boolean isClosed() {
        return isClosed;
    }

    /// Refuses further requests, and ends a timer or a pause. A write that is already requested still runs.
    ///
    /// @param savesAgain requests a last write, for which [#isClosed] is true
    public synchronized void close(boolean savesAgain) {
        if (savesAgain && !isClosed && next == null) {
            next = new CompletableFuture<>();
        }
        isClosed = true;
        cancelTimer();
        beginNext();
    }

    /// Completes after [#close] and the last write.
    public CompletableFuture<Void> ended() {
        return ended;
    }

    /// Waits for a result, but not for a disk that hangs.
    public static void await(CompletableFuture<?> result, Duration limit) {
        result.thenApply(_ -> true)
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private synchronized void timerExpired() {
        timer = null;
        isPaused = false;
        save();
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
        timer = null;
        isPaused = false;
    }

    private void beginNext() {
        if (isWriting || isPaused) {
            return;
        }
        CompletableFuture<String> result = next;
        if (result != null && !timers.isShutdown()) {
            last = result;
            next = null;
            isWriting = true;
            CompletableFuture.completedFuture(write)
                    .thenCompose(Supplier::get)
                    .whenComplete((problem, bug) -> written(result, problem, bug));
        } else if (isClosed) {
            ended.complete(null);
        }
    }

    private String run(BlockingWrite blocking, Consumer<IOException> onFault) {
        try {
            blocking.run();
            return "";
        } catch (IOException failed) {
            if (!hasFailed()) {
                onFault.accept(failed);
            }
            return failed.toString();
        }
    }

    private synchronized void written(CompletableFuture<String> result, String problem, @Nullable Throwable bug) {
        if (bug != null) {
            LoggerFactory.getLogger("rumor").error("internal error while saving a file", bug);
        }
        isWriting = false;
        hasFailed = bug != null || !problem.isEmpty();
        beginNext();
        result.complete(bug == null ? problem : "internal error: " + bug);
    }
}
