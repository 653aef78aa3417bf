package dev.rumor.client;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Notices that this process has been suspended for so long that its daemon may have forgotten it.
@NullMarked
final class SignsOfLife {

    /// A daemon forgets a temporary consumer or job after 30 seconds without a sign of life.
    private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(25).toNanos();

    /// The process can send a sign of life before it has read that the daemon has ended its stream.
    private static final long DOUBT_NANOS = Duration.ofSeconds(5).toNanos();

    private long lastNanos = System.nanoTime();
    private long doubtEndNanos = lastNanos;

    synchronized void sent() {
        long now = System.nanoTime();
        doubtEndNanos = now - lastNanos > MAX_SILENCE_NANOS ? now + DOUBT_NANOS : doubtEndNanos;
        lastNanos = now;
    }

    synchronized boolean mayBeForgotten() {
        long now = System.nanoTime();
        return now - lastNanos > MAX_SILENCE_NANOS || now - doubtEndNanos < 0;
    }
}
