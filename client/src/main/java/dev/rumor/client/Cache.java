package dev.rumor.client;

import java.util.Arrays;
import java.util.Collection;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Values in the memory of this process, which any process of the cluster can purge. After a purge has succeeded, no
/// [#get] that begins later returns a value whose load began before the purge. Any thread can use a cache.
///
/// ```java
/// Cache<Row> rows = client.cache("rows");
/// Row row = rows.get(id, database::find);
/// database.save(changed);
/// rows.purge(id);
/// ```
@NullMarked
public interface Cache<V extends @Nullable Object> {

    /// Returns the value from memory, or else from `load`. It makes no request. While the cache is not
    /// [connected][#isConnected], each call loads, unless the cache [serves stale values][CacheOptions#serveStale].
    ///
    /// @param load must read the primary database, not a replica that lags. Concurrent misses share one call and
    ///     its exception. Null is cached like any value
    V get(String key, Function<? super String, ? extends V> load);

    /// Returns when no process can serve the old values of these keys. Call it after the commit. The empty key, or
    /// more than 4,096 keys, clear the cache.
    ///
    /// @throws RumorException if the purge is not confirmed [in time][CacheOptions#within(java.time.Duration)]. The
    ///     client repeats it in the background until the daemon has stored it
    void purge(Collection<String> keys);

    /// Like [#purge(Collection)].
    default void purge(String... keys) {
        purge(Arrays.asList(Arguments.required(keys, "keys")));
    }

    /// Like [#purge(Collection)], for all keys.
    void clear();

    CacheStats stats();

    /// Whether the process has a lease, so that no purge can have succeeded without it.
    boolean isConnected();
}
