package dev.rumor.clients;

import dev.rumor.client.Cache;
import dev.rumor.client.CacheOptions;
import dev.rumor.client.Flags;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/// The part of [JavaDriver] that the client and the embedded node have in common.
final class JavaCaches {

    /// A variable with a JSON object. If it is set, the program runs a node with these settings instead of a client.
    static final String NODE_SETTINGS = "NODE_SETTINGS";

    private final Map<String, Cache<@Nullable String>> caches = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Boolean>> held = new ConcurrentHashMap<>();
    private final @Nullable Rumor node = startNode();
    private @Nullable RumorClient client;

    private static @Nullable Rumor startNode() {
        String settings = System.getenv(NODE_SETTINGS);
        if (settings == null) {
            return null;
        }
        try {
            Rumor node = Rumor.start(Config.of(Driver.JSON.readValue(settings, new TypeReference<>() {})));
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RumorClient client() {
        if (client == null) {
            client = RumorClient.create();
        }
        return client;
    }

    void closeNode() {
        if (node != null) {
            node.close();
        }
    }

    Flags flags(String prefix, String name, Map<String, Object> defaults) {
        return node == null ? client().flags(prefix, name, defaults) : node.flags(prefix, name, defaults);
    }

    @Nullable
    Object run(JsonNode request) {
        String name = request.path("cache").asString();
        String value = request.path("value").asString();
        switch (request.get("op").stringValue()) {
            case "cache" ->
                caches.put(
                        name,
                        node == null ? client().cache(name, options(request)) : node.cache(name, options(request)));
            case "held" -> {
                return held.containsKey(value);
            }
            case "finish" -> held.getOrDefault(value, new CompletableFuture<>()).complete(true);
            case "end" -> (node == null ? (Runnable) client()::close : (Runnable) node::close).run();
            default -> {
                return use(Objects.requireNonNull(caches.get(name), "an unknown request or cache"), request);
            }
        }
        return null;
    }

    private static CacheOptions options(JsonNode request) {
        CacheOptions options = CacheOptions.defaults().within(millis(request.get("within")));
        if (request.has("maxEntries")) {
            options = options.maxEntries(request.get("maxEntries").intValue());
        }
        if (request.has("ttl")) {
            options = options.ttl(millis(request.get("ttl")));
        }
        return request.has("serveStale") ? options.serveStale() : options;
    }

    private @Nullable Object use(Cache<@Nullable String> cache, JsonNode request) {
        return switch (request.get("op").stringValue()) {
            case "load" -> get(cache, request);
            case "purge" -> confirmed(() -> cache.purge(keys(request)));
            case "clear" -> confirmed(cache::clear);
            default -> {
                var stats = cache.stats();
                yield new CacheHandle.Stats(
                        stats.hits(),
                        stats.misses(),
                        stats.bypassed(),
                        stats.unconfirmed(),
                        stats.size(),
                        cache.isConnected());
            }
        };
    }

    private @Nullable String get(Cache<@Nullable String> cache, JsonNode request) {
        String result = null;
        for (int k = request.path("times").asInt(1); k > 0; k--) {
            result = cache.get(request.get("key").asString(), _ -> load(request.get("value")));
        }
        return result;
    }

    private @Nullable String load(JsonNode given) {
        if (given.isNull()) {
            return null;
        }
        String value = given.stringValue();
        JavaDriver.refuse(value);
        if (value.startsWith("hold")) {
            held.computeIfAbsent(value, _ -> new CompletableFuture<>()).join();
            held.remove(value);
        }
        return value;
    }

    private static List<String> keys(JsonNode request) {
        return request.has("keys")
                ? request.get("keys").valueStream().map(JsonNode::asString).toList()
                : IntStream.range(0, request.get("count").intValue())
                        .mapToObj(String::valueOf)
                        .toList();
    }

    /// Java has no type for a wait that was not reached, so the message shows it.
    private static boolean confirmed(Runnable purge) {
        try {
            purge.run();
            return true;
        } catch (RumorException e) {
            String message = String.valueOf(e.getMessage());
            throw message.contains(" is stored, but ") ? new Driver.ClientFailure("wait", message) : e;
        }
    }

    private static Duration millis(JsonNode number) {
        return Duration.ofMillis(number.longValue());
    }
}
