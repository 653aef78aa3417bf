package dev.rumor.keys.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CompiledCacheTest {

    private final CompiledCache<Integer> cache = new CompiledCache<>(10);

    @Test
    void theLeastRecentlyUsedEntryMakesRoom() {
        cache.put("a", 1, 4);
        cache.put("b", 2, 4);
        cache.get("a");
        cache.put("c", 3, 4);
        cache.put("c", 4, 6);
        assertThat(Stream.of("a", "b", "c").map(cache::get)).containsExactly(1, null, 4);
    }

    @Test
    void anEntryThatOutgrowsTheCacheRemovesOnlyItself() {
        cache.put("a", 1, 4);
        cache.put("b", 2, 4);
        cache.put("b", 2, 11);
        assertThat(Stream.of("a", "b").map(cache::get)).containsExactly(1, null);
    }
}
