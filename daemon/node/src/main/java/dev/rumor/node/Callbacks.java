package dev.rumor.node;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs code of the application on virtual threads. A task that blocks does not delay the others.
///
/// Waking a thread takes longer than most tasks. The tasks of one iteration of an event loop therefore share a thread.
/// While tasks are waiting, a second thread is ready to run. It continues with them as soon as a core is free.
final class Callbacks implements Executor {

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
    static Callbacks of(Executor loop) {
        if (OF_LOOP.get() == null) {
            OF_LOOP.set(new Callbacks(loop));
        }
        return OF_LOOP.get();
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (!isStartScheduled) {
            isStartScheduled = true;
            loop.execute(() -> {
                isStartScheduled = false;
                startSpareThread();
            });
        }
    }

    private void startSpareThread() {
        if (!tasks.isEmpty() && !hasSpareThread.getAndSet(true)) {
            THREADS.newThread(this::runTasks).start();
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
