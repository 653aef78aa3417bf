package dev.rumor.client;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/// Completes futures whose functions may block. To wake a thread for each future would cost more than its request, so
/// a thread takes tasks until the queue is empty.
///
/// A thread calls another one before it starts a task, unless the queue is empty. So a task that blocks delays no
/// other task. If the system cannot start a thread, the calling thread runs the tasks in their order.
@NullMarked
final class Completions implements Executor {

    private final Executor threads;
    private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isThreadCalled = new AtomicBoolean();

    /// @param threads has no limit and no queue
    Completions(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        queue.add(task);
        if (!callThread()) {
            boolean wasInterrupted = Thread.interrupted();
            runTasks();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// @return false if no thread could start; the caller must then empty the queue, also for other callers
    private boolean callThread() {
        try {
            if (!isThreadCalled.get() && isThreadCalled.compareAndSet(false, true)) {
                threads.execute(() -> {
                    isThreadCalled.set(false);
                    runTasks();
                });
            }
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            isThreadCalled.set(false);
            return false;
        }
    }

    private void runTasks() {
        for (Runnable task = queue.poll(); task != null; task = queue.poll()) {
            if (!queue.isEmpty()) {
                callThread();
            }
            task.run();
            Thread.interrupted(); // the interrupt of one task must not reach the next one
        }
    }
}
