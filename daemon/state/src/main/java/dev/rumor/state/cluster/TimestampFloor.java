package dev.rumor.state.cluster;

import dev.rumor.state.apply.LocalWrites;
import org.jspecify.annotations.NullMarked;

/// The lowest time for the timestamp of a new write: the highest known timestamp, plus nine tenths of the time since.
///
/// It matters after a write with a clock that was ahead. All later timestamps must be higher, and must still show
/// which of two concurrent writes was later. The floor therefore grows at the same rate on all members. It follows
/// the monotonic clock, so the repair of a wall clock does not move it. It grows more slowly than the time, so its
/// *lead* over the correct time ends.
///
/// All times are in milliseconds.
@NullMarked
final class TimestampFloor {

    /// A lead ends after this multiple of its size.
    private static final long DECAY = 10;

    /// A smaller change of the lead is not worth a commit.
    private static final long PRECISION_MILLIS = 500;

    /// The floor at the monotonic time [#since], or 0.
    private long base;

    private long since;
    private long leadEnd;

    /// @param leadEnd the saved [#leadEnd]
    TimestampFloor(long leadEnd, long wall, long monotonic) {
        this.leadEnd = leadEnd;
        if (leadEnd > wall) {
            raise(wall + (leadEnd - wall) / DECAY, monotonic);
        }
    }

    /// Returns 0 if no timestamp is known.
    long at(long monotonic) {
        return base == 0 ? 0 : base + (monotonic - since) * (DECAY - 1) / DECAY;
    }

    /// A delay only makes `millis` too low, so members that exchange their floors do not drive each other up.
    void raise(long millis, long monotonic) {
        if (millis > at(monotonic)) {
            base = Math.min(millis, LocalWrites.MAX_MILLIS);
            since = monotonic;
        }
    }

    /// When the time reaches the floor, or 0 if it has. The next process derives its floor from this value.
    long leadEnd() {
        return leadEnd;
    }

    /// @param now a time with which another member agrees. A slow clock would find a lead that does not exist, and
    ///     would add it to the correct time after a repair and a restart
    void measureLead(long now, long monotonic) {
        long lead = at(monotonic) - now;
        long end = now + DECAY * lead;
        if (lead <= 0) {
            leadEnd = 0;
        } else if (lead > 2 * PRECISION_MILLIS && Math.abs(end - leadEnd) > DECAY * PRECISION_MILLIS) {
            leadEnd = end;
        }
    }
}
