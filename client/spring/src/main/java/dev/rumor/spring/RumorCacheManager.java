package dev.rumor.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.CacheOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.caches.ProcessCache;
import dev.rumor.client.wire.Sha256;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/// Creates each cache at its first use.
final class RumorCacheManager implements CacheManager {

    private final RumorClient client;
    private final CacheOptions options;
    private final Map<String, SharedCache> caches = new ConcurrentHashMap<>();
    private final List<BiConsumer<String, SharedCache>> observers = new ArrayList<>();

    RumorCacheManager(RumorClient client, CacheOptions options) {
        this.client = client;
        this.options = options;
    }

    @Override
    public Cache getCache(String name) {
        SharedCache cache = caches.get(name);
        return new CacheHandle(name, cache == null ? create(name) : cache);
    }

    private synchronized SharedCache create(String name) {
        SharedCache cache = caches.get(name);
        if (cache == null) {
            String allowed = allowedName(name);
            if (!allowed.equals(name)) {
                SharedCache.LOG.info("the cache " + name + " has the name " + allowed + " in the cluster");
            }
            cache = new SharedCache(allowed, (ProcessCache<Object>) client.cache(allowed, options));
            caches.put(name, cache);
            for (BiConsumer<String, SharedCache> observer : observers) {
                observer.accept(name, cache);
            }
        }
        return cache;
    }

    /// Spring allows any name. The hash keeps those apart that the daemon would refuse.
    private static String allowedName(String name) {
        if (name.matches("(?!\\.+$)[\\w.-]{1,64}")) {
            return name;
        }
        String readable = name.replaceAll("[^\\w.-]", "_");
        String hash = Sha256.hex(name.getBytes(UTF_8)).substring(0, 16);
        return readable.substring(0, Math.min(readable.length(), 47)) + "-" + hash;
    }

    @Override
    public Collection<String> getCacheNames() {
        return List.copyOf(caches.keySet());
    }

    /// The observer gets the present caches and all later ones.
    synchronized void observe(BiConsumer<String, SharedCache> observer) {
        observers.add(observer);
        caches.forEach(observer);
    }
}
