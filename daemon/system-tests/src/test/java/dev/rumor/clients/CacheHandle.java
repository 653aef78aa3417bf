package dev.rumor.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.clients.Driver.Pending;
import dev.rumor.node.TestTimeout;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cache in the process of a [Driver].
record CacheHandle(Driver driver, String name) {

    record Stats(long hits, long misses, long bypassed, long unconfirmed, long size, boolean connected) {

        long reads() {
            return hits + misses + bypassed;
        }
    }

    /// A `get` whose `load` has begun, and waits.
    record HeldLoad(Pending get, String value) {

        void finish() {
            get.driver().call("finish", "value", value);
            assertThat(get.join().stringValue()).isEqualTo(value);
        }
    }

    private static final AtomicLong VALUES = new AtomicLong();

    /// By default, a test fails before the deadline of a purge. So a purge that raises has not waited for it.
    ///
    /// @param options names and values in turn
    static CacheHandle open(Driver driver, String name, Object... options) {
        Stream<Object> common = Stream.of("cache", name, "within", 2 * TestTimeout.LIMIT.toMillis());
        driver.call("cache", Stream.concat(common, Stream.of(options)).toArray());
        return new CacheHandle(driver, name);
    }

    /// @param value the result of `load`, if the cache calls it
    @Nullable
    String get(Object key, @Nullable String value) {
        return Driver.text(driver.call("load", "cache", name, "key", key, "value", value))
                .orElse(null);
    }

    /// Reads the key with a value that no `load` has had before, and returns whether the cache has used an older one.
    boolean has(Object key) {
        String value = "value " + VALUES.incrementAndGet();
        return !value.equals(get(key, value));
    }

    /// Returns when a read of each key has been a hit.
    CacheHandle fill(Object... keys) {
        await("hits in " + name)
                .pollInSameThread()
                .until(() -> Stream.of(keys).filter(this::has).count() == keys.length);
        return this;
    }

    Pending beginGet(String key, String value) {
        return driver.begin("load", "cache", name, "key", key, "value", value);
    }

    HeldLoad hold(String key) {
        String value = "hold " + VALUES.incrementAndGet();
        Pending get = beginGet(key, value);
        await("a load of " + key)
                .pollInSameThread()
                .until(() -> driver.call("held", "value", value).booleanValue());
        return new HeldLoad(get, value);
    }

    Pending beginPurge(Object... keys) {
        return driver.begin("purge", "cache", name, "keys", List.of(keys));
    }

    /// Returns when the purge is confirmed.
    void purge(Object... keys) {
        await().pollInSameThread()
                .ignoreExceptionsMatching(CacheHandle::isAbsence)
                .until(() -> beginPurge(keys).join() != null);
    }

    /// A purge does not wait for an absent host, and a busy machine can make a host absent for a moment.
    static boolean isAbsence(Throwable failure) {
        return Stream.of("the host is absent", "may lack consumers")
                .anyMatch(String.valueOf(failure.getMessage())::contains);
    }

    void purgeNumbersBelow(int count) {
        driver.begin("purge", "cache", name, "count", count).join();
    }

    void clear() {
        driver.begin("clear", "cache", name).join();
    }

    Stats stats() {
        return Driver.JSON.treeToValue(driver.call("stats", "cache", name), Stats.class);
    }

    CacheHandle awaitConnected(boolean expected) {
        await(name + " connected: " + expected).pollInSameThread().until(() -> stats().connected() == expected);
        return this;
    }
}
