package dev.rumor.host;

import dev.rumor.net.RateLimitedLog;
import java.util.concurrent.atomic.AtomicLongArray;

/// Counts refused and closed connections by reason, and logs at most one of them per reason and minute.
/// Any thread can use it.
public final class DropCounter {

    private final AtomicLongArray counts = new AtomicLongArray(DropReason.values().length);
    private final RateLimitedLog warnings;

    public DropCounter(RateLimitedLog warnings) {
        this.warnings = warnings;
    }

    /// @param message a log message that names the connection, the reason and the limit
    public synchronized void add(DropReason reason, String message) {
        counts.incrementAndGet(reason.ordinal());
        warnings.log(reason, message);
    }

    public long count(DropReason reason) {
        return counts.get(reason.ordinal());
    }
}
