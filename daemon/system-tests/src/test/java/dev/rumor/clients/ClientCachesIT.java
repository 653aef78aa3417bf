package dev.rumor.clients;

import static dev.rumor.clients.AppHosts.call;
import static dev.rumor.clients.Driver.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.security.Token;
import dev.rumor.clients.CacheHandle.HeldLoad;
import dev.rumor.clients.CacheHandle.Stats;
import dev.rumor.clients.Driver.ClientFailure;
import dev.rumor.clients.Driver.OtherFailure;
import dev.rumor.clients.Driver.Pending;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.history.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cache is never stale, never stuck and never down, in each client and in an embedded node.
@Tag("clients")
class ClientCachesIT extends ClientScenarios {

    /// Longer than a lease.
    private static final Duration LAPSE = Duration.ofMillis(6_500);

    /// Longer than the time between two signs of life.
    private static final Duration RENEWAL = Duration.ofMillis(2_500);

    /// Some scenarios wait until a host is absent, so the failure timeout has its default.
    @Override
    String[] daemonOptions() {
        return new String[0];
    }

    /// A process cannot close a cache, so the scenarios of a language use the same one.
    private static CacheHandle rows(Driver driver) {
        return CacheHandle.open(driver, "rows-" + driver.language);
    }

    /// Runs the steps with an empty cache in two processes on different hosts.
    private void inTwoProcesses(BiConsumer<CacheHandle, CacheHandle> steps) {
        inEachLanguageAndEmbedded(language -> {
            CacheHandle writer = rows(start(language, n1));
            CacheHandle reader = rows(start(language, n2));
            withoutLapse(List.of(writer, reader), () -> {
                writer.clear();
                steps.accept(writer, reader);
            });
        });
    }

    /// A busy machine can break a lease, and steps that expect a hit then fail. This shows in a cache that nobody
    /// purges. The steps are repeated only in this case, and after a false absence.
    private static void withoutLapse(List<CacheHandle> caches, Runnable steps) {
        List<CacheHandle> witnesses = caches.stream()
                .map(each -> CacheHandle.open(each.driver(), "witness"))
                .toList();
        await("steps without a lapse").pollInSameThread().until(() -> {
            Stream.concat(caches.stream(), witnesses.stream()).forEach(each -> each.awaitConnected(true));
            witnesses.forEach(each -> each.fill("lease"));
            try {
                steps.run();
                return true;
            } catch (AssertionError | RuntimeException e) {
                if (!CacheHandle.isAbsence(e) && witnesses.stream().allMatch(each -> each.has("lease"))) {
                    throw e;
                }
                return false;
            }
        });
    }

    private static void assertPurged(CacheHandle cache, Object... keys) {
        assertThat(Stream.of(keys).filter(cache::has)).as("stale keys").isEmpty();
    }

    private static void assertKept(CacheHandle cache, Object... keys) {
        assertThat(Stream.of(keys).filter(cache::has)).as("kept keys").containsExactly(keys);
    }

    private static void assertBypassed(CacheHandle cache, String key) {
        long before = cache.stats().bypassed();
        assertPurged(cache, key, key);
        assertThat(cache.stats().bypassed()).as("bypassed reads").isEqualTo(before + 2);
    }

    /// Returns the error.
    private static ClientFailure assertUnconfirmed(CacheHandle cache, String key) {
        long before = cache.stats().unconfirmed();
        ClientFailure failure = assertThatExceptionOfType(ClientFailure.class)
                .isThrownBy(() -> cache.beginPurge(key).join())
                .actual();
        assertThat(cache.stats().unconfirmed()).as("unconfirmed purges").isEqualTo(before + 1);
        return failure;
    }

    private static void pause(Duration duration) {
        await().pollDelay(duration).until(() -> true);
    }

    @Test
    void aPurgeRemovesItsKeysFromEachProcess() {
        inTwoProcesses((writer, reader) -> {
            List<CacheHandle> both = List.of(writer, reader);
            both.forEach(each -> each.fill("a", "b", "c", "42", "kept"));
            writer.purge("a");
            both.forEach(each -> assertPurged(each, "a"));
            reader.purge("b", "c", 42);
            writer.purge();
            both.forEach(each -> assertPurged(each, "b", "c", 42));
            both.forEach(each -> assertKept(each, "a", "42", "kept"));

            writer.clear();
            both.forEach(each -> assertThat(each.stats().size()).isZero());
            both.forEach(each -> assertPurged(each, "a", "kept"));
        });
    }

    @Test
    void theCommandHttpAndABroadcastPurgeToo() {
        inTwoProcesses((_, reader) -> {
            String topic = "cache." + reader.name();
            reader.fill("a", "b", "c", "d", "e", "kept");
            hosts.succeed(n3, "purge", reader.name(), "a", "b", "--within=5m");
            assertPurged(reader, "a", "b");
            post(reader.name() + "/purge", "[\"c\",\"d\"]");
            assertPurged(reader, "c", "d");
            hosts.succeed(n3, "broadcast", "--topic", topic, "e", "--wait=handled", "--within=5m");
            assertPurged(reader, "e");
            assertKept(reader, "kept");

            post(reader.name() + "/clear", "");
            assertPurged(reader, "kept");
            for (byte[] payload : List.of(new byte[0], new byte[] {(byte) 0xff})) {
                reader.fill("kept");
                call(n3, client -> client.broadcastHandled(topic, payload, TestTimeout.LIMIT))
                        .orThrow();
                assertPurged(reader, "kept");
            }
        });
    }

    private void post(String path, String body) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + n3.httpAddress() + "/v1/caches/" + path + "?within=5m"))
                    .version(HttpClient.Version.HTTP_1_1)
                    .header(
                            "Authorization",
                            "Bearer " + Token.read(hosts.appToken).bearer())
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            HttpResponse<String> response = http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                    .join();
            assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void concurrentMissesShareALoadUnlessAPurgeHasOvertakenIt() {
        inTwoProcesses((writer, reader) -> {
            HeldLoad shared = reader.hold("shared");
            Pending waiter = join(reader, "shared", "second load");
            writer.purge("other");
            shared.finish();
            assertThat(waiter.join().stringValue()).isEqualTo(shared.value());
            assertKept(reader, "shared");

            overtake(reader, "by another process", writer::purge);
            overtake(reader, "by its own process", reader::purge);
            overtake(reader, "by a clear", _ -> writer.clear());
        });
    }

    /// Returns when the cache has counted the read.
    private static Pending join(CacheHandle cache, String key, String value) {
        long before = cache.stats().reads();
        Pending get = cache.beginGet(key, value);
        await("a waiter").pollInSameThread().until(() -> cache.stats().reads() > before);
        return get;
    }

    private static void overtake(CacheHandle cache, String key, Consumer<String> purge) {
        HeldLoad old = cache.hold(key);
        Pending early = join(cache, key, "new");
        purge.accept(key);
        Pending late = join(cache, key, "new");
        old.finish();
        assertThat(late.join().stringValue()).as(key).isEqualTo("new");
        // This read began before the purge, so both values are correct.
        assertThat(early.join().stringValue()).as(key).isIn(old.value(), "new");
        assertThat(cache.get(key, "not stored")).as(key).isEqualTo("new");

        purge.accept(key);
        HeldLoad alone = cache.hold(key);
        purge.accept(key);
        alone.finish();
        assertPurged(cache, key);
    }

    @Test
    void anyTextIsAKey() {
        Object[] keys = {" ", "a\nb", "nul\0", "\"\\", "%41", "grüße 😀", "\ufeffa", "a\u2028", "__proto__", "*"};
        inTwoProcesses((writer, reader) -> {
            reader.fill(keys).fill("a", "A");
            writer.purge(keys);
            assertPurged(reader, keys);
            assertKept(reader, "a", "A");

            // No record can name these keys. The last two exceed the limits of a payload and of the queue.
            for (String key : List.of("", "\ud800", "€".repeat(400_000), "k".repeat(500_001))) {
                reader.fill(key);
                writer.purge(key);
                assertThat(reader.has(key))
                        .as("a key of %d characters", key.length())
                        .isFalse();
            }
        });
    }

    @Test
    void manyKeysTravelTogetherAndTooManyBecomeAClear() {
        inTwoProcesses((writer, reader) -> {
            Object[] keys = IntStream.range(0, 20).boxed().toArray();
            reader.fill(keys).fill(4_095, 99_999, "kept");
            List<Pending> purges = Stream.of(keys).map(writer::beginPurge).toList();
            for (int k = keys.length - 1; k >= 0; k--) {
                purges.get(k).join();
                assertPurged(reader, k);
            }

            writer.purgeNumbersBelow(4_096);
            assertPurged(reader, 0, 4_095);
            assertKept(reader, 99_999, "kept");
            writer.purgeNumbersBelow(100_000);
            assertPurged(reader, 0, 99_999, "kept");
        });
    }

    @Test
    void countsHitsAndMissesAndStoresNullButNoException() {
        inTwoProcesses((_, reader) -> {
            Stats before = reader.stats();
            assertThat(reader.get("none", null)).isNull();
            assertThat(reader.get("none", "loaded again")).isNull();
            assertThatExceptionOfType(OtherFailure.class)
                    .isThrownBy(() -> reader.get("a", "bad"))
                    .withMessage("cannot use bad");
            assertPurged(reader, "a");
            assertKept(reader, "a");
            assertThat(reader.stats())
                    .isEqualTo(new Stats(
                            before.hits() + 2, before.misses() + 3, before.bypassed(), before.unconfirmed(), 2, true));
        });
    }

    /// Beyond 32 caches, a process gets the purges of all caches, so no other scenario may use it.
    @Test
    void furtherCachesJoinAndEndWithTheirProcess() {
        inEachLanguageAndEmbedded(language -> {
            Driver writer = start(language, n1);
            Driver app = startNew(language, n3);
            CacheHandle first = rows(app).fill("a");
            assertSeparate(first, CacheHandle.open(app, app.name));
            List<CacheHandle> more = IntStream.range(0, 40)
                    .mapToObj(k -> CacheHandle.open(app, app.name + "." + k))
                    .toList();
            assertSeparate(first, more.getLast());

            assertThat(app.exit()).isZero();
            rows(writer).purge("a");
        });
    }

    /// The purges of each cache arrive, and leave the other one alone.
    private void assertSeparate(CacheHandle earlier, CacheHandle later) {
        List<CacheHandle> both = List.of(earlier, later);
        withoutLapse(both, () -> {
            for (List<CacheHandle> order : List.of(both, both.reversed())) {
                both.forEach(each -> each.fill("a"));
                hosts.succeed(n1, "purge", order.getFirst().name(), "a", "--within=5m");
                assertPurged(order.getFirst(), "a");
                assertKept(order.getLast(), "a");
            }
        });
    }

    /// A process that had not given up its lease would count for four more seconds. A busy machine can cause this too,
    /// so the scenario is repeated.
    @Test
    void aProcessThatEndsInGoodOrderGivesUpItsLease() {
        inEachLanguage(language -> {
            await().pollInSameThread().untilAsserted(() -> {
                Driver app = startNew(language, n3);
                CacheHandle cache = CacheHandle.open(app, app.name).fill("a");
                assertThat(processes(cache)).isPositive();
                assertThat(app.exit()).isZero();
                assertThat(processes(cache)).isZero();
            });
        });
    }

    private int processes(CacheHandle cache) {
        return call(n3, client -> client.consumers("n3")).stream()
                .filter(each -> each.topics().contains("cache." + cache.name()))
                .mapToInt(ConsumerStatus::processes)
                .sum();
    }

    /// Each request has more than 20 bytes in TLS. An embedded node has no connection that a test could observe.
    @Test
    void hitsMakeNoRequestAndAPurgeOutlastsABrokenConnection() {
        int hits = 50_000;
        inEachLanguage(language -> {
            CacheHandle reader = rows(start(language, n2));
            try (Relay relay = Relay.to(hosts, n1)) {
                Network network = relay.network();
                CacheHandle app = rows(start(language, relay.environment(), TestTimeout.LIMIT));
                withoutLapse(List.of(app), () -> {
                    long hitsBefore = app.fill("a").stats().hits();
                    long bytesBefore = network.bytes();
                    app.driver().call("load", "cache", app.name(), "key", "a", "value", "unused", "times", hits);
                    assertThat(app.stats().hits()).isEqualTo(hitsBefore + hits);
                    assertThat(network.bytes() - bytesBefore).isLessThan(20L * hits);
                });

                // On a busy machine, the break can last for the five seconds after which a purge fails.
                await().pollInSameThread().ignoreException(ClientFailure.class).until(() -> {
                    reader.fill("a");
                    Network.Partition broken = network.partition((_, _) -> true, false);
                    Pending purge = app.awaitConnected(false).beginPurge("a");
                    pause(Duration.ofMillis(300));
                    network.heal(broken);
                    purge.join();
                    return true;
                });
                assertPurged(reader, "a");

                app.fill("a").driver().call("end");
                assertBypassed(app, "a");
            }
        });
    }

    @Test
    void readingAndPurgingNeedOnlyTheirOwnRight() {
        inEachLanguage(language -> {
            String name = "rights-" + language;
            CacheHandle reader = CacheHandle.open(startWithRights(language, n2, "read cache." + name), name);
            CacheHandle writer = CacheHandle.open(startWithRights(language, n1, "write cache." + name), name);
            reader.fill("a");
            writer.purge("a");
            assertPurged(reader, "a");

            reader.fill("a");
            assertThat(assertUnconfirmed(reader, "a").code).isEqualTo("denied");
            assertPurged(reader, "a");
            assertThat(failure("denied", CacheHandle.open(writer.driver(), name + ".other")::clear))
                    .contains("cache." + name + ".other");

            assertThat(writer.driver().log()).doesNotContain("read");
            assertBypassed(writer, "a");
            await().untilAsserted(() -> assertThat(writer.driver().log()).contains("read", "cache." + name));
            if (language != Language.JAVA) {
                await().until(
                                () -> writer.driver()
                                        .call("error", "cache", name)
                                        .asString(),
                                error -> error.contains("cache." + name));
            }
        });
    }

    @Test
    void aSilentProcessDelaysAPurgeAndIsNotStaleAfterwards() {
        inEachLanguageAndEmbedded(language -> {
            CacheHandle writer = rows(start(language, n1));
            CacheHandle frozen = rows(start(language, n2));
            if (language == Language.EMBEDDED) {
                // The whole host is silent, so nobody can confirm that its lease has ended.
                freezeDuring(frozen, () -> {
                    failure("wait", writer.beginPurge("a")::join);
                    pause(LAPSE);
                });
            } else {
                // A process that thaws can learn of the purge before its first read. This one has only its clock.
                try (Relay relay = Relay.to(hosts, n3)) {
                    CacheHandle deaf = rows(start(language, relay.environment(), TestTimeout.LIMIT));
                    deaf.fill("a");
                    freezeDuring(frozen, () -> {
                        relay.network().partition((_, _) -> true, true);
                        writer.purge("a");
                        assertPurged(deaf, "a");
                    });
                }
            }
            writer.purge("a");
            assertPurged(frozen, "a");
        });
    }

    /// Neither the key `a` nor a running load may survive the freeze. Returns when the cache has that key again.
    private static void freezeDuring(CacheHandle cache, Runnable purge) {
        HeldLoad load = cache.fill("a").hold("during the freeze");
        CompletableFuture<Boolean> firstRead;
        cache.driver().signal("STOP");
        try {
            purge.run();
            // The read competes with everything else that the process does when it thaws.
            firstRead = CompletableFuture.supplyAsync(() -> cache.has("a"), Thread::startVirtualThread);
            pause(Duration.ofMillis(100));
        } finally {
            cache.driver().signal("CONT");
        }
        assertThat(firstRead.join()).as("a stale read").isFalse();

        cache.fill("a");
        load.finish();
        assertPurged(cache, "during the freeze");
    }

    @Test
    void withoutItsDaemonAProgramStartsAndServesAndItsPurgesArriveLater() {
        inEachLanguageAndEmbedded(language -> {
            CacheHandle other = rows(start(language, n1)).fill("first", "second");
            together(() -> {});
            // An embedded node has no daemon. A new one cannot join, because n2 is its only seed.
            CacheHandle app = language == Language.EMBEDDED
                    ? null
                    : rows(start(language, n2)).fill("a");
            together(() -> {
                n2.signal("TERM");
                n2.exitCode();
            });
            CacheHandle newcomer = rows(startNew(language, n2));
            other.beginPurge("a").join(); // the stopped daemon has ended the leases of its caches
            assertBypassed(newcomer, "a");
            assertBypassed(CacheHandle.open(newcomer.driver(), "stale-" + language, "serveStale", true), "a");
            if (app != null) {
                assertBypassed(app.awaitConnected(false), "a");
                assertThat(List.of(assertUnconfirmed(app, "first"), assertUnconfirmed(app, "second")))
                        .noneMatch(failure -> failure.code.equals("wait"));
                other.fill("first", "second");
            }

            together(hosts::repair);
            if (app != null) {
                for (String key : List.of("first", "second")) {
                    await("the purge of " + key).pollInSameThread().until(() -> !other.has(key));
                }
                assertPurged(app.awaitConnected(true), "a");
            }
            newcomer.fill("a");
            other.purge("a");
            assertPurged(newcomer, "a");
        });
    }

    /// Otherwise, each worker would block once during an outage. The deadline is shorter than that delay.
    @Test
    void theFirstPurgeOfAProcessFailsAtOnceIfItsDaemonHasBeenDownForLong() {
        inEachLanguage(language -> {
            CacheHandle cache = CacheHandle.open(startNew(language, n2), "outage-" + language, "within", 4_500)
                    .fill("a");
            together(n2::kill);
            cache.awaitConnected(false);
            pause(LAPSE);
            assertThat(assertUnconfirmed(cache, "a")).returns("unreachable", each -> each.code);
        });
    }

    @Test
    void aPurgeEndsAtItsDeadlineIfItsDaemonHangsAndNamesADeadHost() {
        inEachLanguage(language -> {
            CacheHandle writer = rows(start(language, n1));
            Driver app = start(language, n2);
            CacheHandle brief =
                    CacheHandle.open(app, "brief-" + language, "within", 300).fill("a");
            CacheHandle reader = rows(app).fill("a");
            together(() -> n2.signal("STOP"));
            try {
                assertThat(assertUnconfirmed(brief, "a").code).isNotEqualTo("wait");
                assertPurged(brief, "a");
            } finally {
                together(n2::kill);
            }
            assertThat(assertUnconfirmed(writer, "a"))
                    .hasMessageContaining("n2")
                    .returns("wait", each -> each.code);

            together(hosts::repair);
            assertPurged(reader.awaitConnected(true), "a");
            writer.purge("a");
            assertPurged(reader, "a");
        });
    }

    @Test
    void aMinorityBypassesAndEachLapseEmptiesTheCache() {
        inEachLanguageAndEmbedded(language -> {
            CacheHandle watched = rows(start(language, n1));
            CacheHandle stale = CacheHandle.open(watched.driver(), "stale-" + language, "serveStale", true);
            CacheHandle unread = rows(start(language, n2));
            List.of(stale, watched, unread).forEach(each -> each.fill("a"));
            stale.purge("a");
            assertPurged(stale, "a");
            HeldLoad load = unread.hold("during the lapse");

            together(hosts::closeAllLinks);
            failure("wait", unread.beginPurge("other")::join); // even a read of the statistics could notice the lapse
            pause(LAPSE);
            assertBypassed(watched.awaitConnected(false), "a");
            List.of(watched.hold("b"), watched.hold("b")).forEach(HeldLoad::finish); // nothing is shared
            stale.awaitConnected(false).fill("b");
            assertKept(stale, "a", "b");

            together(hosts::repair);
            assertPurged(watched.awaitConnected(true), "a");
            assertPurged(stale.awaitConnected(true), "a", "b");
            pause(RENEWAL);
            unread.awaitConnected(true);
            load.finish();
            assertPurged(unread, "a", "during the lapse");
        });
    }

    @Test
    void withoutAClusterACacheIsLocal() {
        inEachLanguage(language -> {
            Driver app = start(language, Map.of("RUMOR_URL", "none"), TestTimeout.LIMIT);
            CacheHandle cache = rows(app);
            assertPurged(cache, "a", "b");
            cache.purge("a");
            assertPurged(cache, "a");
            assertKept(cache, "b");
            assertThat(cache.stats()).isEqualTo(new Stats(1, 3, 0, 0, 2, true));
            cache.clear();
            assertPurged(cache, "b");

            CacheHandle brief = CacheHandle.open(app, "brief", "ttl", 50, "maxEntries", 2);
            assertPurged(brief, "a", "b", "c", "d");
            await().pollInSameThread().until(() -> brief.stats().size() <= 2 && !brief.has("d"));
            assertThatExceptionOfType(OtherFailure.class).isThrownBy(() -> CacheHandle.open(app, "brief"));
            assertThatExceptionOfType(ClientFailure.class)
                    .isThrownBy(() -> app.get("a"))
                    .withMessageContaining("RUMOR_URL");
        });
    }
}
