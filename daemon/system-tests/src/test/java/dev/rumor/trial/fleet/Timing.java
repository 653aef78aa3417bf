package dev.rumor.trial.fleet;

import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/// Waits, and converts the times of `System.nanoTime`.
final class Timing {

    /// The longest wait for a start, a recovery or the detection of a dead host.
    static final Duration LIMIT = Duration.ofMinutes(2);

    private static final int POLL_MILLIS = 50;

    private Timing() {}

    /// Returns false if the condition is not true within the limit.
    static boolean await(BooleanSupplier condition) throws InterruptedException {
        return await(LIMIT, condition);
    }

    static boolean await(Duration limit, BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > limit.toNanos()) {
                return false;
            }
            Thread.sleep(POLL_MILLIS);
        }
        return true;
    }

    static double secondsSince(long start) {
        return seconds(System.nanoTime() - start);
    }

    static double seconds(long nanos) {
        return nanos / 1e9;
    }

    static String text(double seconds) {
        return String.format(Locale.ROOT, "%.1f s", seconds);
    }
}
