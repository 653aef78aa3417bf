package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Revert;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members copy the map, because the records of some writes were trimmed.
class HistoryAfterCopyTest {

    private static final TestNodes NODES = new TestNodes();
    private static final Map<String, String> SMALL_LOG =
            Map.of("retain-bytes", "1MiB", "retain-hard", "2MiB", "max-payload", "128KiB", "when-full", "trim");

    @TempDir
    private static Path directory;

    private static Rumor writer;
    private static Instant inGap;
    private static Instant afterGap;

    @BeforeAll
    static void writeWhileAMemberIsAbsent() throws IOException {
        writer = NODES.start("writer", SMALL_LOG);
        try (Rumor absent = join("absent")) {
            await().until(() -> TestNodes.seesCompleteCluster(writer, 2));
            set("changed", "1");
            set("deleted", "1");
            await().until(() -> absent.get("deleted").isPresent());
        }
        Stream.of("changed", "deleted", "created").forEach(key -> set(key, "missed"));
        inGap = set("temporary", "missed");
        Stream.of("deleted", "temporary").forEach(key -> writer.delete(key).join());
        set("created", "copied");
        afterGap = set("changed", "copied");
        long last = writer.get("changed").orElseThrow().id().number();
        String origin = writer.status().origin();
        while (writer.status().logs().stream().anyMatch(log -> log.origin().equals(origin) && log.begin() <= last)) {
            writer.broadcast("", new byte[100_000]).join();
        }
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    private static Rumor join(String name) throws IOException {
        String files = directory.resolve(name).toString();
        return NODES.start(name, Map.of("ephemeral", "false", "data-dir", files, "seeds", TestNodes.address(writer)))
                .ready()
                .join();
    }

    /// Returns the time of the write, which all later writes exceed.
    private static Instant set(String key, String value) {
        writer.set(key, value.getBytes(UTF_8)).join();
        Instant time = writer.get(key).orElseThrow().time();
        await().pollInterval(Duration.ofMillis(1)).until(() -> System.currentTimeMillis() > time.toEpochMilli());
        return time;
    }

    private static void assertKnowsItsGap(Rumor member, String... values) {
        await().ignoreExceptions().until(() -> member.list("").equals(writer.list("")));
        HistoryPage page = member.readHistory(HistoryQuery.ofKey("changed")).join();
        assertThat(page.entries())
                .map(each -> each.value().text().orElseThrow())
                .containsExactly(values);
        assertThat(page.entries().getFirst().followsGap()).isTrue();
        assertThat(page.begins()).contains(afterGap);
        for (String key : List.of("changed", "deleted", "created", "temporary")) {
            for (Revert revert : List.of(Revert.ofKey(key), Revert.ofKey(key, inGap), Revert.ofPrefix(key, inGap))) {
                assertThatThrownBy(member.revert(revert)::join).hasMessageContaining(key + "' does not reach back");
                assertThat(writer.planRevert(revert).join().plan().changes()).isOne();
            }
        }
    }

    @Test
    void aMemberThatReturnsRefusesARevertIntoItsGapAlsoAfterARestart() throws IOException {
        for (int k = 0; k < 2; k++) {
            try (Rumor member = join("absent")) {
                assertKnowsItsGap(member, "copied", "1");
            }
        }
    }

    @Test
    void aNewMemberRevertsOnlyTheWritesAfterItsCopy() throws IOException {
        try (Rumor member = join("new")) {
            assertKnowsItsGap(member, "copied");
            member.set("later", new byte[1]).join();
            member.revert(Revert.ofPrefix("", afterGap)).join();
            assertThat(member.list("")).map(KeyValue::key).containsExactly("changed", "created");
        }
    }
}
