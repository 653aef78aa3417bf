package dev.rumor.spring;

import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/// Decides whether a `put` fills the cache after a miss, or is a change and purges.
///
/// Spring asks the manager for the cache once for each annotation of each call, and gets a new handle. So the permit
/// of a miss ends with its call, and `@CachePut` never has one. An application can also keep a handle. A permit then
/// ends with the next read of its thread, and with its request or transaction.
final class CacheHandle extends AbstractValueAdaptingCache {

    /// @param work the request or transaction of the miss
    private record Permit(
            Object key,
            Consumer<@Nullable Object> fill,
            @Nullable UnitOfWork work,
            boolean isWriting) {}

    private final String name;
    private final SharedCache shared;

    /// Null before the first miss. The keys are threads, and this handle for an asynchronous read.
    private @Nullable Map<Object, Permit> permits;

    CacheHandle(String name, SharedCache shared) {
        super(true);
        this.name = name;
        this.shared = shared;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public Object getNativeCache() {
        return shared.values;
    }

    @Override
    protected @Nullable Object lookup(Object key) {
        ValueWrapper hit = read(key, Thread.currentThread());
        return hit == null ? null : toStoreValue(hit.get());
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        ValueWrapper hit = read(key, this);
        return hit == null ? null : CompletableFuture.completedFuture(hit);
    }

    private @Nullable ValueWrapper read(Object key, Object reader) {
        SharedCache.Read read = shared.read(key);
        synchronized (this) {
            // Any thread can use the permit of an asynchronous read, so it must be older than all other misses.
            boolean isPermitted = reader != this || permits == null;
            take(reader);
            take(this);
            if (read.hit() == null && isPermitted) {
                permits = permits == null ? new WeakHashMap<>(2) : permits;
                permits.put(
                        reader,
                        new Permit(key, read.fill(), UnitOfWork.current(), Transactions.canReadUncommittedData()));
            }
        }
        return read.hit();
    }

    private synchronized @Nullable Permit take(Object reader) {
        return permits == null ? null : permits.remove(reader);
    }

    /// Returns false if no miss permits it.
    private boolean fill(Object key, @Nullable Object value) {
        Permit permit = take(Thread.currentThread());
        if (permit == null
                || permit.work != UnitOfWork.current()
                || permit.isWriting != Transactions.canReadUncommittedData()) {
            permit = take(this);
        }
        if (permit == null || !Objects.deepEquals(permit.key, key)) {
            return false;
        }
        permit.fill.accept(value);
        return true;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        take(Thread.currentThread());
        return (T) shared.get(key, () -> {
            try {
                return loader.call();
            } catch (Exception e) {
                throw new ValueRetrievalException(key, loader, e);
            }
        });
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        SharedCache.Read read = shared.read(key);
        ValueWrapper hit = read.hit();
        if (hit != null) {
            return (CompletableFuture<T>) CompletableFuture.completedFuture(hit.get());
        }
        return loader.get().thenApply(value -> {
            read.fill().accept(value);
            return value;
        });
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        if (!fill(key, value)) {
            evict(key);
        }
    }

    /// Without an earlier miss, the value can be older than a purge.
    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        shared.warnOnce("putIfAbsent is not atomic, and stores only after a miss; do not use it as a lock");
        ValueWrapper existing = shared.read(key).hit();
        if (existing == null) {
            put(key, value);
        }
        return existing;
    }

    @Override
    public void evict(Object key) {
        shared.evict(key);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        EarlyEvictions.runAndRepeat(() -> evict(key));
        return false;
    }

    @Override
    public void clear() {
        shared.purge(SharedCache.ALL);
    }

    @Override
    public boolean invalidate() {
        EarlyEvictions.runAndRepeat(this::clear);
        return false;
    }
}
