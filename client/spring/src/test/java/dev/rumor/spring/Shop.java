package dev.rumor.spring;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// An application whose methods run the code that a test passes to them.
@EnableAutoConfiguration
@Import(Shop.Rows.class)
class Shop {

    @EnableCaching
    static class Caching {}

    static ConfigurableApplicationContext start(Class<?> configuration, String... arguments) {
        return new SpringApplicationBuilder(configuration, Shop.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .run(arguments);
    }

    @Bean
    DataSource dataSource() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @CacheConfig(cacheNames = "rows")
    static class Rows {

        @Cacheable(key = "#p0", unless = "#result == 'unwanted'")
        String find(Object key, Supplier<String> load) {
            return load.get();
        }

        @Cacheable(key = "#p0", sync = true)
        String findOnce(Object key, Supplier<String> load) {
            return load.get();
        }

        @Cacheable(key = "#p0")
        Optional<String> findOptional(Object key, Optional<String> value) {
            return value;
        }

        @Cacheable(key = "#p0")
        CompletableFuture<String> findLater(Object key, CompletableFuture<String> value) {
            return value;
        }

        @Cacheable(key = "#p0", sync = true)
        CompletableFuture<String> findOnceLater(Object key, CompletableFuture<String> value) {
            return value;
        }

        @CachePut(key = "#p0")
        String put(Object key, String value) {
            return value;
        }

        @CacheEvict(key = "#p0")
        void evict(Object key) {}

        @CacheEvict(allEntries = true)
        void clear() {}

        @CacheEvict(key = "#p0")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void save(Object key, Runnable change) {
            change.run();
        }

        @CacheEvict(key = "#p0", beforeInvocation = true)
        @Transactional
        void evictAndSave(Object key, Runnable change) {
            change.run();
        }

        @CacheEvict(allEntries = true, beforeInvocation = true)
        CompletableFuture<String> clearAndSaveLater(CompletableFuture<String> change) {
            return change;
        }
    }
}
