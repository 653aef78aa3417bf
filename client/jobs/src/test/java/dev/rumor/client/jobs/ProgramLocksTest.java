package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ProgramLocksTest {
    private final ProgramLocks locks = new ProgramLocks();
    private final List<String> order = new CopyOnWriteArrayList<>();

    private ProgramLocks.Lock lock(String check, String reload) {
        return locks.of(new Job.Commands(
                Optional.ofNullable(check),
                Optional.ofNullable(reload),
                Optional.empty(),
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO));
    }

    /// Returns when the job has had its lock, or waits for it.
    private Thread run(String name, String check, String reload) {
        ProgramLocks.Lock lock = lock(check, reload);
        Thread thread = new Thread(() -> {
            try {
                lock.take();
                order.add(name);
            } catch (InterruptedException e) {
                order.add("stopped " + name);
            } finally {
                lock.release();
            }
        });
        thread.start();
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.yield();
        }
        return thread;
    }

    @Test
    void onlyJobsThatShareACommandWithTheRunningOneWait() throws InterruptedException {
        ProgramLocks.Lock running = lock("check", "reload");
        running.take();
        Thread sameCheck = run("same check", " check\n", "other reload");
        Thread sameReload = run("same reload", null, "reload");
        run("like a waiting one", null, "other reload").join();
        run("no commands", null, null).join();
        assertThat(order).containsExactly("like a waiting one", "no commands");

        running.release();
        sameCheck.join();
        sameReload.join();
        assertThat(order).contains("same check", "same reload");
    }

    @Test
    void aBusyJobCannotOvertakeTheWaitingOnes() throws InterruptedException {
        ProgramLocks.Lock busy = lock("check", null);
        busy.take();
        run("first", "check", null);
        run("second", "check", null);
        busy.release();
        busy.take();
        assertThat(order).containsExactly("first", "second");
    }

    @Test
    void aJobThatStopsWhileItWaitsDoesNotReleaseTheLockOfAnother() throws InterruptedException {
        ProgramLocks.Lock running = lock("check", null);
        running.take();
        Thread stopped = run("first", "check", null);
        stopped.interrupt();
        stopped.join();
        Thread next = run("second", "check", null);
        assertThat(order).containsExactly("stopped first");

        running.release();
        next.join();
        assertThat(order).endsWith("second");
    }
}
