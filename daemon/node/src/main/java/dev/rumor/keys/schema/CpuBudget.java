package dev.rumor.keys.schema;

import dev.rumor.client.text.Quantity;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Supplier;

/// Ends a validation that takes too long. It counts CPU time, so that a busy host does not refuse valid values.
///
/// The libraries cannot be interrupted. They get texts and lists that call [#check] when they are read.
final class CpuBudget {
    static final Duration LIMIT = Duration.ofSeconds(3);

    private static final ScopedValue<CpuBudget> CURRENT = ScopedValue.newInstance();

    private final Duration limit;
    private final long startCpuNanos = cpuNanos();

    /// The budget cannot end before this value of [System#nanoTime], which is cheaper to read than the CPU time.
    private long earliestEnd;

    private CpuBudget(Duration limit) {
        this.limit = limit;
        this.earliestEnd = System.nanoTime() + limit.toNanos();
    }

    static <T> T call(Duration limit, Supplier<T> task) {
        return ScopedValue.where(CURRENT, new CpuBudget(limit)).call(task::get);
    }

    /// @throws InvalidValueException if the task of [#call] has used its time
    static void check() {
        CpuBudget budget = CURRENT.get();
        if (System.nanoTime() - budget.earliestEnd >= 0) {
            long left = budget.limit.toNanos() - (cpuNanos() - budget.startCpuNanos);
            if (left <= 0) {
                throw new InvalidValueException(
                        "the validation exceeds its limit of " + Quantity.format(budget.limit) + " of CPU time");
            }
            budget.earliestEnd = System.nanoTime() + left;
        }
    }

    private static long cpuNanos() {
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        return nanos < 0 ? System.nanoTime() : nanos; // an application can disable the measurement
    }

    static <T> List<T> metered(List<T> items) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                check();
                return items.get(index);
            }

            @Override
            public int size() {
                return items.size();
            }
        };
    }

    record MeteredText(String text) implements CharSequence {
        @Override
        public char charAt(int index) {
            if (index % 64 < 2) {
                check();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
