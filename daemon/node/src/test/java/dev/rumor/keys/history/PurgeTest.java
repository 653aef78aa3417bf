package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Purged;
import dev.rumor.client.RolloutPlan;
import dev.rumor.node.AssembledNode;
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
        List<String> found = new ArrayList<>();
        for (String node : Disk.of(directory).fileNames()) {
            for (String name : Disk.of(directory.resolve(node)).fileNames()) {
                try {
                    Path file = directory.resolve(node).resolve(name);
                    if (!name.equals("lock")
                            && Files.readString(file, ISO_8859_1).contains(text)) {
                        found.add(node + "/" + name);
                    }
                } catch (NoSuchFileException deleted) {
                    // The node has just removed it.
                }
            }
        }
        return found;
    }

    private void awaitErasure() {
        await().atMost(TestTimeout.LIMIT)
                .untilAsserted(() -> assertThat(filesWith(SECRET)).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10_000})
    void theValueLeavesTheStoreAtOnceAndThenTheLog(int repetitions) throws IOException {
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
        assertThat(filesWith(SECRET)).allMatch(name -> name.startsWith("lone/log-"));
        awaitErasure();
        node.close();
        node = start("lone");
        assertThat(get(node, "password")).isEqualTo("new");
        assertThat(node.list("p")).hasSize(201);
        assertThat(filesWith(SECRET)).isEmpty();
    }

    @Test
    void aMemberThatReturnsLaterErasesItToo() throws IOException {
        Rumor admin = start("admin");
        Rumor absent = start("absent", admin);
        await().until(() -> TestNodes.seesCompleteCluster(admin, 2) && TestNodes.seesCompleteCluster(absent, 2));
        set(absent, "password", SECRET);
        await().until(() -> get(admin, "password").equals(SECRET));
        absent.close();

        set(admin, "password", "new");
        admin.purgeHistory("password").join();
        await().atMost(TestTimeout.LIMIT)
                .untilAsserted(() -> assertThat(filesWith(SECRET))
                        .allMatch(name -> name.startsWith("absent/"))
                        .isNotEmpty());
        Rumor returned = start("absent", admin);
        awaitErasure();
        assertThat(get(returned, "password")).isEqualTo("new");
    }

    @Test
    void retainedBroadcastsAreDeletedOnlyWithConsent() throws IOException {
        Rumor node = start("lone");
        node.broadcast("topic", "earlier broadcast".getBytes(UTF_8)).join();
        set(node, "password", SECRET, "new");

        assertThat(node.purgeHistory("password", false).join().remainsIn()).containsExactly(Purged.RECORD_LOG);
        node.broadcast("topic", "later broadcast".getBytes(UTF_8)).join();
        assertThat(node.purgeHistory("other", true).join().remainsIn()).isEmpty();
        assertThat(filesWith(SECRET)).containsExactly("lone/log-00000001.seg");
        assertThat(filesWith("earlier broadcast")).isNotEmpty();

        assertThat(node.purgeHistory("password", true).join().remainsIn()).isEmpty();
        awaitErasure();
        assertThat(filesWith("later broadcast")).isNotEmpty();
    }

    @Test
    void aRolloutKeepsTheValueUntilItHasEnded() throws IOException {
        Rumor node = start("lone");
        set(node, "password", "old");
        RolloutPlan plan = RolloutPlan.of(List.of(KeyChange.set("password", SECRET.getBytes(UTF_8))))
                .stages("all")
                .soak(Duration.ofHours(1));
        String id = node.startRollout(plan).join().id();

        assertThat(node.purgeHistory("password", false).join().remainsIn()).containsExactly("rollout " + id);
        node.abortRollout(id).join();
        awaitErasure();
        assertThat(node.rollouts()).isEmpty();
        assertThat(get(node, "password")).isEqualTo("old");
    }

    @Test
    void anEphemeralNodeRemovesTheRecordsFromItsMemory() throws IOException {
        Rumor node = nodes.start("memory");
        set(node, "password", SECRET, "new");
        assertThat(node.purgeHistory("password", false).join().remainsIn()).isEmpty();
        await().until(() -> AssembledNode.of(node)
                        .tcp()
                        .state()
                        .join()
                        .status()
                        .logs()
                        .getFirst()
                        .begin()
                        .number()
                > 0);

        Rumor joiner = start("joiner", node);
        await().until(() -> get(joiner, "password").equals("new"));
        joiner.close();
        assertThat(filesWith(SECRET)).isEmpty();
    }
}
