package dev.rumor.spring;

import dev.rumor.client.RumorException;
import dev.rumor.client.caches.Lookup;
import dev.rumor.client.caches.ProcessCache;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;

/// The values of one cache, which all its [CacheHandle]s share. It decides which loads are safe to store.
final class SharedCache {

    static final Log LOG = LogFactory.getLog("dev.rumor.spring");

    /// The text that purges all keys.
    static final String ALL = "";

    /// @param hit null after a miss
    /// @param fill takes the loaded value after a miss
    record Read(@Nullable ValueWrapper hit, Consumer<@Nullable Object> fill) {}

    /// It has the key, because different keys can share a text.
    private record Entry(Object key, @Nullable Object get) implements ValueWrapper {}

    final String name;
    final ProcessCache<Object> values;

    /// The reads of keys that the transaction of the reader will purge.
    final LongAdder bypassed = new LongAdder();

    /// The misses whose values were not safe to store.
    final LongAdder skipped = new LongAdder();

    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    SharedCache(String name, ProcessCache<Object> values) {
        this.name = name;
        this.values = values;
    }

    Read read(Object key) {
        String text = textOf(key);
        if (Transactions.awaitsPurge(this, text)) {
            bypassed.increment();
            return new Read(null, value -> {});
        }
        Lookup<Object> lookup = values.lookup(text, this::ageOfData);
        return new Read(
                lookup.isHit() ? match(key, lookup.value()) : null, value -> lookup.fill(new Entry(key, value)));
    }

    /// A transaction or a persistence context can have data that is as old as itself, or that is not committed.
    private long ageOfData() {
        if (!Transactions.canReadOldData()) {
            return ProcessCache.moment();
        }
        UnitOfWork work = UnitOfWork.current();
        if (work == null || Transactions.canReadUncommittedData()) {
            skipped.increment();
            return ProcessCache.LONG_AGO;
        }
        return work.began();
    }

    /// Concurrent misses share one load, unless it can read old data.
    @Nullable
    Object get(Object key, Supplier<@Nullable Object> load) {
        if (!Transactions.canReadOldData()) {
            ValueWrapper found = match(key, values.get(textOf(key), text -> new Entry(key, load.get())));
            return found == null ? load.get() : found.get();
        }
        Read read = read(key);
        if (read.hit != null) {
            return read.hit.get();
        }
        Object value = load.get();
        read.fill.accept(value);
        return value;
    }

    private static @Nullable ValueWrapper match(Object key, Object stored) {
        return stored instanceof Entry entry && Objects.deepEquals(entry.key, key) ? entry : null;
    }

    private static String textOf(Object key) {
        String text = KeyText.of(key);
        return text == null ? key.getClass().getName() + "@" + key.hashCode() : text;
    }

    void evict(Object key) {
        String text = KeyText.of(key);
        if (text == null) {
            warnOnce("each eviction of a key of " + key.getClass() + " clears the whole cache, because other processes"
                    + " cannot identify it; use strings, integers, UUIDs, enums, or lists and records of these");
        }
        purge(text == null ? ALL : text);
    }

    void purge(String text) {
        if (!Transactions.deferPurge(this, text)) {
            purgeNow(Set.of(text));
        }
    }

    /// The change is already committed, so a failure would only mislead the caller.
    void purgeNow(Set<String> texts) {
        try {
            values.purge(texts);
        } catch (RumorException e) {
            LOG.warn("cache " + name + ": a purge is unconfirmed, so other processes can serve old values: "
                    + e.getMessage());
        }
    }

    void warnOnce(String problem) {
        if (warnings.add(problem)) {
            LOG.warn("cache " + name + ": " + problem);
        }
    }
}
