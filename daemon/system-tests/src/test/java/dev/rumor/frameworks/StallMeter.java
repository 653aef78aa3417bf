package dev.rumor.frameworks;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.rumor.frameworks.History.Span;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Measures how long the machine lets a thread wait for a processor or for the disk. It uses nothing of Rumor, so a
/// wait of a daemon or a client cannot pass for a stall.
final class StallMeter {

    private static final int PAUSE_MILLIS = 90;

    /// The scheduler prefers a thread that only sleeps, so the meter also computes.
    private static final Duration WORK = Duration.ofMillis(10);

    /// An idle machine is late by less.
    private static final int TOLERANCE_MILLIS = 3;

    private StallMeter() {}

    /// Measures until the JVM ends.
    ///
    /// @param directory on the disk of the daemons
    static void start(History history, Path directory) {
        Path file = directory.resolve("stall-meter");
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    long due = history.now() + PAUSE_MILLIS + WORK.toMillis();
                    Thread.sleep(PAUSE_MILLIS);
                    compute();
                    Files.write(file, new byte[1], CREATE, WRITE, SYNC);
                    Span stall = history.since(due + TOLERANCE_MILLIS);
                    if (stall.length() > 0) {
                        history.addStall(stall);
                    }
                }
            } catch (IOException | InterruptedException e) {
                history.failures.add("cannot measure stalls: " + e);
            }
        });
    }

    private static void compute() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long end = threads.getCurrentThreadCpuTime() + WORK.toNanos();
        while (threads.getCurrentThreadCpuTime() < end) {
            Thread.onSpinWait();
        }
    }
}
