package dev.rumor.workbench;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Runs actions in the order of their times. Clients, network, nemesis and in-process nodes share one scheduler
/// and its thread, so none of them needs a lock, and the same code runs in real and in virtual time.
///
/// Times are nanoseconds since the scheduler was created.
public abstract sealed class Scheduler {

    private record Entry(long time, long number, Runnable action) {}

    private final PriorityQueue<Entry> entries =
            new PriorityQueue<>(Comparator.comparingLong(Entry::time).thenComparingLong(Entry::number));
    private long lastNumber;

    /// Jumps to the time of the next action. A minute takes milliseconds, and the same seed repeats the same
    /// run.
    public static Scheduler virtual() {
        return new Virtual();
    }

    /// Waits until the time of the next action.
    public static Scheduler real() {
        return new Real();
    }

    public abstract long now();

    /// Can be called on any thread, unlike the other methods.
    public abstract void post(Runnable action);

    /// Runs the next action, or waits for it.
    abstract void step();

    /// Actions with the same time run in the order in which they were added.
    public final void at(long nanos, Runnable action) {
        entries.add(new Entry(nanos, lastNumber++, action));
    }

    public final void after(Duration delay, Runnable action) {
        at(now() + delay.toNanos(), action);
    }

    final void runUntil(BooleanSupplier isDone) {
        while (!isDone.getAsBoolean()) {
            step();
        }
    }

    final void runUntil(long nanos) {
        at(nanos, () -> {});
        runUntil(() -> now() >= nanos);
    }

    /// The time of the next action, or [Long#MAX_VALUE] if no action is scheduled.
    final long nextTime() {
        return entries.isEmpty() ? Long.MAX_VALUE : entries.peek().time();
    }

    final void runNext() {
        entries.remove().action().run();
    }

    private static final class Virtual extends Scheduler {
        private long now;

        @Override
        public long now() {
            return now;
        }

        @Override
        public void post(Runnable action) {
            at(now, action);
        }

        @Override
        void step() {
            if (nextTime() == Long.MAX_VALUE) {
                throw new IllegalStateException("no action is left");
            }
            now = Math.max(now, nextTime());
            runNext();
        }
    }

    private static final class Real extends Scheduler {
        private final long startedAt = System.nanoTime();
        private final BlockingQueue<Runnable> received = new LinkedBlockingQueue<>();

        @Override
        public long now() {
            return System.nanoTime() - startedAt;
        }

        @Override
        public void post(Runnable action) {
            received.add(action);
        }

        @Override
        void step() {
            long delay = nextTime() == Long.MAX_VALUE ? Long.MAX_VALUE : nextTime() - now();
            if (delay <= 0) {
                runNext();
                return;
            }
            try {
                Runnable action = received.poll(delay, TimeUnit.NANOSECONDS);
                if (action != null) {
                    action.run();
                }
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted during a run", stop);
            }
        }
    }
}
