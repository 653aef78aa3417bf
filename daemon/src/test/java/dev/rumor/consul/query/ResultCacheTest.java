package dev.rumor.consul.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.consul.index.ContentVersion;
import dev.rumor.http.Worker;
import org.junit.jupiter.api.Test;

class ResultCacheTest {

    private final ResultCache cache = new ResultCache(25_000);

    private QueryResult get(String key, Object source, int bytes) {
        return cache.get(
                        key,
                        source,
                        () -> Worker.RESPONSES.run(() -> QueryResult.json(new byte[bytes], ContentVersion.NONE)))
                .join();
    }

    @Test
    void aResultIsKeptUntilItsSourceChangesOrItIsTheOldestInAFullCache() {
        QueryResult first = get("a", "old", 10_000);
        QueryResult second = get("b", "old", 10_000);
        assertThat(get("a", "old", 10_000)).isSameAs(first);
        get("c", "old", 10_000);
        get("too large", "old", 30_000);

        assertThat(get("a", "old", 10_000)).isSameAs(first);
        assertThat(get("b", "old", 10_000)).isNotSameAs(second);
        assertThat(get("a", "new", 10_000)).isNotSameAs(first);
    }
}
