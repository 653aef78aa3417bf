package dev.rumor.storage.log;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Decides whether reads from the disk pause in favour of writes, see [BackgroundReader]. They do so for clients that
/// write little. In a flood, a reader that pauses would only fall further behind, and the writers would wait for it.
///
/// Only the event loop uses this class. All times are values of [System#nanoTime].
@NullMarked
final class WriteLoad {

    /// For this time after a write of a client, the store expects further ones.
    private static final long WRITING_NANOS = Duration.ofMillis(100).toNanos();

    /// Writes count as a flood when they are more than one second ahead of a writer with 1 MB per second.
    private static final long NANOS_PER_BYTE = 1_000;

    private static final long LEAD_NANOS = Duration.ofSeconds(1).toNanos();

    private int urgentRuns;
    private long writingUntil;

    /// When a writer with the rate of [#NANOS_PER_BYTE] would have written the recent runs.
    private long busyUntil;

    WriteLoad(long now) {
        writingUntil = now;
        busyUntil = now;
    }

    /// @param isUrgent whether a client waits for the run
    void appended(long cost, boolean isUrgent, long now) {
        urgentRuns += isUrgent ? 1 : 0;
        busyUntil = now + Math.min(Math.max(busyUntil - now, 0) + cost * NANOS_PER_BYTE, 2 * LEAD_NANOS);
    }

    void urgentRunStored(long now) {
        urgentRuns--;
        writingUntil = now + WRITING_NANOS;
    }

    boolean pausesReads(long now) {
        return (urgentRuns > 0 || writingUntil - now > 0) && busyUntil - now <= LEAD_NANOS;
    }
}
