package dev.rumor.storage.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.Principal;
import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyValue;
import dev.rumor.client.security.Rights;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.storage.log.SampleData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A damaged store never means that a key does not exist.
class DamagedNodeTest {

    private final TestNodes nodes = new TestNodes();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        nodes.close();
    }

    private Rumor start(String name, Rumor... seed) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of("ephemeral", "false", "retain-bytes", "256KiB"));
        settings.put("data-dir", directory.resolve(name).toString());
        settings.put("seeds", seed.length == 0 ? "" : TestNodes.address(seed[0]));
        return nodes.start(name, settings);
    }

    private static void writeKeys(Rumor node) {
        node.ready().join();
        node.set("damaged", "first value".getBytes(UTF_8)).join();
        node.set("deleted", new byte[1]).join();
        node.delete("deleted").join();
        node.set("intact", "second value".getBytes(UTF_8)).join();
    }

    private static void trimLog(Rumor writer, Rumor node) {
        while (node.status().logs().stream().allMatch(log -> log.begin() < 4)) {
            writer.broadcast("", new byte[100_000]).join();
        }
    }

    private void stopAndDamage(Rumor node, boolean deletes) throws IOException {
        node.close();
        Path path = directory.resolve(node.name());
        Path file = path.resolve(SqliteRowStore.NAME);
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace("first value", "wrong value"), ISO_8859_1);
        if (deletes) {
            Files.delete(file);
        }
    }

    private static void assertHasKeys(Rumor node) {
        assertThat(node.ready().join().list("")).map(KeyValue::key).containsExactly("damaged", "intact");
        assertThat(node.get("damaged").flatMap(KeyValue::text)).contains("first value");
    }

    private record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    /// A node that has not handled its first event gives a more general reason.
    private static void assertNotReady(Rumor node) {
        Client client = new Client(new Rights("test", Rights.parseRules(List.of("admin"))), true, "test");
        Session session = AssembledNode.of(node).api().open(client, Duration.ofMillis(20));
        await().until(() -> {
            Throwable failure = catchThrowable(session.get("damaged", "")::join);
            assertThat(failure).cause().hasFieldOrPropertyWithValue("code", ErrorCode.NOT_READY);
            return failure.getMessage().contains("its store has lost keys");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoneNodeRecoversIfItsLogHasAllRecords(boolean deletes) throws IOException {
        Rumor node = start("n1");
        writeKeys(node);
        stopAndDamage(node, deletes);

        for (int start = 0; start < 2; start++) {
            try (Rumor restarted = start("n1")) {
                assertHasKeys(restarted);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoneNodeWithATrimmedLogRemainsNotReady(boolean deletes) throws IOException {
        Rumor node = start("n1");
        writeKeys(node);
        trimLog(node, node);
        stopAndDamage(node, deletes);

        for (int start = 0; start < 2; start++) {
            try (Rumor restarted = start("n1")) {
                assertNotReady(restarted);
                restarted.set("later", new byte[1]).join(); // waits until the map has applied the log
                assertNotReady(restarted);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberIsNotReadyUntilItHasCopiedTheKeys(boolean deletes) throws IOException {
        Rumor other = start("n1");
        Rumor node = start("n2", other);
        await().until(() -> TestNodes.seesCompleteCluster(other, 2) && TestNodes.seesCompleteCluster(node, 2));
        writeKeys(other);
        trimLog(other, node);
        other.close();
        stopAndDamage(node, deletes);

        try (Rumor damaged = start("n2")) {
            assertNotReady(damaged);
            try (Rumor restarted = start("n1", damaged)) {
                await().ignoreExceptions().until(() -> damaged.get("damaged").isPresent());
                assertHasKeys(damaged);
                assertHasKeys(restarted);
            }
        }
        assertHasKeys(start("n2"));
    }

    @Test
    void theFileForAnEarlierReleaseRepairsTheStore() throws Exception {
        Files.move(SampleData.unpack("lone-0.7", directory).resolve("stopped/n1"), directory.resolve("n1"));
        Path file = directory.resolve("n1").resolve(SqliteRowStore.NAME);
        assertThat(file).content(ISO_8859_1).contains("early 1.2");
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace("early 1.2", "wrong 1.2"), ISO_8859_1);

        Rumor node = start("n1").ready().join();

        assertThat(node.list("")).hasSize(8);
        assertThat(node.get("early/k1").flatMap(KeyValue::text)).contains("early 1.2");
    }
}
