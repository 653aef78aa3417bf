package dev.rumor.spring;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.rumor.client.CacheOptions;
import dev.rumor.client.RumorException;
import dev.rumor.client.caches.Lookup;
import dev.rumor.client.caches.ProcessCache;
import java.util.Map;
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

    private record Miss(Lookup<Object> lookup, long time) {}

    final String name;
    final ProcessCache<Object> values;

    /// The reads of keys that the transaction of the reader will purge.
    final LongAdder bypassed = new LongAdder();

    /// The loaded values that were not safe to store.
    final LongAdder skipped = new LongAdder();

    private final Map<String, Miss> earlierMisses;
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    SharedCache(String name, ProcessCache<Object> values, CacheOptions options) {
        this.name = name;
        this.values = values;
        // A miss keeps the values alive that a clear has dropped since, so it must yield to the garbage collector.
        this.earlierMisses = Caffeine.newBuilder()
                .maximumSize(options.maxEntries())
                .expireAfterWrite(options.ttl())
                .softValues()
                .<String, Miss>build()
                .asMap();
    }

    Read read(Object key) {
        String text = textOf(key);
        if (Transactions.awaitsPurge(this, text)) {
            bypassed.increment();
            return new Read(null, value -> {});
        }
        Lookup<Object> lookup = values.lookup(text);
        ValueWrapper hit = lookup.isHit() ? match(key, lookup.value()) : null;
        Lookup<Object> safe = lookup.isHit() ? null : safeLookup(text, lookup);
        return new Read(hit, safe == null ? value -> skipped.increment() : value -> safe.fill(new Entry(key, value)));
    }

    /// A fill needs a lookup that is older than the data. So a thread that can have old data uses the miss of an
    /// earlier
    /// reader, and leaves its own for a later one.
    private @Nullable Lookup<Object> safeLookup(String text, Lookup<Object> own) {
        if (!Transactions.canReadOldData()) {
            return own;
        }
        Miss miss = new Miss(own, System.nanoTime());
        Miss earlier = earlierMisses.putIfAbsent(text, miss);
        UnitOfWork work = UnitOfWork.current();
        if (earlier == null
                || work == null
                || earlier.time - work.began() >= 0
                || Transactions.canReadUncommittedData()) {
            return null;
        }
        earlierMisses.put(text, miss);
        return earlier.lookup;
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
