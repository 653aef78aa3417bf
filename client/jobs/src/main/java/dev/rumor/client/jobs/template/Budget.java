package dev.rumor.client.jobs.template;

import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The time and memory of one run of a template. All jobs share one heap, so values count before they are created.
@NullMarked
final class Budget {

    private static final long MAX_BYTES = 128 << 20;
    private static final int OBJECT_BYTES = 64;

    private final Duration timeLimit;
    private long deadline;
    private long bytes;

    Budget(Duration timeLimit) {
        this.timeLimit = timeLimit;
        deadline = System.nanoTime() + timeLimit.toNanos();
    }

    void checkTime() {
        if (System.nanoTime() - deadline > 0) {
            throw new LimitExceeded("the template exceeds the time limit of " + timeLimit.toSeconds() + " s");
        }
    }

    <T> T untimed(Supplier<T> action) {
        long start = System.nanoTime();
        T result = action.get();
        deadline += System.nanoTime() - start;
        return result;
    }

    void reserve(long size) {
        bytes += size;
        if (bytes > MAX_BYTES) {
            throw new LimitExceeded(
                    "the values of the template exceed the memory limit of " + Quantity.bytes(MAX_BYTES));
        }
    }

    void reserveObjects(long count) {
        reserve(Math.min(count, MAX_BYTES) * OBJECT_BYTES);
    }

    void reserveText(long length) {
        reserve(length * Character.BYTES);
    }

    String counted(String text) {
        reserveText(text.length());
        return text;
    }
}
