package dev.rumor.simulation;

import dev.rumor.simulation.time.Delay;
import dev.rumor.simulation.time.EventQueue;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/// The event loop of an overloaded host. It gets the processor only for a moment after each delay.
@NullMarked
final class LateLoop extends EventQueue.Task {

    private static final long RUNNING_NANOS = 5_000_000;

    private final EventQueue queue;
    private final RandomGenerator random;

    /// Pauses the process for this number of nanoseconds.
    private final LongConsumer pause;

    private Delay delay = Delay.NONE;
    private boolean isScheduled;

    LateLoop(EventQueue queue, RandomGenerator random, LongConsumer pause) {
        this.queue = queue;
        this.random = random;
        this.pause = pause;
    }

    void setDelay(Delay newDelay) {
        delay = newDelay;
        if (!isScheduled) {
            run();
        }
    }

    @Override
    protected void run() {
        isScheduled = !delay.equals(Delay.NONE);
        if (isScheduled) {
            long nanos = delay.sample(random);
            pause.accept(nanos);
            queue.scheduleAt(queue.now() + nanos + RUNNING_NANOS, this);
        }
    }
}
