package dev.rumor.spring;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.RumorClient;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ConfigurableApplicationContext;

/// The annotations and the interface `Cache`, outside transactions.
class CachingTest {

    @AutoClose
    private static final ConfigurableApplicationContext CONTEXT = Shop.start(Shop.Caching.class, "--rumor.url=none");

    private final Shop.Rows rows = CONTEXT.getBean(Shop.Rows.class);
    private final CacheManager manager = CONTEXT.getBean(CacheManager.class);
    private final Cache kept = manager.getCache("rows");

    record Page(String language, int number) {}

    record Login(String name) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Login that && name.equalsIgnoreCase(that.name);
        }

        @Override
        public int hashCode() {
            return name.length();
        }
    }

    @BeforeEach
    void empty() {
        rows.clear();
    }

    private String find(Object key, String loaded) {
        return rows.find(key, () -> loaded);
    }

    @Test
    void aValueStaysUntilItsKeyIsEvicted() {
        find(1, "old");
        find(2, null);
        assertThat(find(1, "new")).isEqualTo("old");
        rows.evict(1);
        assertThat(find(1, "new")).isEqualTo("new");
        assertThat(find(2, "new")).isNull();
    }

    @Test
    void anOptionalIsCachedWithAndWithoutAValue() {
        for (Optional<String> value : List.of(Optional.of("old"), Optional.<String>empty())) {
            rows.findOptional(value.isPresent(), value);
            assertThat(rows.findOptional(value.isPresent(), Optional.of("new"))).isEqualTo(value);
        }
    }

    @Test
    void aPurgeDuringALoadDiscardsItsValue() {
        Supplier<String> overtaken = () -> {
            rows.evict(1);
            return "old";
        };
        rows.find(1, overtaken);
        assertThat(kept.get(1)).isNull();
        rows.findOnce(1, overtaken);
        assertThat(rows.findOnce(1, () -> "new")).isEqualTo("new");
        assertThat(rows.findOnce(1, () -> "newer")).isEqualTo("new");
    }

    @Test
    void aPutAfterAnAbandonedMissPurgesAndStoresNothing() {
        Supplier<String> failing = () -> {
            throw new IllegalStateException("no database");
        };
        find(1, "unwanted");
        assertThatThrownBy(() -> rows.findOnce(1, failing)).hasMessage("no database");
        assertThatThrownBy(() -> rows.find(1, failing)).hasMessage("no database");
        CompletableFuture.runAsync(() -> find(1, "old")).join();
        rows.put(1, "put");
        assertThat(find(1, "new")).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFutureFillsOnAnotherThreadUnlessItWasOvertaken(boolean sync) {
        BiFunction<Object, CompletableFuture<String>, CompletableFuture<String>> find =
                sync ? rows::findOnceLater : rows::findLater;
        CompletableFuture<String> overtaken = new CompletableFuture<>();
        CompletableFuture<String> current = new CompletableFuture<>();
        CompletableFuture<String> first = find.apply(1, overtaken);
        rows.evict(1);
        CompletableFuture<String> second = find.apply(1, current);
        current.completeAsync(() -> "new");
        assertThat(second.join()).isEqualTo("new");
        overtaken.completeAsync(() -> "old");
        assertThat(first.join()).isEqualTo("old");
        assertThat(find.apply(1, completedFuture("newer")).join()).isEqualTo("new");
    }

    @Test
    void anEarlyClearIsRepeatedWhenItsFutureCompletes() {
        CompletableFuture<String> change = new CompletableFuture<>();
        CompletableFuture<String> result = rows.clearAndSaveLater(change);
        find(1, "old");
        change.complete("done");
        assertThat(result.join()).isEqualTo("done");
        assertThat(find(1, "new")).isEqualTo("new");
    }

    @Test
    void aKeptHandleFillsOnceAfterAMiss() {
        assertThat(kept.get(1)).isNull();
        kept.put(1, "loaded");
        assertThat(find(1, "new")).isEqualTo("loaded");
        kept.put(1, "changed");
        assertThat(kept.get(1)).isNull();
    }

    @Test
    void aThreadCannotUseTheLaterMissOfAnother() {
        kept.get(1);
        rows.evict(1);
        CompletableFuture.runAsync(() -> kept.get(1)).join();
        kept.put(1, "old");
        assertThat(kept.get(1)).isNull();
    }

    @Test
    void anAsynchronousReaderCannotUseTheLaterMissOfAnother() {
        kept.retrieve(1);
        rows.evict(1);
        kept.retrieve(1);
        kept.put(1, "old");
        assertThat(kept.get(1)).isNull();
    }

    @Test
    void aPermitEndsWithAHitAndWithItsRequest() {
        kept.get(1);
        find(1, "old");
        kept.get(1);
        kept.put(1, "changed");
        UnitOfWork.begin(this);
        assertThat(kept.get(1)).isNull();
        UnitOfWork.end(this);
        kept.put(1, "changed");
        assertThat(kept.get(1)).isNull();
    }

    @Test
    void putIfAbsentStoresOnlyAfterAMiss() {
        assertThat(kept.putIfAbsent(1, "of unknown age")).isNull();
        assertThat(kept.get(1)).isNull();
        assertThat(kept.putIfAbsent(1, "loaded")).isNull();
        assertThat(kept.putIfAbsent(1, "other").get()).isEqualTo("loaded");
    }

    static Stream<Arguments> keys() {
        return Stream.of(
                Arguments.of(42, "42"),
                Arguments.of(42L, "42"),
                Arguments.of("42", "42"),
                Arguments.of(DayOfWeek.MONDAY, "MONDAY"),
                Arguments.of(new UUID(0, 1), "00000000-0000-0000-0000-000000000001"),
                Arguments.of(LocalDate.of(2030, 1, 2), "2030-01-02"),
                Arguments.of(SimpleKey.EMPTY, "[]"),
                Arguments.of(new SimpleKey(1, "a,b", null, new int[] {2}), "[1,\"a,b\",null,[2]]"),
                Arguments.of(List.of(new Page("de", 3)), "[[\"Page\",\"de\",3]]"));
    }

    @ParameterizedTest
    @MethodSource("keys")
    void otherProgramsPurgeAKeyByItsText(Object key, String text) {
        find(key, "old");
        assertThat(find(key, "new")).isEqualTo("old");
        CONTEXT.getBean(RumorClient.class).cache("rows").purge(text);
        assertThat(find(key, "new")).isEqualTo("new");
    }

    @Test
    void keysWithTheSameTextNeverShareAValue() {
        find(1, "int");
        assertThat(find(1L, "long")).isEqualTo("long");
        assertThat(rows.findOnce("1", () -> "text")).isEqualTo("text");
        assertThat(find(1, "new")).isEqualTo("int");
    }

    static List<Object> keysWithoutText() {
        return List.of(new Object(), new Login("Ada"), new SimpleKey(1, Set.of(2)), 0.5, "");
    }

    @ParameterizedTest
    @MethodSource("keysWithoutText")
    void theEvictionOfAKeyWithoutTextClearsTheCache(Object key) {
        find(key, "old");
        find(1, "old");
        assertThat(find(key, "new")).isEqualTo("old");
        rows.evict(key);
        assertThat(List.of(find(key, "new"), find(1, "new"))).containsOnly("new");
    }

    @Test
    void namesThatTheDaemonRefusesStayApart() {
        List<String> names = List.of("a:b", "a/b", "a_b", "..", "", "x".repeat(70), "x".repeat(71));
        names.forEach(name -> manager.getCache(name).get(1, () -> name));
        assertThat(names.stream().map(name -> manager.getCache(name).get(1, String.class)))
                .isEqualTo(names);
    }
}
