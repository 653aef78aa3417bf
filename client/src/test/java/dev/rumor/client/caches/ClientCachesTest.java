package dev.rumor.client.caches;

import static dev.rumor.client.caches.FakeCacheNode.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.Cache;
import dev.rumor.client.CacheOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.caches.FakeCacheNode.FakeLink;
import dev.rumor.client.consumers.ClientProcess.Lease;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The streams and leases of the caches of one client.
class ClientCachesTest {

    private static final RumorException STOPPED = RumorException.of(ErrorCode.STOPPED, "the daemon is stopping");
    private static final CacheOptions STALE = CacheOptions.defaults().serveStale();

    private final FakeCacheNode node = new FakeCacheNode();
    private final ClientCaches caches = new ClientCaches(node);

    @AfterEach
    void close() {
        caches.close();
    }

    private Cache<String> cache(String name) {
        return caches.get(name, CacheOptions.defaults());
    }

    private FakeLink granted(String... topics) throws InterruptedException {
        FakeLink link = node.linkWith(topics);
        link.lease.grant();
        return link;
    }

    private static String read(Cache<String> cache, String loaded) {
        return cache.get("a", key -> loaded);
    }

    @Test
    void aNameHasOneCacheAndOneSetOfOptions() {
        assertThat(cache("rows")).isSameAs(cache("rows"));
        assertThatThrownBy(() -> caches.get("rows", STALE)).hasMessageContaining("rows exists with other options");
        assertThatThrownBy(() -> cache("a b")).hasMessageStartingWith("the name of a cache must be 1 to 64");
    }

    @Test
    void aCacheBypassesUntilItsDaemonGrantsALease() throws InterruptedException {
        node.outage = STOPPED;
        Cache<String> rows = cache("rows");
        assertThat(read(rows, "1")).isEqualTo("1");
        node.outage = null;
        FakeLink link = node.linkWith("cache.rows");
        assertThat(link.options.name()).isEqualTo("caches");
        assertThat(link.process.lease()).isEqualTo(Lease.ENFORCED);
        assertThat(read(rows, "2")).isEqualTo("2");
        link.lease.grant();
        assertThat(read(rows, "3")).isEqualTo("3");
        link.lease.grant();
        assertThat(read(rows, "4")).isEqualTo("3");
        assertThat(rows.stats().bypassed()).isEqualTo(2);
    }

    @Test
    void aFailureIsLoggedOnceAndOnlyAfterARead() {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("dev.rumor.client");
        logger.setFilter(line -> lines.add(line.getMessage()));
        try {
            node.outage = RumorException.of(ErrorCode.QUOTA, "a unique reason");
            Cache<String> rows = cache("rows");
            patiently().until(() -> node.failures.get() > 1);
            assertThat(lines).noneMatch(each -> each.contains("a unique reason"));
            read(rows, "value");
            int before = node.failures.get();
            patiently().until(() -> node.failures.get() > before + 2);
            assertThat(lines).containsOnlyOnce("the consumer caches has no lease: a unique reason; trying again");
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void aLapseThatNoReadHasSeenEmptiesTheCache() throws InterruptedException {
        Cache<String> rows = cache("rows");
        FakeLink link = granted("cache.rows");
        read(rows, "old");
        link.lease.expire();
        link.lease.grant();
        assertThat(read(rows, "new")).isEqualTo("new");
        link.lease.expire();
        assertThat(rows.isConnected()).isFalse();
        assertThat(read(rows, "bypassed")).isEqualTo("bypassed");
    }

    @Test
    void aRecordPurgesItsKeyAndAnythingElseClears() throws InterruptedException {
        Cache<String> rows = cache("rows");
        Cache<String> users = cache("users");
        FakeLink link = granted("cache.rows", "cache.users");
        read(users, "user");
        for (byte[] payload : new byte[][] {"a".getBytes(UTF_8), {}, {(byte) 0xff}}) {
            read(rows, "old");
            link.receive("cache.rows", "b".getBytes(UTF_8));
            assertThat(rows.stats().size()).isOne();
            link.receive("cache.rows", payload);
            assertThat(rows.stats().size()).isZero();
        }
        assertThat(users.stats().size()).isOne();
        link.receiveGap();
        assertThat(users.stats().size()).isZero();
    }

    @Test
    void aLostStreamEndsItsProcessBeforeAnotherBegins() throws InterruptedException {
        Cache<String> rows = cache("rows");
        FakeLink first = granted("cache.rows");
        read(rows, "old");
        node.outage = STOPPED;
        first.fail(STOPPED);
        patiently().until(() -> !rows.isConnected());
        node.outage = null;
        FakeLink second = granted("cache.rows");
        assertThat(node.ended).containsExactly(first.process);
        assertThat(second.process).isNotEqualTo(first.process);
        assertThat(read(rows, "new")).isEqualTo("new");
    }

    @Test
    void aFurtherCacheDoesNotUseTheLeaseOfOtherTopics() throws InterruptedException {
        cache("rows");
        FakeLink first = granted("cache.rows");
        Cache<String> users = cache("users");
        first.lease.expire();
        first.lease.grant();
        assertThat(users.isConnected()).isFalse();
        granted("cache.rows", "cache.users");
        assertThat(node.ended).containsExactly(first.process);
        assertThat(users.isConnected()).isTrue();
    }

    @Test
    void moreThan32CachesReadAllTopics() throws InterruptedException {
        IntStream.rangeClosed(0, 32).forEach(k -> cache("c" + k));
        granted("cache.*").receive("cache.foreign", new byte[0]);
        assertThat(cache("c32").isConnected()).isTrue();
    }

    @Test
    void aCacheThatServesStaleValuesKeepsThemUntilItsNextLease() throws InterruptedException {
        Cache<String> rows = caches.get("rows", STALE);
        read(rows, "bypassed");
        FakeLink first = granted("cache.rows");
        assertThat(first.options.name()).isEqualTo("caches.stale");
        assertThat(first.process.lease()).isEqualTo(Lease.SHOWN);
        first.fail(STOPPED);
        FakeLink second = node.linkWith("cache.rows");
        assertThat(rows.isConnected()).isFalse();
        read(rows, "old");
        assertThat(read(rows, "new")).isEqualTo("old");
        assertThat(node.ended).as("purges must still count the process").isEmpty();
        assertThat(second.process).isEqualTo(first.process);
        second.lease.grant();
        assertThat(read(rows, "new")).isEqualTo("new");
    }

    @Test
    void closedCachesBypassAndHaveNoLease() throws InterruptedException {
        Cache<String> rows = caches.get("rows", STALE);
        FakeLink link = granted("cache.rows");
        read(rows, "old");
        caches.close();
        patiently().until(() -> node.ended.contains(link.process));
        assertThat(read(rows, "new")).isEqualTo("new");
        assertThat(read(rows, "newer")).isEqualTo("newer");
        assertThatThrownBy(() -> rows.purge("a")).hasMessageEndingWith("the client was closed");
        assertThatThrownBy(() -> cache("later").clear()).hasMessageEndingWith("the client was closed");
    }

    @Test
    void aPurgeEndsAtItsDeadlineAndActsOnThisProcess() throws InterruptedException {
        Cache<String> rows = caches.get("rows", CacheOptions.defaults().within(Duration.ofMillis(1)));
        granted("cache.rows");
        read(rows, "old");
        assertThatThrownBy(() -> rows.purge("a", "b"))
                .hasMessage("the purge of the cache rows was not confirmed within 1 ms");
        assertThat(read(rows, "new")).isEqualTo("new");
        node.nextRequest().answer("unknown");
        assertThat(rows.stats().unconfirmed()).isOne();
    }
}
