package dev.rumor.services.catalog;

import dev.rumor.api.Catalog;
import dev.rumor.client.ServiceInstance;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The instances of one service at one moment.
final class CatalogService implements Catalog.Service {

    private static final int MAX_CACHED = 16;

    private record Content(List<ServiceInstance> instances, List<ServiceInstance> healthy, Instant written) {}

    private final SortedTree<?, ServiceInstance> tree;
    private final Lazy<Content> content;

    /// The size of the answers depends on the questions of clients, so no capacity counts them.
    private volatile SoftReference<Map<Object, Object>> answers = new SoftReference<>(null);

    CatalogService(SortedTree<?, ServiceInstance> tree) {
        this.tree = tree;
        this.content = new Lazy<>(() -> summarise(tree.values()));
    }

    private static Content summarise(List<ServiceInstance> instances) {

        Instant newest = Instant.EPOCH;
        for (ServiceInstance instance : instances) {

            newest = newer(newest, newer(instance.written(), instance.member().written()));
        }
        List<ServiceInstance> healthy =
                instances.stream().filter(ServiceInstance::isHealthy).toList();
        return new Content(instances, healthy, newest);
    }

    static Instant newer(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    @Override
    public String name() {
        return tree.first().name();
    }

    @Override
    public List<ServiceInstance> instances() {
        return content.get().instances();
    }

    @Override
    public List<ServiceInstance> healthy() {
        return content.get().healthy();
    }

    @Override
    public Instant written() {
        return content.get().written();
    }

    @Override
    @SuppressWarnings("unchecked") // equal keys have values of the same type
    public <T> T cached(Object key, Function<Catalog.Service, T> compute) {
        Map<Object, Object> cache = answers.get();
        if (cache == null) {
            cache = new ConcurrentHashMap<>();
            answers = new SoftReference<>(cache);
        }
        Object known = cache.get(key);
        if (known != null) {
            return (T) known;
        }
        T value = compute.apply(this); // can call this method again, which computeIfAbsent forbids
        if (cache.size() < MAX_CACHED) {
            cache.putIfAbsent(key, value);
        }
        return value;
    }
}
