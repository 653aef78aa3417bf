package dev.rumor.protocol.receipts;

import dev.rumor.protocol.origins.OriginLog;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Each member sends one receipt for each log. A mesh does this.
@NullMarked
final class ReceiptsByLog implements ReceiptPolicy {

    private static final long COMMIT_NANOS = Duration.ofSeconds(5).toNanos();

    @Override
    public boolean hasCheckpoints() {
        return false;
    }

    @Override
    public boolean defersReceipt(OriginLog log) {
        return false;
    }

    @Override
    public boolean asksForLostReceipts() {
        return true;
    }

    @Override
    public boolean pollsCollector() {
        return false;
    }

    @Override
    public long commitDelayNanos(OriginLog log) {
        return COMMIT_NANOS;
    }
}
