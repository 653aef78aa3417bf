package dev.rumor.protocol.links;

import dev.rumor.protocol.Context;
import org.jspecify.annotations.NullMarked;

/// When the peer of a link sends its records, if it is the `Hub`.
///
/// The hub can send more than once per period, if some records reach it too late. All members then use the time after
/// the longest pause, so that they agree again.
@NullMarked
public final class HubPeriod {

    private long recordsAt;

    /// When records have arrived after the longest pause of a period, and the length of this pause.
    private long start = Context.NEVER;

    private long longestPause;

    public void recordsArrived(long now, long period) {
        long pause = now - recordsAt;
        recordsAt = now;
        if (start == Context.NEVER || now - start >= period || pause > Math.min(longestPause, period / 2)) {
            start = now;
            longestPause = pause;
        }
    }

    /// How long after this time the next records are expected; 0 if the peer has never sent any.
    public long untilNext(long time, long period) {
        return start == Context.NEVER ? 0 : Math.floorMod(start - time, period);
    }
}
