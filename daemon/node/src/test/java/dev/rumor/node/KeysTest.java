package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeysTest {

    private static final Wait ALL = Wait.all(TestTimeout.LIMIT);

    /// A log of this size contains only the newest of the records in [#fillLog].
    private static final Map<String, String> SMALL_LOG = Map.of("retain-bytes", "2MiB", "retain-hard", "16MiB");

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.close();
    }

    private static RecordId set(Rumor node, String key, String value) {
        return node.set(key, value.getBytes(UTF_8)).join();
    }

    private static String get(Rumor node, String key) {
        return node.get(key).flatMap(KeyValue::text).orElse("");
    }

    @Test
    void allNodesHaveTheLastValue() throws IOException {
        List<Rumor> all = nodes.startThree();
        set(all.get(0), "k", "1");
        await().until(() -> get(all.get(1), "k").equals("1"));
        set(all.get(1), "k", "2");
        await().until(() -> all.stream().allMatch(node -> get(node, "k").equals("2")));
        all.get(2).delete("k").join();
        assertThat(all.get(2).get("k")).isEmpty();
        await().until(() -> all.stream().allMatch(node -> node.list("").isEmpty()));
    }

    @Test
    void aWriteWaitsForOtherMembers() throws IOException {
        List<Rumor> all = nodes.startThree();
        Acknowledgement result = all.get(0)
                .write(List.of(KeyChange.set("a", new byte[1]), KeyChange.set("b", new byte[2])), ALL)
                .join();
        assertThat(result.reached()).isTrue();
        assertThat(all.get(1).list("")).extracting(KeyValue::key).containsExactly("a", "b");
    }

    @Test
    void aConditionIsCheckedBeforeTheWrite() throws IOException {
        Rumor node = nodes.start("n1");
        RecordId first = set(node, "k", "1");
        KeyChange change = KeyChange.set("k", new byte[0]);
        node.write(List.of(change.ifMatch(first)), Wait.local()).join();
        assertThatThrownBy(() ->
                        node.write(List.of(change.ifMatch(first)), Wait.local()).join())
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        RumorException.class,
                        refused -> assertThat(refused.kind()).isEqualTo(RumorException.Kind.CONDITION_FAILED));
        assertThatThrownBy(() -> node.set("", new byte[0]).join())
                .hasMessageContaining("a key needs at least one character");
    }

    @Test
    void aValueOfTheLargestSizeCanBeReadOnAllNodes() throws IOException {
        Rumor first = nodes.start("n1", Map.of("max-payload", "8MiB"));
        Rumor second = nodes.start("n2", first);
        await().until(() -> TestNodes.seesCompleteCluster(first, 2));
        first.set("large", new byte[8 << 20]).join();
        assertThat(first.get("large").map(each -> each.value().length)).contains(8 << 20);
        await().until(() -> second.get("large").isPresent());
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, -100_000_000_000L, Long.MAX_VALUE / 1_000, Long.MAX_VALUE})
    void aWriteWithAnExtremeLifetimeIsApplied(long seconds) throws IOException {
        Rumor node = nodes.start("n1");
        set(node, "k", "old");
        KeyChange change = KeyChange.set("k", "new".getBytes(UTF_8)).ttl(Duration.ofSeconds(seconds));
        assertThat(node.write(List.of(change), Wait.local())).succeedsWithin(TestTimeout.LIMIT);
        await().until(() -> get(node, "k").equals(seconds < 0 ? "" : "new"));
    }

    // --- the log

    /// Fills the log until the oldest records are removed.
    private static void fillLog(Rumor node) {
        long begin = node.status().logs().getFirst().begin();
        while (node.status().logs().getFirst().begin() == begin) {
            List<CompletableFuture<RecordId>> broadcasts = new ArrayList<>();
            for (int k = 0; k < 10; k++) {
                broadcasts.add(node.broadcast("", new byte[100_000]));
            }
            broadcasts.forEach(CompletableFuture::join);
        }
    }

    @Test
    void valuesRemainWhenTheirRecordsAreRemovedFromTheLog() throws IOException {
        Map<String, String> durable = Map.of("ephemeral", "false", "data-dir", directory.toString());
        try (Rumor node = nodes.start("n1", with(SMALL_LOG, durable))) {
            set(node, "old", "value");
            fillLog(node);
            set(node, "new", "value");
        }
        Rumor restarted = nodes.start("n1", with(SMALL_LOG, durable)).ready().join();
        assertThat(restarted.list("")).extracting(KeyValue::key).containsExactly("new", "old");
        set(restarted, "old", "changed");
        assertThat(get(restarted, "old")).isEqualTo("changed");
    }

    private static Map<String, String> with(Map<String, String> settings, Map<String, String> others) {
        Map<String, String> all = new java.util.HashMap<>(settings);
        all.putAll(others);
        return all;
    }

    @Test
    void aNewMemberGetsValuesThatAreNotInTheLog() throws IOException {
        Rumor first = nodes.start("n1", SMALL_LOG);
        set(first, "old", "value");
        fillLog(first);
        Rumor second = nodes.start("n2", with(SMALL_LOG, Map.of("seeds", TestNodes.address(first))))
                .ready()
                .join();
        assertThat(get(second, "old")).isEqualTo("value");
        set(second, "old", "changed");
        await().until(() -> get(first, "old").equals("changed"));
    }

    private Rumor startDurable(String name, String seeds) throws IOException {
        String files = directory.resolve(name).toString();
        return nodes.start(name, with(SMALL_LOG, Map.of("ephemeral", "false", "data-dir", files, "seeds", seeds)))
                .ready()
                .join();
    }

    private static void awaitActiveMembers(Rumor node, int count) {
        await().until(() -> node.host().tcp().state().join().status().members().stream()
                        .filter(each -> each.member().isActive())
                        .count()
                == count);
    }

    @Test
    void aNewMemberHasTheCopiedValuesAfterARestartWithoutItsCluster() throws IOException {
        try (Rumor first = startDurable("n1", "")) {
            set(first, "old", "value");
            fillLog(first);
            try (Rumor second = startDurable("n2", TestNodes.address(first))) {
                awaitActiveMembers(second, 2);
                await().ignoreExceptions().until(() -> second.get("old").isPresent());
            }
        }
        assertThat(get(startDurable("n2", ""), "old")).isEqualTo("value");
    }

    @Test
    void aValueThatFollowsTrimmedBroadcastsRemainsAfterARestartWithoutTheCluster() throws IOException {
        try (Rumor first = startDurable("n1", "");
                Rumor _ = startDurable("n2", TestNodes.address(first))) {
            awaitActiveMembers(first, 2);
            first.broadcast("", new byte[1]).join();
            fillLog(first);
            set(first, "new", "value");
        }
        assertThat(get(startDurable("n1", ""), "new")).isEqualTo("value");
    }

    // --- watching

    @Test
    void aWatcherGetsTheCurrentValuesAndThenTheChanges() throws IOException {
        Rumor node = nodes.start("n1");
        set(node, "a/1", "1");
        set(node, "b/1", "1");
        List<KeyEvent> events = new CopyOnWriteArrayList<>();
        try (ListenerSubscription watch = node.watch("a/", "", events::add)) {
            await().until(() -> describe(events).equals(List.of("a/1=1", "live")));
            node.delete("a/1").join();
            await().until(() -> describe(events).equals(List.of("a/1=1", "live", "a/1 deleted", "live")));
            assertThat(watch.isClosed()).isFalse();
        }
        String cursor = ((KeyEvent.Live) events.getLast()).cursor();
        set(node, "a/2", "2");
        List<KeyEvent> later = new CopyOnWriteArrayList<>();
        try (ListenerSubscription watch = node.watch("a/", cursor, later::add)) {
            await().until(() -> describe(later).equals(List.of("a/2=2", "live")));
            assertThat(watch.isClosed()).isFalse();
        }
    }

    /// Tombstones can disappear while the watcher is slow.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlowWatcherGetsTheNewestValues(boolean deletes) throws IOException {
        Rumor node = nodes.start("n1");
        set(node, "old", "1");
        CompletableFuture<Void> isSlow = new CompletableFuture<>();
        Map<String, KeyValue> received = new ConcurrentHashMap<>();
        try (ListenerSubscription watch = node.watch("", "", event -> {
            isSlow.join();
            if (event instanceof KeyEvent.Changed(KeyValue value)) {
                received.compute(value.key(), (key, before) -> value.isDeleted() ? null : value);
            } else if (event instanceof KeyEvent.Reset) {
                received.clear();
            }
        })) {
            for (int k = 0; k < 30_000; k += 1_000) {
                List<KeyChange> changes = IntStream.range(k, k + 1_000)
                        .mapToObj(number -> KeyChange.set("k" + number, new byte[1]))
                        .toList();
                node.write(changes, Wait.local()).join();
            }
            if (deletes) {
                node.delete("old").join();
                node.delete("k7").join();
            }
            isSlow.complete(null);
            await().until(() -> Set.copyOf(received.values()).equals(Set.copyOf(node.list(""))));
            assertThat(watch.isClosed()).isFalse();
        }
    }

    private static List<String> describe(List<KeyEvent> events) {
        return events.stream()
                .map(event -> switch (event) {
                    case KeyEvent.Changed(KeyValue value) ->
                        value.key() + value.text().map(text -> "=" + text).orElse(" deleted");
                    case KeyEvent.Conflict(KeyValue lost, KeyValue winner) -> "conflict " + winner.key();
                    case KeyEvent.Reset _ -> "reset";
                    case KeyEvent.Live _ -> "live";
                })
                .toList();
    }

    // --- lifetimes

    @Test
    void aValueWithALifetimeExpires() throws IOException {
        Rumor node = nodes.start("n1");
        List<KeyEvent> events = new CopyOnWriteArrayList<>();
        try (ListenerSubscription watch = node.watch("", "", events::add)) {
            node.write(List.of(KeyChange.set("k", new byte[1]).ttl(Duration.ofMillis(300))), Wait.local())
                    .join();
            await().until(() -> describe(events).contains("k deleted"));
            assertThat(node.get("k")).isEmpty();
            assertThat(watch.isClosed()).isFalse();
        }
    }

    @Test
    void aValueDisappearsWhenItsWriterHasLeft() throws IOException {
        Rumor first = nodes.start("n1");
        Rumor second = nodes.start("n2", first).ready().join();
        second.write(List.of(KeyChange.set("up", new byte[1]).whileUp(true)), ALL)
                .join();
        assertThat(first.get("up")).isPresent();
        second.close();
        await().until(() -> first.get("up").isEmpty());
    }
}
