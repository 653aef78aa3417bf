package dev.rumor.protocol.writing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.origins.Logs;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Decides how long the records of this node wait for room in a full log. They wait while the members make
/// progress, so a burst is written at the speed at which the cluster stores it.
@NullMarked
public final class WriteThrottle {

    /// Shorter than the default timeout of a client, which would not know whether its records were stored.
    private static final long STALL_NANOS = Duration.ofSeconds(5).toNanos();

    /// Commits do not help if the host keeps the records, so they extend a wait only up to this time.
    private static final long MAX_WAIT_NANOS = Duration.ofMinutes(1).toNanos();

    /// Members whose logs are not full delay their receipts and commits, so this node asks them at this interval.
    private static final long QUERY_NANOS = Duration.ofMillis(500).toNanos();

    private final Context context;
    private final Logs logs;
    private final Retention retention;
    private final Runnable queryPeers;

    /// Since when the next request waits, or [Context#NEVER].
    private long waitingSince = Context.NEVER;

    /// The value of [Retention#freedBytes] when the last wait began.
    private long freedBefore;

    private long nextQuery = Context.NEVER;

    /// When the last wait has exceeded its time limit, or [Context#NEVER].
    private long stalledAt = Context.NEVER;

    public WriteThrottle(Context context, Logs logs, Retention retention, Runnable queryPeers) {
        this.context = context;
        this.logs = logs;
        this.retention = retention;
        this.queryPeers = queryPeers;
    }

    /// Returns whether the next request can be written now. Otherwise it waits.
    ///
    /// A log that is not full accepts a request of any size, because [Retention] would not make room for it.
    boolean admits(Origin own, long cost, long requestedAt) {
        long now = context.now();
        boolean isOverdue = now >= requestedAt + LagWindow.MAX_WAIT_NANOS && retention.allowsOverdue();
        if (!logs.isFull() || logs.hasRoom(cost) || hasTurn(own, cost) || isOverdue) {
            endWait();
            return true;
        }
        if (!isWaiting()) {
            waitingSince = now;
            freedBefore = retention.freedBytes();
            nextQuery = now + QUERY_NANOS;
        } else if (now >= deadline()) {
            stalledAt = now;
        } else if (now >= nextQuery) {
            nextQuery = now + QUERY_NANOS;
            if (now >= retention.progressAt() + QUERY_NANOS) {
                queryPeers.run();
            }
        }
        return false;
    }

    /// The records of other members can take all the room that becomes free. This node then still writes one
    /// request at a time.
    private boolean hasTurn(Origin own, long cost) {
        return isWaiting() && retention.freedBytes() - freedBefore >= cost && retention.isRemovable(own);
    }

    private long deadline() {
        return Math.min(Math.max(waitingSince, retention.progressAt()) + STALL_NANOS, waitingSince + MAX_WAIT_NANOS);
    }

    boolean isWaiting() {
        return waitingSince != Context.NEVER;
    }

    void endWait() {
        waitingSince = Context.NEVER;
        nextQuery = Context.NEVER;
    }

    /// Whether a request has waited too long, and the members have made no progress since then.
    boolean isStalled() {
        return stalledAt != Context.NEVER && logs.isFull() && retention.progressAt() <= stalledAt;
    }

    long alarm() {
        return isWaiting() ? Math.min(nextQuery, deadline()) : Context.NEVER;
    }
}
