package dev.rumor.trial.caches;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.rumor.client.Cache;
import dev.rumor.client.CacheOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import dev.rumor.spring.RumorAutoConfiguration;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/// The [CacheProgram] of the Java client, the embedded node and Spring.
final class JavaProgram {

    private static final int CAPACITY = 200_000;
    private static final Duration TTL = Duration.ofHours(1);

    @EnableCaching
    @ImportAutoConfiguration(RumorAutoConfiguration.class)
    static class Application {}

    private final Cache<?> rows;
    private final UnaryOperator<String> rumor;
    private final UnaryOperator<String> usual;
    private int loads;

    private JavaProgram(String kind, String name) throws IOException {
        UnaryOperator<String> load = key -> key + loads++;
        Caffeine<Object, Object> caffeine =
                Caffeine.newBuilder().maximumSize(CAPACITY).expireAfterWrite(TTL);
        if (kind.equals("spring")) {
            System.setProperty("rumor.cache.max-entries", String.valueOf(CAPACITY));
            System.setProperty("rumor.cache.ttl", TTL.toString());
            CacheManager manager =
                    new AnnotationConfigApplicationContext(Application.class).getBean(CacheManager.class);
            CaffeineCacheManager local = new CaffeineCacheManager();
            local.setCaffeine(caffeine);
            rows = (Cache<?>) requireNonNull(manager.getCache(name)).getNativeCache();
            rumor = key -> cacheable(requireNonNull(manager.getCache(name)), key, load);
            usual = key -> cacheable(requireNonNull(local.getCache(name)), key, load);
        } else {
            CacheOptions options =
                    CacheOptions.defaults().maxEntries(CAPACITY).ttl(TTL).within(TestTimeout.LIMIT);
            Cache<String> cache = kind.equals("embedded")
                    ? startNode().cache(name, options)
                    : RumorClient.create().cache(name, options);
            var local = caffeine.<String, String>build();
            rows = cache;
            rumor = key -> cache.get(key, load);
            usual = key -> local.get(key, load);
        }
    }

    public static void main(String[] arguments) throws IOException {
        JavaProgram program = new JavaProgram(arguments[0], arguments[1]);
        new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .forEach(line -> System.out.println(program.run(line.split(" "))));
    }

    /// The calls of `@Cacheable`, without the proxy, which would hide the difference.
    private static String cacheable(org.springframework.cache.Cache cache, String key, UnaryOperator<String> load) {
        var hit = cache.get(key);
        if (hit != null) {
            return String.valueOf(hit.get());
        }
        String value = load.apply(key);
        cache.put(key, value);
        return value;
    }

    private static Rumor startNode() throws IOException {
        Rumor node = Rumor.start(Config.of(Map.of(
                "name",
                "e" + ProcessHandle.current().pid(),
                "ephemeral",
                "true",
                "listen",
                "127.0.0.1:0",
                "seeds",
                System.getenv("RUMOR_NODE"),
                "secret-file",
                System.getenv("SECRET_FILE"))));
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));
        return node;
    }

    private double run(String[] words) {
        return switch (words[0]) {
            case "hits" ->
                hits(words[1].equals("rumor") ? rumor : usual, Integer.parseInt(words[2]), Integer.parseInt(words[3]));
            case "purge" -> purge(Integer.parseInt(words[1]));
            case "fail" -> fail(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
            default -> {
                await().atMost(TestTimeout.LIMIT).until(rows::isConnected);
                yield 0;
            }
        };
    }

    private double hits(UnaryOperator<String> read, int size, int count) {
        String[] keys = IntStream.range(0, size)
                .mapToObj(k -> "row:" + k * 7_919L % size)
                .toArray(String[]::new);
        int passes = Math.max(1, count / size);
        while (true) {
            int before = loads;
            long start = System.nanoTime();
            for (int pass = 0; pass < passes; pass++) {
                for (String key : keys) {
                    if (read.apply(key).isEmpty()) {
                        throw new IllegalStateException("an empty value"); // the compiler must not drop the read
                    }
                }
            }
            if (loads == before) {
                return (double) (System.nanoTime() - start) / passes / size;
            }
        }
    }

    private double purge(int count) {
        List<String> keys = IntStream.range(0, count).mapToObj(k -> "row:" + k).toList();
        long start = System.nanoTime();
        rows.purge(keys);
        return (System.nanoTime() - start) / 1e6;
    }

    private double fail(int first, int end) {
        for (int k = first; k < end; k++) {
            try {
                rows.purge("row:" + k);
            } catch (RumorException expected) {
                continue;
            }
            throw new IllegalStateException("a purge has succeeded without a daemon");
        }
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
