package dev.rumor.frameworks;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// All that has happened in a run. Times are milliseconds since its start.
final class History {

    /// The machine is overloaded if it stalls for a third of this time. Healthy processes can then miss their renewals
    /// and heartbeats, and rightly count as silent.
    private static final long WINDOW = 3_000;

    /// The time in which the fleet recovers from an overload.
    private static final long RECOVERY = 15_000;

    record Span(long start, long end) {
        long length() {
            return end - start;
        }

        Span cut(Span other) {
            return new Span(Math.max(start, other.start), Math.min(end, other.end));
        }

        long overlap(Span other) {
            return Math.max(0, cut(other).length());
        }
    }

    record Read(String application, Span span, int row, long version, boolean isHit) {}

    record Save(String application, Span span, int row, long version, boolean isConfirmed) {}

    /// The promise holds from this time until the next one for the application.
    record Expectation(String application, long start, String phase, Promise promise) {}

    final Queue<Read> reads = new ConcurrentLinkedQueue<>();
    final Queue<Save> saves = new ConcurrentLinkedQueue<>();
    final Queue<String> failures = new ConcurrentLinkedQueue<>();
    final Queue<Expectation> expectations = new ConcurrentLinkedQueue<>();

    /// The times in which a [StallMeter] had to wait for a processor or for the disk.
    final Queue<Span> stalls = new ConcurrentLinkedQueue<>();

    private final Queue<Span> overloads = new ConcurrentLinkedQueue<>();
    private final long origin = System.nanoTime();

    long now() {
        return Duration.ofNanos(System.nanoTime() - origin).toMillis();
    }

    Span since(long start) {
        return new Span(start, now());
    }

    long stalledIn(Span span) {
        return stalls.stream().mapToLong(span::overlap).sum();
    }

    void addStall(Span stall) {
        stalls.add(stall);
        if (stalledIn(new Span(stall.end - WINDOW, stall.end)) > WINDOW / 3) {
            overloads.add(stall);
        }
    }

    boolean hasOverloadIn(Span span) {
        return overloads.stream().anyMatch(each -> each.overlap(span) > 0);
    }

    /// False if an overload of the machine can explain any delay of the save.
    boolean canJudge(Save save) {
        return !hasOverloadIn(new Span(save.span.start - RECOVERY, save.span.end));
    }
}
