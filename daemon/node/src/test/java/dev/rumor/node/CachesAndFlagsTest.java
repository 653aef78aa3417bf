package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Cache;
import dev.rumor.client.CacheOptions;
import dev.rumor.client.Flags;
import dev.rumor.client.Handling;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The caches and flags of the embedded node `n1`, and those of a client of it.
class CachesAndFlagsTest {

    private static final CacheOptions OPTIONS = CacheOptions.defaults().within(TestTimeout.LIMIT);
    private static final Map<String, Object> DEFAULTS = Map.of("checkout", true, "limit", 10);

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();
    private Rumor n1;
    private RumorClient client;

    @BeforeEach
    void start() throws IOException {
        n1 = nodes.startDurable("n1", directory);
        client = RumorClient.connect(n1.address(), TestTimeout.LIMIT);
    }

    @AfterEach
    void stop() {
        client.close();
        nodes.close();
    }

    private List<Cache<String>> caches(CacheOptions options) {
        return List.of(n1.cache("rows", options), client.cache("rows", options));
    }

    private static void fill(List<Cache<String>> caches, String value) {
        for (Cache<String> each : caches) {
            await().until(() -> each.isConnected()
                    && each.get("a", _ -> value).equals(value)
                    && each.stats().size() == 1);
        }
    }

    private static List<String> read(List<Cache<String>> caches, String loaded) {
        return caches.stream().map(each -> each.get("a", _ -> loaded)).toList();
    }

    private Handling set(String flag, String value) {
        return client.awaitHandling(client.set("flags/" + flag, value.getBytes(UTF_8)), TestTimeout.LIMIT);
    }

    @Test
    void aConfirmedPurgeHasReachedEachCache() {
        List<Cache<String>> caches = caches(OPTIONS);
        fill(caches, "v0");
        for (int k = 1; k <= 50; k++) {
            caches.get(k % 2).purge("b", "a");
            assertThat(read(caches, "v" + k)).containsOnly("v" + k);
        }
        caches.getFirst()
                .purge(IntStream.range(0, 100_000).mapToObj(k -> "k" + k).toList());
        assertThat(read(caches, "cleared")).containsOnly("cleared");
    }

    @Test
    void aValueExpires() {
        for (Cache<String> each : caches(OPTIONS.ttl(Duration.ofMillis(20)))) {
            await().until(each::isConnected);
            each.get("a", _ -> "old");
            await().until(() -> each.get("a", _ -> "new").equals("new"));
        }
    }

    @Test
    void furtherCachesGetTheirPurges() {
        for (CacheOptions options : List.of(OPTIONS, OPTIONS.serveStale())) {
            for (String name : List.of("first" + options.servesStale(), "second" + options.servesStale())) {
                List<Cache<String>> caches = List.of(n1.cache(name, options), client.cache(name, options));
                fill(caches, "old");
                n1.purge(name, List.of("a"), TestTimeout.LIMIT).join().orThrow();
                assertThat(read(caches, "new")).containsOnly("new");
            }
        }
    }

    @Test
    void aClientContinuesAfterARestartOfItsDaemon() throws IOException {
        List<Cache<String>> caches = caches(OPTIONS);
        Flags flags = client.flags("flags/", "shop", DEFAULTS);
        fill(caches, "old");
        String address = TestNodes.address(n1);
        n1.close();
        await().until(() -> caches.stream().noneMatch(Cache::isConnected));
        assertThat(read(caches, "bypassed")).containsOnly("bypassed");
        assertThatThrownBy(() -> caches.getFirst().purge("a")).hasMessageEndingWith("was closed");

        n1 = nodes.startDurable("n1", directory, "listen", address);
        fill(List.of(caches.getLast()), "new");
        assertThat(read(caches, "new")).containsOnly("new");
        caches.getLast().purge("a");
        set("limit", "20").orThrow();
        assertThat(flags.getInt("limit")).isEqualTo(20);
    }

    @Test
    void aDaemonWithoutPeersAlsoWaitsForItsCachesWhenItStops() throws IOException {
        fill(List.of(client.cache("rows", OPTIONS)), "old");
        n1.close();
        client.close();

        n1 = nodes.startDurable("n1", directory);
        assertThat(n1.consumers("").join()).isEmpty();
    }

    @Test
    void aClosedClientLeavesNoProgramBehind() {
        fill(List.of(client.cache("rows"), client.cache("pages", OPTIONS.serveStale())), "old");
        Flags flags = client.flags("flags/", "shop", DEFAULTS);
        client.close();
        assertThat(flags.isConnected()).isFalse();
        await().until(() -> n1.consumers("").join().isEmpty());
    }

    @Test
    void anInvalidValueIsRefusedForItsKeyAlone() {
        client.set("flags/limit", "secret".getBytes(UTF_8));
        List<Flags> both = List.of(n1.flags("flags/", "shop", DEFAULTS), client.flags("flags/", "shop", DEFAULTS));
        await().until(() -> both.stream().allMatch(Flags::isConnected));
        set("checkout", "off").orThrow();
        assertThat(both).allMatch(each -> !each.getBoolean("checkout") && each.getInt("limit") == 10);

        set("limit", "20").orThrow();
        assertThatThrownBy(set("limit", "secret")::orThrow)
                .hasMessageContaining("flags/limit must be an integer of 32 bits")
                .hasMessageNotContaining("secret");
        assertThat(both).allMatch(each -> each.getInt("limit") == 20);

        client.awaitHandling(client.delete("flags/limit"), TestTimeout.LIMIT).orThrow();
        assertThat(both).allMatch(each -> each.getInt("limit") == 10);
        assertThat(set("limt", "5").isHandled()).isFalse();
    }
}
