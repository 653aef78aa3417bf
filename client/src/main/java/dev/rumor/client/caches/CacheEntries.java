package dev.rumor.client.caches;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.rumor.client.CacheOptions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The values and the running loads of a cache. A clear replaces this object, which overtakes all its loads. A hit
/// needs no lock, and no load runs with one.
@NullMarked
final class CacheEntries<V extends @Nullable Object> {

    /// Whether a thread runs a shared load of any cache.
    private static final ThreadLocal<Boolean> IS_LOADING = ThreadLocal.withInitial(() -> false);

    /// No read joins an older load, so that one that hangs does not block its key.
    private static final long MAX_SHARE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// @param result returns the value or throws the exception
    private record Load<V extends @Nullable Object>(CompletableFuture<Supplier<V>> result, long beganNanos) {}

    private final Cache<String, Lookup<V>> values;
    private final LongSupplier nanos;

    /// The loads that no purge has overtaken.
    private final Map<String, Load<V>> loads = new HashMap<>();

    /// The moment of the last purge, by the hash of its key, so that a [#miss] needs no entry. The length is a prime.
    private final long[] purges = new long[1_021];

    /// @param cleared the [moment][ProcessCache#moment] before which no load may have begun
    CacheEntries(CacheOptions options, LongSupplier nanos, long cleared) {
        this.nanos = nanos;
        Arrays.fill(purges, cleared);
        values = Caffeine.newBuilder()
                .maximumSize(options.maxEntries())
                .expireAfterWrite(options.ttl())
                .ticker(nanos::getAsLong)
                .build();
    }

    @Nullable
    Lookup<V> find(String key) {
        return values.getIfPresent(key);
    }

    V load(String key, Function<? super String, ? extends V> load) {
        Load<V> own = new Load<>(new CompletableFuture<>(), nanos.getAsLong());
        Load<V> running;
        synchronized (this) {
            Lookup<V> filled = find(key);
            if (filled != null) {
                return filled.value();
            }
            running = loads.putIfAbsent(key, own);
        }
        if (running == null) {
            return run(key, load, own);
        } else if (own.beganNanos - running.beganNanos > MAX_SHARE_NANOS) {
            Lookup<V> miss = miss(key, ProcessCache.moment());
            V value = load.apply(key);
            miss.fill(value);
            return value;
        }
        // The running load can itself wait for a load of this thread.
        return IS_LOADING.get() ? load.apply(key) : running.result.join().get();
    }

    private V run(String key, Function<? super String, ? extends V> load, Load<V> own) {
        boolean isNested = IS_LOADING.get();
        IS_LOADING.set(true);
        try {
            V value = load.apply(key);
            synchronized (this) {
                if (loads.remove(key, own)) {
                    values.put(key, new Lookup.Hit<>(value));
                }
            }
            own.result.complete(() -> value);
            return value;
        } catch (Throwable thrown) {
            synchronized (this) {
                loads.remove(key, own);
            }
            own.result.complete(() -> {
                throw thrown;
            });
            throw thrown;
        } finally {
            IS_LOADING.set(isNested);
        }
    }

    Lookup<V> miss(String key, long since) {
        return new Lookup<>() {
            private boolean isFilled;

            @Override
            public void fill(V value) {
                synchronized (CacheEntries.this) {
                    if (!isFilled && purges[slot(key)] < since) {
                        values.put(key, new Lookup.Hit<>(value));
                    }
                    isFilled = true;
                }
            }
        };
    }

    synchronized void purge(String key) {
        purges[slot(key)] = ProcessCache.moment();
        loads.remove(key);
        values.invalidate(key);
    }

    private int slot(String key) {
        return Math.floorMod(key.hashCode(), purges.length);
    }

    long size() {
        values.cleanUp();
        return values.estimatedSize();
    }
}
