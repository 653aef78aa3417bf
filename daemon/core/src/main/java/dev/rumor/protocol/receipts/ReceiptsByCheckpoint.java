package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Each member of a tree confirms all logs with the number of a checkpoint. The next checkpoint replaces lost messages.
@NullMarked
record ReceiptsByCheckpoint(Context context, Routing routes) implements ReceiptPolicy {

    private static final long ROOT_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long FORWARD_NANOS = Duration.ofMillis(100).toNanos();

    @Override
    public boolean hasCheckpoints() {
        return true;
    }

    @Override
    public boolean defersReceipt(OriginLog log) {
        return !log.demand().isRecentlyUrgent(context.now());
    }

    @Override
    public boolean asksForLostReceipts() {
        return false;
    }

    @Override
    public boolean pollsCollector() {
        return routes.parent() != null;
    }

    /// Checkpoints collect the receipts already, and the levels below the root would only add to its delay.
    /// A commit for which a client waits has passed the root early, so it is collected here.
    @Override
    public long commitDelayNanos(OriginLog log) {
        return routes.parent() == null || log.demand().isRecentlyUrgent(context.now()) ? ROOT_NANOS : FORWARD_NANOS;
    }
}
