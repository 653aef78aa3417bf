package dev.rumor.client.caches;

import static java.util.Objects.requireNonNull;

import dev.rumor.client.Cache;
import dev.rumor.client.CacheOptions;
import dev.rumor.client.CacheStats;
import dev.rumor.client.RumorException;
import dev.rumor.client.internal.Contents;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One cache of this process. It decides whether a read may use the values.
@NullMarked
public final class ProcessCache<V extends @Nullable Object> implements Cache<V> {

    /// The moment of data whose age is unknown. No fill with it succeeds.
    public static final long LONG_AGO = 0;

    private static final AtomicLong MOMENTS = new AtomicLong(LONG_AGO);

    final CacheOptions options;
    private final Consumer<List<String>> purgeOthers;
    private final LongSupplier nanos;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder bypassed = new LongAdder();
    private final LongAdder unconfirmed = new LongAdder();

    /// Read it after the lease, because a new lease replaces it before it becomes valid.
    private volatile CacheEntries<V> entries;

    /// Null before the first lease.
    private volatile @Nullable BooleanSupplier lease;

    private volatile boolean isClosed;

    /// @param purgeOthers returns when the purge is confirmed
    /// @param nanos the clock for the time to live
    ProcessCache(CacheOptions options, Consumer<List<String>> purgeOthers, LongSupplier nanos) {
        this.nanos = nanos;
        this.options = options;
        this.purgeOthers = purgeOthers;
        this.entries = new CacheEntries<>(options, nanos, LONG_AGO);
    }

    /// Returns a number that is larger than all earlier ones of this process.
    public static long moment() {
        return MOMENTS.incrementAndGet();
    }

    @Override
    public V get(String key, Function<? super String, ? extends V> load) {
        requireNonNull(load, "load must not be null");
        CacheEntries<V> usable = entriesFor(key);
        if (usable == null) {
            return load.apply(key);
        }
        Lookup<V> hit = count(usable.find(key));
        return hit == null ? usable.load(key, load) : hit.value();
    }

    /// For frameworks that first read and then put, instead of passing a load.
    ///
    /// @param since after a miss, returns a [#moment] that is older than the data of the caller
    public Lookup<V> lookup(String key, LongSupplier since) {
        CacheEntries<V> usable = entriesFor(key);
        if (usable == null) {
            return new Lookup.Bypass<>();
        }
        Lookup<V> hit = count(usable.find(key));
        return hit == null ? usable.miss(key, since.getAsLong()) : hit;
    }

    /// Null if the read bypasses the cache.
    private @Nullable CacheEntries<V> entriesFor(String key) {
        requireNonNull(key, "key must not be null");
        if (isUsable()) {
            return entries;
        }
        bypassed.increment();
        return null;
    }

    private @Nullable Lookup<V> count(@Nullable Lookup<V> hit) {
        (hit == null ? misses : hits).increment();
        return hit;
    }

    private boolean isUsable() {
        return options.servesStale() ? lease != null && !isClosed : isConnected();
    }

    @Override
    public boolean isConnected() {
        BooleanSupplier current = lease;
        return current != null && !isClosed && current.getAsBoolean();
    }

    @Override
    public void purge(Collection<String> keys) {
        if (requireNonNull(keys, "keys must not be null").isEmpty()) {
            return;
        }
        List<String> limited = CachePurges.limit(keys);
        limited.forEach(this::forget);
        try {
            purgeOthers.accept(limited);
        } catch (RumorException failure) {
            unconfirmed.increment();
            throw failure;
        }
    }

    @Override
    public void clear() {
        purge(CachePurges.CLEAR);
    }

    @Override
    public CacheStats stats() {
        long size = isUsable() ? entries.size() : 0;
        return new Contents.OfCacheStats(hits.sum(), misses.sum(), bypassed.sum(), unconfirmed.sum(), size).result();
    }

    boolean wasRead() {
        return hits.sum() + misses.sum() + bypassed.sum() > 0;
    }

    /// Acts only on this process. The empty key stands for all. The lock keeps a clear from replacing the moment of a
    /// purge with an earlier one.
    synchronized void forget(String key) {
        if (key.isEmpty()) {
            entries = new CacheEntries<>(options, nanos, moment());
        } else {
            entries.purge(key);
        }
    }

    /// A purge can have succeeded without this process since its last lease.
    void leaseBegins(BooleanSupplier isValid) {
        forget("");
        lease = isValid;
    }

    /// Without a cluster, it has missed no purge.
    void beginWithoutLease() {
        lease = () -> true;
    }

    /// All later reads bypass the cache.
    void close() {
        isClosed = true;
        forget("");
    }
}
