package dev.rumor.protocol.origins;

import dev.rumor.protocol.log.Run;
import java.time.Duration;

/// A hybrid logical clock (Kulkarni et al., "Logical Physical Clocks", 2014). Its timestamps contain the
/// milliseconds since 1970 in the upper 48 bits and a counter in the lower 16 bits. A record always has a later
/// timestamp than the records that its node had received before.
///
/// Wrong clocks have a limited effect: a received timestamp that is far ahead does not advance this clock, and
/// if the own clock was far ahead, it returns to the correct time.
final class HybridClock {

    private static final long MAX_AHEAD = Duration.ofMinutes(1).toMillis() << Run.CLOCK_COUNTER_BITS;

    private long last;

    /// Advances the clock to a timestamp that this node has stored or received.
    void advance(long timestamp, long wallMillis) {
        if (timestamp > last && timestamp - (wallMillis << Run.CLOCK_COUNTER_BITS) <= MAX_AHEAD) {
            last = timestamp;
        }
    }

    /// Returns the timestamp of the last of `count` new records. Each of them has a timestamp of its own.
    long next(int count, long wallMillis) {
        long wall = wallMillis << Run.CLOCK_COUNTER_BITS;
        last = last > wall + MAX_AHEAD ? wall + count : Math.max(last, wall) + count;
        return last;
    }
}
