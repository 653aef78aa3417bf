package dev.rumor.tcp.clients;

import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// Runs long requests in small steps, with a limited number of steps per event loop iteration. If all steps were
/// submitted to the event loop at once, it could run them for a second before it reads from its sockets again.
final class FairQueue {

    static final int STEPS_PER_ITERATION = 16;

    private final EventLoop loop;
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private boolean scheduled;

    FairQueue(EventLoop loop) {
        this.loop = loop;
    }

    void add(Runnable step) {
        steps.add(step);
        if (!scheduled) {
            schedule();
        }
    }

    /// Uses a scheduled task, because the event loop reads from its sockets before it runs it.
    private void schedule() {
        scheduled = true;
        loop.schedule(this::runSteps, 0, TimeUnit.NANOSECONDS);
    }

    private void runSteps() {
        scheduled = false;
        for (int k = 0; k < STEPS_PER_ITERATION && !steps.isEmpty(); k++) {
            loop.execute(steps.remove());
        }
        if (!steps.isEmpty()) {
            schedule();
        }
    }
}
