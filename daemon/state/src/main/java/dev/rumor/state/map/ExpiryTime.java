package dev.rumor.state.map;

import dev.rumor.state.entry.KeyEntry;
import org.jspecify.annotations.NullMarked;

/// The time by which values expire, in milliseconds since 1970, and how reliable it is, see [ClusterClock].
///
/// @param certainMillis the cluster has reached this time, even if `nowMillis` is too late
/// @param startMillis when the node has started. The values that it writes later got their lifetime from the same
///     clock
@NullMarked
public record ExpiryTime(long nowMillis, long certainMillis, long startMillis) {

    public static ExpiryTime confirmed(long nowMillis) {
        return new ExpiryTime(nowMillis, nowMillis, 0);
    }

    boolean hides(KeyEntry entry) {
        return entry.lifetime().expiresMillis() <= nowMillis;
    }

    boolean deletes(KeyEntry entry) {
        return entry.lifetime().expiresMillis() <= (entry.wallMillis() > startMillis ? nowMillis : certainMillis);
    }
}
