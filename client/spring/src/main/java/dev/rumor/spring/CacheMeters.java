package dev.rumor.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

/// The meters of all caches. Spring Boot itself would bind only those that exist at the start.
record CacheMeters(RumorCacheManager manager) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        manager.observe((name, cache) -> {
            // Spring Boot gives these tags to the meters of other caches, and Prometheus requires the same for all.
            Tags tags = Tags.of("cache", name, "name", name, "cache.manager", "cacheManager");
            MeterRegistry.More meters = registry.more();
            meters.counter(
                    "cache.gets",
                    tags.and("result", "hit"),
                    cache,
                    it -> it.values.stats().hits());
            meters.counter(
                    "cache.gets",
                    tags.and("result", "miss"),
                    cache,
                    it -> it.values.stats().misses());
            meters.counter("cache.gets", tags.and("result", "bypassed"), cache, CacheMeters::bypassed);
            meters.counter(
                    "cache.purges.unconfirmed",
                    tags,
                    cache,
                    it -> it.values.stats().unconfirmed());
            meters.counter("cache.fills.skipped", tags, cache.skipped);
            registry.gauge("cache.size", tags, cache, it -> it.values.stats().size());
            registry.gauge("cache.connected", tags, cache, it -> it.values.isConnected() ? 1 : 0);
        });
    }

    private static long bypassed(SharedCache cache) {
        return cache.values.stats().bypassed() + cache.bypassed.sum();
    }
}
