package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The decisions in which the two ways to report stored records differ. The way can change with any event.
///
/// Each member of a mesh sends one receipt for each log. Each member of a tree confirms all logs with the number of a
/// checkpoint, and the next checkpoint replaces lost messages.
@NullMarked
record ReceiptPolicy(Context context, Routing routes) {

    private static final long MESH_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long ROOT_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long FORWARD_NANOS = Duration.ofMillis(100).toNanos();

    /// Whether [Checkpoints] travel. Their confirmations can arrive before the collector has stored the records.
    boolean hasCheckpoints() {
        return routes.isForwarding();
    }

    /// Whether this node keeps its receipt for this log back, because a later message covers it.
    boolean defersReceipt(OriginLog log) {
        return hasCheckpoints() && !log.demand().isRecentlyUrgent(context.now());
    }

    /// Whether a lost receipt or commit is repeated only for [ReceiptQueries].
    boolean asksForLostReceipts() {
        return !hasCheckpoints();
    }

    /// Whether the waiting clients of this node need [WaitPolls].
    boolean pollsCollector() {
        return hasCheckpoints() && routes.parent() != null;
    }

    /// How long this node collects commits before it announces one for this log.
    long commitDelayNanos(OriginLog log) {
        if (!hasCheckpoints()) {
            return MESH_NANOS;
        }
        // Checkpoints collect the receipts already, and the levels below the root would only add to its delay.
        // A commit for which a client waits has passed the root early, so it is collected here.
        return routes.parent() == null || log.demand().isRecentlyUrgent(context.now()) ? ROOT_NANOS : FORWARD_NANOS;
    }
}
