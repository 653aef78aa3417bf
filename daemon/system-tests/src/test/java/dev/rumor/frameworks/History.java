package dev.rumor.frameworks;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// All that has happened in a run. Times are milliseconds since its start.
final class History {

    /// In a longer stall, healthy processes can miss their renewals and heartbeats, and then rightly count as silent.
    private static final long PAUSE = 1_000;

    /// The time in which the fleet recovers from such a pause.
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

    boolean hasPauseIn(Span span) {
        return stalls.stream().anyMatch(each -> each.length() > PAUSE && each.overlap(span) > 0);
    }

    /// False if a pause of the machine can explain any delay of the save.
    boolean canJudge(Save save) {
        return !hasPauseIn(new Span(save.span.start - RECOVERY, save.span.end));
    }
}
