package dev.rumor.simulation.benchmark;

import java.time.Duration;
import java.util.Arrays;

/// Counts durations by the millisecond, because a large simulation has millions of them.
public final class Durations {

    private long[] counts = new long[1];
    private long count;

    void add(long nanos) {
        int millis = Math.toIntExact(Math.ceilDiv(nanos, 1_000_000));
        if (millis >= counts.length) {
            counts = Arrays.copyOf(counts, 2 * millis);
        }
        counts[millis]++;
        count++;
    }

    public long count() {
        return count;
    }

    /// Returns the duration that this share of all does not exceed; 1 gives the longest one.
    public Duration percentile(double share) {
        int millis = 0;
        for (long seen = counts[0]; seen < share * count; seen += counts[millis]) {
            millis++;
        }
        return Duration.ofMillis(millis);
    }

    @Override
    public String toString() {
        return "median %,d ms, p99 %,d ms, longest %,d ms (%,d deliveries)"
                .formatted(
                        percentile(0.5).toMillis(),
                        percentile(0.99).toMillis(),
                        percentile(1).toMillis(),
                        count);
    }
}
