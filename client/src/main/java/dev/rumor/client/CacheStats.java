package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import org.jspecify.annotations.NullMarked;

/// The counters of one [Cache] in this process. Each read is a hit, a miss or bypassed.
@NullMarked
public final class CacheStats extends WrappedResult<Contents.OfCacheStats> {

    CacheStats(Contents.OfCacheStats content) {
        super(content);
    }

    public long hits() {
        return content.hits();
    }

    public long misses() {
        return content.misses();
    }

    /// The reads that have neither used nor filled the cache, because the process had no lease.
    public long bypassed() {
        return content.bypassed();
    }

    /// The calls of `purge` and `clear` that have failed.
    public long unconfirmed() {
        return content.unconfirmed();
    }

    /// The number of values that the cache can serve now.
    public long size() {
        return content.size();
    }
}
