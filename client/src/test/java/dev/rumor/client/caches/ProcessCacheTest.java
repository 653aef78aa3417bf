package dev.rumor.client.caches;

import static dev.rumor.client.caches.FakeCacheNode.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.CacheOptions;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The values and loads of one cache that has a lease.
class ProcessCacheTest {

    private final List<List<String>> sent = new CopyOnWriteArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final ProcessCache<String> cache = connected(CacheOptions.defaults());

    private ProcessCache<String> connected(CacheOptions options) {
        ProcessCache<String> created = new ProcessCache<>(options, sent::add, nanos::get);
        created.leaseBegins(() -> true);
        return created;
    }

    private record Read(CompletableFuture<Supplier<String>> load, CompletableFuture<String> result) {
        String finish(String value) {
            load.complete(() -> value);
            return result.join();
        }
    }

    /// Returns when the read waits, either in its own load or for another one.
    private Read begin(String key) {
        Read read = new Read(new CompletableFuture<>(), new CompletableFuture<>());
        Thread thread = DaemonThreads.start(
                "reader",
                () -> read.result.completeAsync(
                        () -> cache.get(key, k -> read.load.join().get()), Runnable::run));
        patiently()
                .until(() -> Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("join")));
        return read;
    }

    static Stream<Named<Consumer<ProcessCache<String>>>> overtakers() {
        return Stream.of(
                Named.of("an own purge", cache -> cache.purge("a")),
                Named.of("a received purge", cache -> cache.forget("a")),
                Named.of("a clear", ProcessCache::clear),
                Named.of("a new lease", cache -> cache.leaseBegins(() -> true)));
    }

    @Test
    void aValueAndNullAreLoadedOnce() {
        assertThat(cache.get("a", key -> key + "1")).isEqualTo("a1");
        assertThat(cache.get("a", key -> "other")).isEqualTo("a1");
        assertThat(cache.get("b", key -> null)).isNull();
        assertThat(cache.get("b", key -> "other")).isNull();
        assertThat(cache.get("b", key -> "other")).isNull();
        assertThat(cache.stats().hits()).isEqualTo(3);
        assertThat(cache.stats().misses()).isEqualTo(2);
        assertThat(cache.stats().size()).isEqualTo(2);
    }

    @Test
    void concurrentMissesShareALoad() {
        Read first = begin("a");
        Read second = begin("a");
        assertThat(first.finish("first")).isEqualTo("first");
        assertThat(second.finish("second")).isEqualTo("first");
    }

    @Test
    void aLoadThatHangsDoesNotBlockItsKey() {
        Read hung = begin("a");
        nanos.addAndGet(11_000_000_000L);
        assertThat(begin("a").finish("second")).isEqualTo("second");
        assertThat(cache.get("a", key -> "unused")).isEqualTo("second");
        assertThat(hung.finish("first")).isEqualTo("first");
    }

    @Test
    void anExceptionIsSharedButNotCached() {
        RuntimeException failure = new IllegalStateException("the database is down");
        Read first = begin("a");
        Read second = begin("a");
        first.load.complete(() -> {
            throw failure;
        });
        assertThatThrownBy(first.result::join).cause().isSameAs(failure);
        assertThatThrownBy(second.result::join).cause().isSameAs(failure);
        assertThat(cache.get("a", key -> "new")).isEqualTo("new");
    }

    @ParameterizedTest
    @MethodSource("overtakers")
    void anOvertakenLoadIsNeitherSharedNorStored(Consumer<ProcessCache<String>> overtaker) {
        Read old = begin("a");
        overtaker.accept(cache);
        Read later = begin("a");
        assertThat(old.finish("old")).isEqualTo("old");
        Read joined = begin("a");
        assertThat(later.finish("new")).isEqualTo("new");
        assertThat(joined.finish("unused")).isEqualTo("new");
        assertThat(cache.get("a", key -> "unused")).isEqualTo("new");
    }

    @Test
    void aPurgeOfAnotherKeySpoilsNothing() {
        Read read = begin("a");
        Lookup<String> miss = cache.lookup("b", ProcessCache::moment);
        cache.purge("c");
        read.finish("1");
        miss.fill("2");
        assertThat(cache.lookup("a", ProcessCache::moment).value()).isEqualTo("1");
        assertThat(cache.lookup("b", ProcessCache::moment).value()).isEqualTo("2");
    }

    @Test
    void aLoadCanReadItsOwnKey() {
        assertThat(cache.get("a", key -> cache.get("a", inner -> "inner") + cache.get("b", inner -> "b")))
                .isEqualTo("innerb");
        assertThat(cache.lookup("a", ProcessCache::moment).value()).isEqualTo("innerb");
        assertThat(cache.lookup("b", ProcessCache::moment).value()).isEqualTo("b");
    }

    @Test
    void twoLoadsCanReadEachOthersKey() {
        Read a = begin("a");
        Read b = begin("b");
        a.load.complete(() -> cache.get("b", key -> "x"));
        b.load.complete(() -> cache.get("a", key -> "x"));
        assertThat(a.result).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("x");
        assertThat(b.result).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("x");
    }

    @Test
    void aMissPermitsOneFill() {
        Lookup<String> miss = cache.lookup("a", ProcessCache::moment);
        assertThat(miss.isHit()).isFalse();
        miss.fill("first");
        miss.fill("second");
        cache.lookup("a", ProcessCache::moment).fill("third");
        assertThat(cache.lookup("a", ProcessCache::moment).isHit()).isTrue();
        assertThat(cache.lookup("a", ProcessCache::moment).value()).isEqualTo("first");
    }

    @ParameterizedTest
    @MethodSource("overtakers")
    void anOvertakenFillStoresNothing(Consumer<ProcessCache<String>> overtaker) {
        Lookup<String> miss = cache.lookup("a", ProcessCache::moment);
        overtaker.accept(cache);
        miss.fill("old");
        assertThat(cache.lookup("a", ProcessCache::moment).isHit()).isFalse();
    }

    @Test
    void withoutALeaseNothingIsSharedOrStored() {
        cache.leaseBegins(() -> false);
        Read first = begin("a");
        assertThat(begin("a").finish("second")).isEqualTo("second");
        first.finish("first");
        Lookup<String> bypass = cache.lookup("a", ProcessCache::moment);
        cache.leaseBegins(() -> true);
        bypass.fill("old");
        assertThat(cache.stats().bypassed()).isEqualTo(3);
        assertThat(cache.stats().size()).isZero();
    }

    @Test
    void aConcurrentClearDoesNotUndoAPurge() {
        CompletableFuture<Void> clears = CompletableFuture.runAsync(
                () -> IntStream.range(0, 20_000).forEach(k -> cache.forget("")), DaemonThreads.POOL);
        do {
            long began = ProcessCache.moment();
            cache.forget("a");
            cache.lookup("a", () -> began).fill("old");
            assertThat(cache.lookup("a", () -> began).isHit()).isFalse();
        } while (!clears.isDone());
    }

    @Test
    void keysThatOneBatchCannotNameClearTheCache() {
        List<String> many =
                IntStream.rangeClosed(0, 4_096).mapToObj(k -> "k" + k).toList();
        for (List<String> keys : List.of(many, List.of("b", ""), List.of("\uD800"), List.of("x".repeat(500_001)))) {
            cache.get("a", key -> "old");
            cache.purge(keys);
            assertThat(cache.stats().size()).isZero();
        }
        cache.purge();
        assertThat(sent).hasSize(4).containsOnly(List.of(""));
    }

    @Test
    void theOptionsLimitTheSizeAndTheAge() {
        ProcessCache<String> small = connected(CacheOptions.defaults().maxEntries(10));
        IntStream.range(0, 100).forEach(k -> small.get("k" + k, key -> key));
        assertThat(small.stats().size()).isEqualTo(10);

        cache.get("a", key -> "old");
        nanos.addAndGet(Duration.ofSeconds(299).toNanos());
        assertThat(cache.get("a", key -> "new")).isEqualTo("old");
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(cache.get("a", key -> "new")).isEqualTo("new");
    }

    @Test
    void invalidOptionsNameTheirLimit() {
        CacheOptions options = CacheOptions.defaults();
        assertThatThrownBy(() -> options.maxEntries(0)).hasMessage("maxEntries must be at least 1, not 0");
        assertThatThrownBy(() -> options.ttl(Duration.ZERO)).hasMessageContaining("must be positive");
        assertThatThrownBy(() -> options.within(Duration.ZERO)).hasMessageContaining("1 ms to 24 h");
    }
}
