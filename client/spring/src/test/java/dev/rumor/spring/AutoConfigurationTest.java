package dev.rumor.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.CacheOptions;
import dev.rumor.client.RumorClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;

class AutoConfigurationTest {

    private static final String LOCAL = "--rumor.url=none";

    private final MeterRegistry registry = new SimpleMeterRegistry();

    static class NoCaching {}

    @EnableCaching
    static class OwnManager {
        @Bean
        CacheManager own() {
            return new ConcurrentMapCacheManager();
        }
    }

    @Test
    void theApplicationCanChooseAnotherCacheOrNone() {
        try (var own = Shop.start(OwnManager.class, LOCAL);
                var simple = Shop.start(Shop.Caching.class, LOCAL, "--spring.cache.type=simple");
                var none = Shop.start(NoCaching.class, LOCAL)) {
            assertThat(own.getBean(CacheManager.class)).isInstanceOf(ConcurrentMapCacheManager.class);
            assertThat(simple.getBean(CacheManager.class)).isInstanceOf(ConcurrentMapCacheManager.class);
            assertThat(none.getBeansOfType(CacheManager.class)).isEmpty();
            assertThat(none.getBeansOfType(RumorClient.class)).hasSize(1);
        }
    }

    @Test
    void theSettingsReachTheCaches() {
        try (var context = Shop.start(
                Shop.Caching.class,
                LOCAL,
                "--spring.cache.cache-names=rows",
                "--rumor.cache.max-entries=7",
                "--rumor.cache.ttl=30",
                "--rumor.cache.serve-stale=true")) {
            CacheManager manager = context.getBean(CacheManager.class);
            CacheOptions options = CacheOptions.defaults()
                    .maxEntries(7)
                    .ttl(Duration.ofSeconds(30))
                    .serveStale();
            assertThat(manager.getCacheNames()).containsExactly("rows");
            assertThat(context.getBean(RumorClient.class).cache("rows", options))
                    .isSameAs(manager.getCache("rows").getNativeCache());
        }
    }

    @ParameterizedTest
    @CsvSource({"max-entries=0, at least 1", "ttl=-1s, must be positive", "max-entires=5, rumor.cache.max-entires"})
    void aBadSettingStopsTheStart(String setting, String message) {
        assertThatThrownBy(() -> Shop.start(Shop.Caching.class, LOCAL, "--rumor.cache." + setting))
                .rootCause()
                .hasMessageContaining(message);
    }

    @Test
    void aCacheThatIsCreatedLaterHasMeters() {
        try (var context = Shop.start(Shop.Caching.class, LOCAL)) {
            context.getBean(MeterBinder.class).bindTo(registry);
            for (int read = 0; read < 3; read++) {
                context.getBean(Shop.Rows.class).find(1, () -> "value");
            }
            assertThat(gets("hit")).isEqualTo(2);
            assertThat(gets("miss")).isEqualTo(1);
            assertThat(registry.get("cache.size").gauge().value()).isEqualTo(1);
        }
    }

    @Test
    void withoutADaemonReadsBypassAndAFailedPurgeIsOnlyCounted() throws Exception {
        try (Socket closedPort = new Socket()) {
            closedPort.bind(new InetSocketAddress("127.0.0.1", 0));
            try (var context = Shop.start(Shop.Caching.class, "--rumor.node=127.0.0.1:" + closedPort.getLocalPort())) {
                context.getBean(MeterBinder.class).bindTo(registry);
                Shop.Rows rows = context.getBean(Shop.Rows.class);
                rows.find(1, () -> "old");
                assertThat(rows.find(1, () -> "new")).isEqualTo("new");
                // A closed client fails at once, so the test need not wait for the deadline.
                context.getBean(RumorClient.class).close();
                rows.evict(1);
                assertThat(gets("bypassed")).isEqualTo(2);
                assertThat(registry.get("cache.purges.unconfirmed")
                                .functionCounter()
                                .count())
                        .isEqualTo(1);
            }
        }
    }

    private double gets(String result) {
        return registry.get("cache.gets")
                .tags("cache", "rows", "result", result)
                .functionCounter()
                .count();
    }
}
