package dev.rumor.client.caches;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The result of [ProcessCache#lookup]. The cache does not refer to a miss, so its caller can abandon it.
@NullMarked
public interface Lookup<V extends @Nullable Object> {

    default boolean isHit() {
        return false;
    }

    /// @throws IllegalStateException unless this is a hit
    default V value() {
        throw new IllegalStateException("the cache has no value for this key");
    }

    /// Stores the value of a miss once, unless a purge, a clear or a lapse of the lease is newer than its data.
    default void fill(V value) {}

    record Hit<V extends @Nullable Object>(V value) implements Lookup<V> {
        @Override
        public boolean isHit() {
            return true;
        }
    }

    record Bypass<V extends @Nullable Object>() implements Lookup<V> {}
}
