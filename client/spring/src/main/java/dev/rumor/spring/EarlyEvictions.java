package dev.rumor.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;

/// Repeats an eviction with `beforeInvocation` after its method, because readers can store the old value meanwhile.
@SuppressWarnings("serial")
final class EarlyEvictions extends StaticMethodMatcherPointcutAdvisor {

    private static final ThreadLocal<@Nullable List<Runnable>> CURRENT = new ThreadLocal<>();

    private final CacheOperationSource annotations = new AnnotationCacheOperationSource(false);

    EarlyEvictions() {
        setAdvice((MethodInterceptor) EarlyEvictions::invoke);
        // Only the advice that exposes the invocation to AspectJ comes earlier.
        setOrder(HIGHEST_PRECEDENCE + 2);
    }

    static void runAndRepeat(Runnable eviction) {
        eviction.run();
        List<Runnable> evictions = CURRENT.get();
        if (evictions != null) {
            evictions.add(eviction);
        }
    }

    @Override
    public boolean matches(Method method, Class<?> type) {
        Collection<CacheOperation> operations = annotations.getCacheOperations(method, type);
        return operations != null
                && operations.stream()
                        .anyMatch(each -> each instanceof CacheEvictOperation evict && evict.isBeforeInvocation());
    }

    private static @Nullable Object invoke(MethodInvocation call) throws Throwable {
        List<Runnable> outer = CURRENT.get();
        List<Runnable> evictions = new ArrayList<>();
        CURRENT.set(evictions);
        try {
            Object result = call.proceed();
            return result instanceof CompletableFuture<?> future && !future.isDone()
                    ? future.whenComplete((value, failure) -> evictions.forEach(Runnable::run))
                    : result;
        } finally {
            CURRENT.set(outer);
            evictions.forEach(Runnable::run);
        }
    }
}
