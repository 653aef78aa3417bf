package dev.rumor.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.BackupPart;
import dev.rumor.api.BackupStream;
import dev.rumor.api.EncodedBroadcast;
import dev.rumor.api.Principal;
import dev.rumor.client.BackupSummary;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Revert;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.wire.records.RecordCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("node")
class BackupSourceTest extends BackupNodes {

    private static void assertRefuses(Rumor node, String message) {
        try (BackupStream stream = session(node, "admin").backup()) {
            assertThatThrownBy(stream.next()::join).hasMessageContaining(message);
        }
    }

    private static BackupSummary summary(Path file) {
        return new BackupFile(file, NO_PROGRESS).read(new BackupFile.Visitor() {});
    }

    private static void setLarge(Rumor node, int count) {
        IntStream.range(0, count)
                .forEach(k -> node.set("large" + k, new byte[600_000]).join());
    }

    /// A purge waits for a commit.
    private static void commit(Rumor node) {
        set(node, "other", "1");
        node.delete("other").join();
        node.purgeHistory("other").join();
    }

    @Test
    void neitherTheKeysNorTheHistoryHaveALaterWrite() throws IOException {
        Rumor node = start("n1", "old");
        setLarge(node, 2); // the other keys are in a later part
        set(node, "z/changed", "1", "2");
        set(node, "z/deleted", "1");
        Path file = backup(node, () -> {
            set(node, "z/changed", "later");
            set(node, "z/new", "later");
            node.delete("z/deleted").join();
            commit(node);
        });
        assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("later", "z/new");

        Rumor restored = startRestored(file, "n1");
        assertThat(values(restored, "z/changed")).containsExactly("2", "1");
        assertThat(values(restored, "z/deleted")).containsExactly("1");
        assertThat(restored.readHistory(HistoryQuery.ofPrefix("z/")).join().begins())
                .isEmpty();
    }

    @Test
    void writesThatLaterOnesHaveDisplacedAreAGap() throws IOException {
        Rumor node = start("n1", "old", "history-values", "3");
        set(node, "partly", "1", "2");
        set(node, "wholly", "1", "2");
        Rumor restored = startRestored(
                backup(node, () -> {
                    set(node, "partly", "3", "4");
                    set(node, "wholly", "3", "4", "5");
                }),
                "n1");
        for (String key : List.of("partly", "wholly")) {
            assertThat(values(restored, key)).containsExactly("2");
            assertThat(history(restored, key).begins()).isPresent();
        }
    }

    @Test
    void aGapOfTheHistoryRemains() throws IOException {
        Rumor first = nodes.start("n1", Map.of("history-values", "0"));
        set(first, "key", "1", "2");
        Rumor restored = startRestored(backup(first), "n1");
        assertThat(values(restored, "key")).containsExactly("2");
        assertThat(history(restored, "key").begins()).isPresent();
    }

    @Test
    void aLargeHistoryArrivesWholeInSmallParts() throws IOException {
        Rumor node = start("n1", "old");
        IntStream.range(0, 5).forEach(k -> set(node, "big", String.valueOf(k).repeat(400_000)));
        for (int k = 0; k < 12; k++) {
            String prefix = "k" + k + "/";
            List<KeyChange> changes = IntStream.range(0, 1_000)
                    .mapToObj(each -> KeyChange.set(prefix + each, new byte[0]))
                    .toList();
            node.write(changes, Wait.local()).join();
        }
        List<BackupPart> parts = new ArrayList<>();
        try (BackupStream stream = session(node, "admin").backup()) {
            do {
                parts.add(stream.next().join());
            } while (parts.getLast().end().isEmpty());
        }
        assertThat(parts).allMatch(each -> each.data().length < 1 << 20);
        Path file = backup(node);
        assertThat(summary(file).keys()).isEqualTo(12_001);
        assertThat(summary(file).historyEntries()).isEqualTo(12_005);

        Rumor restored = startRestored(file, "n1");
        HistoryQuery query = HistoryQuery.ofKey("big");
        assertThat(restored.readHistory(query).join().begins()).isEmpty();
        restored.revert(Revert.ofKey("big")).join();
        assertThat(get(restored, "big")).isEqualTo("3".repeat(400_000));
    }

    @Test
    void aPurgedValueIsNeitherInTheHistoryNorInARollout() throws IOException {
        Rumor node = start("n1", "old");
        set(node, "password", "first-secret");
        KeyChange change = KeyChange.set("password", "second-secret".getBytes(UTF_8));
        String id = node.startRollout(RolloutPlan.of(List.of(change)).stages("all"))
                .join()
                .id();
        node.promoteRollout(id).join();
        set(node, "password", "current");
        assertThat(Files.readString(backup(node), ISO_8859_1)).contains("first-secret", "second-secret");

        node.purgeHistory("password").join();
        Path file = backup(node);
        assertThat(Files.readString(file, ISO_8859_1))
                .contains("current", "purge/")
                .doesNotContain("-secret");
        Rumor restored = startRestored(file, "n1");
        assertThat(values(restored, "password")).containsExactly("current");
        assertThat(restored.rollouts()).isEmpty();
    }

    @Test
    void aStalledClientLosesItsSnapshotAndDelaysNoCommit() throws IOException {
        Rumor node = start("n1", "old", "key-capacity", "4MiB");
        setLarge(node, 3);
        try (BackupStream oldest = session(node, "admin").backup();
                BackupStream newer = session(node, "admin").backup()) {
            oldest.next().join();
            commit(node);
            setLarge(node, 3);
            oldest.next().join(); // one old copy of the map fits
            newer.next().join();
            setLarge(node, 3);
            assertThatThrownBy(oldest.next()::join).hasMessageContaining("no memory for their old values");
            newer.next().join();
        }
        assertThat(summary(backup(node)).keys()).isEqualTo(3);
    }

    @Test
    void eachPartNeedsTheRightAdmin() throws IOException {
        Rumor node = nodes.start("n1");
        AtomicReference<Rights> current = new AtomicReference<>(rights("admin"));
        Principal client = new Principal() {
            @Override
            public Rights rights() {
                return current.get();
            }

            @Override
            public boolean isOnThisHost() {
                return true;
            }

            @Override
            public String address() {
                return "test";
            }
        };
        try (BackupStream stream =
                AssembledNode.of(node).api().open(client, Duration.ofMinutes(1)).backup()) {
            stream.next().join();
            current.set(rights("get * set *"));
            assertThatThrownBy(stream.next()::join).hasMessageContaining("admin");
        }
        assertThatThrownBy(session(node, "get * set *").backup().next()::join).hasMessageContaining("admin");
    }

    @Test
    void aNodeThatIsNotReadyRefuses() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertRefuses(nodes.start("n1", Map.of("seeds", "127.0.0.1:" + silent.getLocalPort())), "not ready");
            nodes.close();
        }
    }

    @Test
    void aNodeThatIsTooSmallRefuses() throws IOException {
        try (Rumor large = start("n1", "old")) {
            setLarge(large, 4);
        }
        assertRefuses(start("n1", "old", "key-capacity", "1MiB", "retain-bytes", "1MiB"), "too small");
    }

    @Test
    void aNodeThatCannotDecodeAChangeRefuses() throws IOException {
        Rumor node = nodes.start("n1");
        set(node, "key", "1");
        StateRecord known = new StateRecord(1, List.of());
        Run.Draft draft = RecordCodec.draft(known, "");
        byte[] record = draft.records().getFirst();
        record[record.length - known.encode().length] = 99; // the format
        session(node, "admin")
                .broadcast(new EncodedBroadcast(draft, List.of(""), 0, 0, null), Wait.local())
                .join();
        await().untilAsserted(() -> assertRefuses(node, "the backup would be incomplete"));
    }

    @Test
    void aNodeThatStopsDoesNotCompleteTheBackup() throws IOException {
        Rumor node = nodes.start("n1");
        assertThatThrownBy(() -> backup(node, node::close)).hasMessageContaining("stopped");
    }

    @Test
    void theFileSaysThatItsNodeWasOutOfContact() throws IOException {
        Rumor first = start("n1", "n1");
        Rumor second = start("n2", "n2", "seeds", TestNodes.address(first));
        await().until(() -> TestNodes.seesCompleteCluster(first, 2));
        assertThat(summary(backup(first)).outOfContact()).isEmpty();
        second.close();
        await().until(() -> summary(backup(first)).outOfContact().isPresent());
    }
}
