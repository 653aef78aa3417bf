package dev.rumor.spring;

import dev.rumor.client.CacheOptions;
import dev.rumor.client.RumorClient;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.Filter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.transaction.TransactionManager;

/// Offers a [RumorClient], and a [CacheManager] unless the application has chosen another one.
@AutoConfiguration(
        beforeName = {
            "org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration",
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration"
        })
public final class RumorAutoConfiguration {

    RumorAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    RumorClient rumorClient(Environment environment) {
        Map<String, String> variables = new HashMap<>(System.getenv());
        Map.of("rumor.token-file", "RUMOR_TOKEN_FILE", "rumor.node", "RUMOR_NODE", "rumor.url", "RUMOR_URL")
                .forEach((setting, variable) -> Binder.get(environment)
                        .bind(setting, String[].class)
                        .ifBound(values -> variables.put(variable, String.join(",", values))));
        return RumorClient.create(variables);
    }

    @ConfigurationProperties(prefix = "rumor.cache", ignoreUnknownFields = false)
    record Settings(
            @Nullable Long maxEntries,
            @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration ttl,
            boolean serveStale) {

        CacheOptions options() {
            CacheOptions options = serveStale ? CacheOptions.defaults().serveStale() : CacheOptions.defaults();
            return options.maxEntries(maxEntries == null ? options.maxEntries() : maxEntries)
                    .ttl(ttl == null ? options.ttl() : ttl);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBean(CacheAspectSupport.class)
    @ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
    @ConditionalOnProperty(name = "spring.cache.type", havingValue = "rumor", matchIfMissing = true)
    @EnableConfigurationProperties(Settings.class)
    static class Caching {

        @Bean
        RumorCacheManager cacheManager(RumorClient client, Settings settings, Environment environment) {
            RumorCacheManager manager = new RumorCacheManager(client, settings.options());
            Binder.get(environment)
                    .bind("spring.cache.cache-names", Bindable.listOf(String.class))
                    .ifBound(names -> names.forEach(manager::getCache));
            return manager;
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static EarlyEvictions rumorEarlyEvictions() {
            return new EarlyEvictions();
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(TransactionManager.class)
        static class WithTransactions {

            @Bean
            static TransactionTracker rumorTransactionTracker() {
                return new TransactionTracker();
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
        static class WithServlets {

            /// With `spring.jpa.open-in-view`, a persistence context is as old as its request.
            @Bean
            FilterRegistrationBean<Filter> rumorRequestTracker() {
                FilterRegistrationBean<Filter> registration =
                        new FilterRegistrationBean<>((request, response, chain) -> {
                            UnitOfWork.begin(request);
                            try {
                                chain.doFilter(request, response);
                            } finally {
                                UnitOfWork.end(request);
                            }
                        });
                registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
                return registration;
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(MeterRegistry.class)
        static class WithMicrometer {

            @Bean
            CacheMeters rumorCacheMeters(RumorCacheManager manager) {
                return new CacheMeters(manager);
            }
        }
    }
}
