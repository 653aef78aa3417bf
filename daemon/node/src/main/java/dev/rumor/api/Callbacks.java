package dev.rumor.api;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullUnmarked;

/// Runs code of the application on virtual threads. A task that blocks does not delay the others.
///
/// Waking a thread takes longer than most tasks. The tasks of one iteration of an event loop therefore share a thread.
/// While tasks are waiting, a second thread is ready to run. It continues with them as soon as a core is free.
@NullUnmarked
public final class Callbacks implements Executor {

    private static final ThreadFactory THREADS = Thread.ofVirtual()
            .name("rumor-callback")
            .inheritInheritableThreadLocals(false)
            .factory();

    /// Nodes on the same event loop share an instance.
    private static final ThreadLocal<Callbacks> OF_LOOP = new ThreadLocal<>();

    private final Executor loop;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /// Whether a thread was started and has not begun to run yet.
    private final AtomicBoolean hasSpareThread = new AtomicBoolean();

    private boolean isStartScheduled;

    private Callbacks(Executor loop) {
        this.loop = loop;
    }

    /// Call this method, and [#execute], on the event loop.
    public static Callbacks of(Executor loop) {
        if (OF_LOOP.get() == null) {
            OF_LOOP.set(new Callbacks(loop));
        }
        return OF_LOOP.get();
    }

    /// Runs the task on a thread of its own. Any thread can call this method.
    public static void startThread(Runnable task) {
        THREADS.newThread(task).start();
    }

    /// Calls the task for each index below `count`, without an object for each call. The calling thread begins,
    /// and other threads continue if a call blocks.
    public static void runAll(int count, IntConsumer task) {
        runRemaining(new AtomicInteger(), count, task);
    }

    private static void runRemaining(AtomicInteger next, int count, IntConsumer task) {
        int index = next.getAndIncrement();
        if (index + 1 < count) {
            startThread(() -> runRemaining(next, count, task));
        }
        for (; index < count; index = next.getAndIncrement()) {
            task.accept(index);
        }
    }

    @Override
    public void execute(Runnable task) {
        execute(task, loop);
    }

    /// @param later runs the start of the thread on the event loop, unless a start is already scheduled
    public void execute(Runnable task, Executor later) {
        tasks.add(task);
        if (!isStartScheduled) {
            isStartScheduled = true;
            later.execute(() -> {
                isStartScheduled = false;
                startSpareThread();
            });
        }
    }

    private void startSpareThread() {
        if (!tasks.isEmpty() && !hasSpareThread.getAndSet(true)) {
            startThread(this::runTasks);
        }
    }

    private void runTasks() {
        hasSpareThread.set(false);
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            startSpareThread();
            task.run();
            Thread.interrupted(); // must not affect the next task
        }
    }
}
