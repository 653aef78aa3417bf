package dev.rumor.client;

import dev.rumor.client.caches.CachePurges;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Describes a [Cache]. Each method with a new value returns a copy.
@NullMarked
public final class CacheOptions {

    private final long maxEntries;
    private final Duration ttl;
    private final boolean servesStale;
    private final Duration within;

    private CacheOptions(long maxEntries, Duration ttl, boolean servesStale, Duration within) {
        if (maxEntries < 1) {
            throw new IllegalArgumentException("maxEntries must be at least 1, not " + maxEntries);
        } else if (Arguments.required(ttl, "ttl").compareTo(Duration.ZERO) <= 0) {
            throw new IllegalArgumentException("the ttl of a cache must be positive, not " + ttl);
        }
        this.maxEntries = maxEntries;
        this.ttl = ttl;
        this.servesStale = servesStale;
        this.within = Wait.all(within).within();
    }

    /// Up to 10,000 values for five minutes each, which are never stale. A purge can take ten seconds.
    public static CacheOptions defaults() {
        return new CacheOptions(10_000, Duration.ofMinutes(5), false, CachePurges.DEFAULT_WITHIN);
    }

    public CacheOptions maxEntries(long limit) {
        return new CacheOptions(limit, ttl, servesStale, within);
    }

    /// The time to live bounds the damage if a process dies between its commit and its purge.
    public CacheOptions ttl(Duration time) {
        return new CacheOptions(maxEntries, time, servesStale, within);
    }

    /// After its first lease, the cache also serves values while it has none. They can be stale, and a silent process
    /// then fails purges.
    public CacheOptions serveStale() {
        return new CacheOptions(maxEntries, ttl, true, within);
    }

    /// @param deadline for each purge, also if the daemon hangs; 1 ms to 24 h
    public CacheOptions within(Duration deadline) {
        return new CacheOptions(maxEntries, ttl, servesStale, deadline);
    }

    public long maxEntries() {
        return maxEntries;
    }

    public Duration ttl() {
        return ttl;
    }

    public boolean servesStale() {
        return servesStale;
    }

    public Duration within() {
        return within;
    }

    private List<Object> values() {
        return List.of(maxEntries, ttl, servesStale, within);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CacheOptions that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return "CacheOptions" + values();
    }
}
