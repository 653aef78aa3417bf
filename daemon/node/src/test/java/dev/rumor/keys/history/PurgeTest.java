package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A purged value leaves all files of all members.
@Tag("node")
class PurgeTest {

    private static final String SECRET = "leaked-4711";

    private final TestNodes nodes = new TestNodes();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Rumor start(String name, Rumor... seeds) throws IOException {
        Map<String, String> settings = new HashMap<>(
                Map.of("ephemeral", "false", "data-dir", directory.resolve(name).toString()));
        Stream.of(seeds).forEach(seed -> settings.put("seeds", TestNodes.address(seed)));
        return nodes.start(name, settings);
    }

    private static void set(Rumor node, String key, String... values) {
        Stream.of(values).forEach(each -> node.set(key, each.getBytes(UTF_8)).join());
    }

    private static String get(Rumor node, String key) {
        return node.get(key).flatMap(KeyValue::text).orElse("-");
    }

    /// Closing the lock file would release the lock of this process.
    private List<String> filesWith(String text) throws IOException {
        return filesWith(text, directory);
    }

    private List<String> filesWith(String text, Path parent) throws IOException {
        List<String> found = new ArrayList<>();
        for (String name : Disk.of(parent).fileNames()) {
            try {
                Path file = parent.resolve(name);
                if (Files.isDirectory(file)) {
                    found.addAll(filesWith(text, file));
                } else if (!name.equals("lock")
                        && Files.readString(file, ISO_8859_1).contains(text)) {
                    found.add(directory.relativize(file).toString());
                }
            } catch (NoSuchFileException deleted) {
                // The node has just removed it.
            }
        }
        return found;
    }

    private void awaitErasure() {
        await().atMost(TestTimeout.LIMIT)
                .untilAsserted(() -> assertThat(filesWith(SECRET)).isEmpty());
    }

    private static void assertFails(CompletableFuture<?> purge, ErrorCode code, String... texts) {
        assertThatThrownBy(purge::join)
                .hasMessageContainingAll(texts)
                .cause()
                .isInstanceOfSatisfying(
                        RumorException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static void awaitCluster(Rumor... members) {
        await().until(() -> Stream.of(members).allMatch(each -> TestNodes.seesCompleteCluster(each, members.length)));
    }

    private static List<String> broadcasts(Rumor node) {
        try (RumorClient client = RumorClient.connect(node.address(), TestTimeout.LIMIT)) {
            return client.read("topic", 100)
                    .map(each -> each.text().orElseThrow())
                    .toList();
        }
    }

    private static void broadcast(Rumor node, String text) {
        node.broadcast("topic", text.getBytes(UTF_8)).join();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10_000})
    void noFileHasTheValueWhenThePurgeSucceeds(int repetitions) throws IOException {
        Rumor node = start("lone");
        set(node, "password", SECRET.repeat(repetitions));
        for (int k = 0; k < 200; k++) {
            set(node, "p" + k, "x".repeat(100));
        }
        node.close();
        node = start("lone");
        set(node, "password", "new");
        assertThat(filesWith(SECRET)).contains("lone/keys.db", "lone/log-00000001.seg");

        assertThat(node.purgeHistory("password", false).join().remainsIn()).isEmpty();
        assertThat(filesWith(SECRET)).isEmpty();
        node.close();
        node = start("lone");
        assertThat(get(node, "password")).isEqualTo("new");
        assertThat(node.list("p")).hasSize(201);
        node.purgeHistory("password").join();
    }

    @Test
    void laterBroadcastsAndThoseOfOtherMembersRemain() throws IOException {
        Rumor writer = start("writer");
        Rumor other = start("other", writer);
        awaitCluster(writer, other);
        broadcast(other, "earlier");
        set(writer, "password", SECRET);
        broadcast(writer, "later");
        set(writer, "password", "new");

        writer.purgeHistory("password").join();
        assertThat(filesWith(SECRET)).isEmpty();

        other.close();
        Rumor restarted = start("other", writer);
        Rumor joiner = start("joiner", writer);
        for (Rumor each : List.of(writer, restarted, joiner)) {
            await().untilAsserted(() -> assertThat(broadcasts(each)).containsExactlyInAnyOrder("earlier", "later"));
            await().until(() -> get(each, "password").equals("new"));
        }
        assertThat(filesWith(SECRET)).isEmpty();
    }

    @Test
    void earlierBroadcastsAreDeletedOnlyWithConsent() throws IOException {
        Rumor node = start("lone");
        broadcast(node, "earlier");
        set(node, "password", SECRET, "new");
        broadcast(node, "later");

        assertFails(
                node.purgeHistory("password"), ErrorCode.CONDITION_FAILED, "--delete-broadcasts", "deleteBroadcasts");
        assertThat(node.readHistory(HistoryQuery.ofKey("password")).join().entries())
                .hasSize(2);
        assertThat(broadcasts(node)).containsExactly("earlier", "later");

        node.purgeHistory("password", true).join();
        assertThat(filesWith(SECRET)).isEmpty();
        assertThat(broadcasts(node)).containsExactly("later");

        set(node, "password", SECRET, "newer");
        assertFails(node.purgeHistory("password"), ErrorCode.CONDITION_FAILED, "--delete-broadcasts");
    }

    /// The admin keeps no broadcast that the other member has stored.
    private Rumor leakBehindBroadcastAtOther(Rumor admin) throws IOException {
        Rumor other = start("other", admin);
        awaitCluster(admin, other);
        broadcast(admin, "earlier");
        set(admin, "password", SECRET, "new");
        await().until(() -> broadcasts(admin).isEmpty());
        await().until(() -> get(other, "password").equals("new"));
        assertThat(broadcasts(other)).contains("earlier");
        return other;
    }

    private Rumor startWithShortLog() throws IOException {
        return nodes.start("admin", Map.of("retain-bytes", "0B", "retain-hard", "1MiB"));
    }

    @Test
    void theBroadcastsOfAnotherMemberCountToo() throws IOException {
        Rumor admin = startWithShortLog();
        Rumor other = leakBehindBroadcastAtOther(admin);
        assertFails(admin.purgeHistory("password"), ErrorCode.CONDITION_FAILED, "nothing was purged", "other");
        assertThat(other.readHistory(HistoryQuery.ofKey("password")).join().entries())
                .hasSize(2);

        admin.purgeHistory("password", true).join();
        assertThat(filesWith(SECRET)).isEmpty();
    }

    @Test
    void aMemberThatMissedTheCheckKeepsItsBroadcastsAndConfirmsNothing() throws IOException {
        Rumor admin = startWithShortLog();
        leakBehindBroadcastAtOther(admin).close();
        assertFails(admin.purgeHistory("password"), ErrorCode.OUTCOME_UNKNOWN, "other is absent");

        Rumor returned = start("other", admin);
        await().until(() -> returned.readHistory(HistoryQuery.ofKey("password"))
                        .join()
                        .entries()
                        .size()
                == 1);
        awaitCluster(admin, returned);
        assertFails(admin.purgeHistory("password"), ErrorCode.CONDITION_FAILED, "--delete-broadcasts");
        assertThat(broadcasts(returned)).contains("earlier");
    }

    @Test
    void anAbsentMemberFailsThePurgeAndErasesTheValueWhenItReturns() throws IOException {
        Rumor admin = start("admin");
        Rumor absent = start("absent", admin);
        awaitCluster(admin, absent);
        set(absent, "password", SECRET);
        await().until(() -> get(admin, "password").equals(SECRET));
        absent.close();

        set(admin, "password", "new");
        assertFails(admin.purgeHistory("password"), ErrorCode.OUTCOME_UNKNOWN, "only 1 of 2", "absent is absent");
        assertThat(filesWith(SECRET))
                .allMatch(name -> name.startsWith("absent/"))
                .isNotEmpty();
        try (RumorClient client = RumorClient.connect(admin.address(), TestTimeout.LIMIT)) {
            assertThat(client.purgeHistory("password", Wait.members(1, TestTimeout.LIMIT), false)
                            .remainsIn())
                    .containsExactly("member absent");
        }

        Rumor returned = start("absent", admin);
        awaitErasure();
        assertThat(get(returned, "password")).isEqualTo("new");
        awaitCluster(admin, returned);
        admin.purgeHistory("password").join();
    }

    @Test
    void aStopFailsThePurgeAndTheNextStartCompletesIt() throws IOException {
        Rumor admin = start("admin");
        Rumor absent = start("absent", admin);
        awaitCluster(admin, absent);
        absent.close();
        set(admin, "password", SECRET, "new");

        // The log waits for the absent member before it loses the records.
        CompletableFuture<?> purge = admin.purgeHistory("password");
        await().until(() -> admin.readHistory(HistoryQuery.ofKey("password"))
                        .join()
                        .entries()
                        .size()
                == 1);
        admin.close();
        assertFails(purge, ErrorCode.OUTCOME_UNKNOWN, "values may remain");
        start("admin");
        awaitErasure();
    }

    @Test
    void aCheckThatDoesNotFinishInTimeChangesNothing() throws IOException {
        Rumor node = start("lone");
        set(node, "password", SECRET, "new");
        // A member answers the first question before it has read its log, and the time is over before the second.
        try (RumorClient client = RumorClient.connect(node.address(), TestTimeout.LIMIT)) {
            assertThatThrownBy(() -> client.purgeHistory("password", Wait.all(Duration.ofMillis(1)), false))
                    .hasMessageContainingAll("nothing was purged", "--within");
        }
        assertThat(node.readHistory(HistoryQuery.ofKey("password")).join().entries())
                .hasSize(2);
    }

    @Test
    void anOpenRolloutPreventsThePurge() throws IOException {
        Rumor node = start("lone");
        RolloutPlan plan = RolloutPlan.of(List.of(KeyChange.set("password", SECRET.getBytes(UTF_8))))
                .stages("all")
                .soak(Duration.ofHours(1));
        String id = node.startRollout(plan).join().id();

        assertFails(node.purgeHistory("password", true), ErrorCode.CONDITION_FAILED, "rumor rollout abort " + id);
        node.abortRollout(id).join();
        node.purgeHistory("password").join();
        assertThat(filesWith(SECRET)).isEmpty();
        assertThat(node.rollouts()).isEmpty();
    }

    @Test
    void aPurgeThatWouldEraseNothingFails() throws IOException {
        Rumor node = start("lone");
        assertFails(node.purgeHistory("password"), ErrorCode.NOT_KNOWN, "spelling");
        for (int k = 0; k < 2; k++) {
            set(node, "password", SECRET, SECRET);
            assertFails(node.purgeHistory("password"), ErrorCode.CONDITION_FAILED, "replace or delete the key first");
            node.delete("password").join();
            node.purgeHistory("password").join();
            assertThat(filesWith(SECRET)).isEmpty();
        }
    }

    @Test
    void theCurrentValueFailsThePurgeAlsoIfItsCopiesFollowBroadcasts() throws IOException {
        Rumor node = start("lone");
        broadcast(node, "earlier");
        set(node, "password", SECRET, SECRET);
        assertFails(node.purgeHistory("password", true), ErrorCode.CONDITION_FAILED, "delete the key first");
        assertThat(broadcasts(node)).containsExactly("earlier");
    }

    @Test
    void aRevertedValueAndOneWithoutHistoryAreErased() throws IOException {
        Rumor node = nodes.startDurable("lone", directory, "history-values", "0");
        set(node, "password", "good", SECRET, "good");
        node.purgeHistory("password").join();
        assertThat(filesWith(SECRET)).isEmpty();
    }

    @Test
    void theFormerDataOfACloneFailsThePurge() throws IOException {
        Rumor node = start("lone");
        set(node, "password", SECRET, "new");
        Path former = Files.createDirectory(directory.resolve("lone/former-n1-1"));
        assertFails(node.purgeHistory("password"), ErrorCode.OUTCOME_UNKNOWN, "lone has a copy", "former-");
        Files.delete(former);
        node.purgeHistory("password").join();
    }

    @Test
    void anEphemeralNodeRemovesTheRecordsFromItsMemory() throws IOException {
        Rumor node = nodes.start("memory");
        set(node, "password", SECRET, "new");
        assertThat(node.purgeHistory("password", false).join().remainsIn()).isEmpty();

        Rumor joiner = start("joiner", node);
        await().until(() -> get(joiner, "password").equals("new"));
        joiner.close();
        assertThat(filesWith(SECRET)).isEmpty();
    }
}
