package dev.rumor.protocol.leases;

import dev.rumor.protocol.liveness.Timing;

/// Notices when this node is too late to learn of a partition within a silence.
final class Pauses {

    /// A node whose events are further apart was frozen. Even a node without peers has one every five seconds.
    static final long MAX_MILLIS = 8_000;

    /// In a larger cluster, a report passes several members, and their pauses add up.
    private static final int SMALL_CLUSTER = 16;

    private static final long MIN_LATE_MILLIS = 3_000;
    private static final long MILLI = 1_000_000;

    private final long lateMillis;
    private final long silenceNanos;
    private long lastNanos;
    private long lastMillis;
    private long lateUntil = Long.MIN_VALUE;
    private long slowUntil = Long.MIN_VALUE;

    Pauses(Timing timing, long silenceNanos, long nanos, long wallMillis) {
        this.lateMillis = Math.max(MIN_LATE_MILLIS, timing.timeout() * 3 / 4 / MILLI);
        this.silenceNanos = silenceNanos;
        this.lastNanos = nanos;
        this.lastMillis = wallMillis;
    }

    /// Returns whether the pause before this event has ended the term.
    boolean eventOccurred(long nanos, long wallMillis, int members) {
        // The monotonic clock stands still while the host is suspended.
        long millis = Math.max((nanos - lastNanos) / MILLI, wallMillis - lastMillis);
        lastNanos = nanos;
        lastMillis = wallMillis;
        boolean isLate = millis > lateMillis && members > SMALL_CLUSTER;
        boolean isRepeated = isLate && nanos < lateUntil;
        lateUntil = isLate ? nanos + silenceNanos : lateUntil;
        slowUntil = isRepeated ? lateUntil : slowUntil;
        return isRepeated || millis > MAX_MILLIS;
    }

    /// A slow node begins no term, because the ballots of a whole fleet would prolong its overload.
    boolean isSlow() {
        return lastNanos < slowUntil;
    }
}
