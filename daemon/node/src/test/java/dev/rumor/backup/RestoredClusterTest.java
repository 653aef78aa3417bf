package dev.rumor.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.WriteNote;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Wait;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StoredMap;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.RestoreMark;
import dev.rumor.storage.keys.SqliteRowStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestoredClusterTest extends BackupNodes {

    private static final Wait ALL = Wait.all(Duration.ofMinutes(1));

    private static KeyChange change(String key, String value) {
        return KeyChange.set(key, value.getBytes(UTF_8));
    }

    private static void awaitCluster(Rumor... members) {
        await().until(() -> Stream.of(members)
                .allMatch(each -> TestNodes.seesCompleteCluster(each, members.length)
                        && each.status().health().synchronised()));
    }

    private static List<HistoryEntry> wholeHistory(Rumor node) {
        return node.readHistory(HistoryQuery.ofPrefix("")).join().entries();
    }

    /// A backup with one value, whose record the map has not applied.
    private Path fileWith(long millis, Lifetime lifetime) throws IOException {
        WriteVersion version =
                new WriteVersion(millis << Run.CLOCK_COUNTER_BITS, new StateRecordId(new Origin("n1", 1), 7));
        BackupEncoder file = new BackupEncoder(
                new BackupFormat.Header("n1", millis, Optional.empty(), StoredMap.Head.EMPTY.progress()));
        file.add(new KeyEntry(
                "key",
                version,
                millis,
                "old".getBytes(UTF_8),
                lifetime,
                false,
                new Writes(0, List.of(version)),
                Attributes.NONE));
        return Files.write(directory.resolve("made.backup"), file.finish(0).data());
    }

    @Test
    void rulesReturnTogetherWithTheValuesThatBreakThem() throws IOException {
        Rumor old = start("n1", "old");
        set(old, "rate", "oops");
        old.setSchema(SchemaRule.ofFormat("rate", "number"), "", Wait.local()).join();

        Rumor restored = startRestored(backup(old), "n1");
        assertThat(get(restored, "rate")).isEqualTo("oops");
        assertThat(restored.versions().cluster()).isEqualTo("0.7");
        assertThatThrownBy(() -> set(restored, "rate", "again")).hasMessageContaining("breaks the rule");
    }

    @Test
    void aRestoredMemberDoesNotKnowTheEarlierUsersOfItsKeys() throws IOException {
        Rumor old = start("old", "old");
        set(old, "a", "1");

        Rumor restored = startRestored(backup(old), "new");

        assertThat(session(old, "admin").usage("a", false).join().isComplete()).isTrue();
        assertThat(session(restored, "admin").usage("a", false).join().isComplete())
                .isFalse();
    }

    @Test
    void omittedRepeatsAreNoGapAfterARestore() throws IOException {
        Rumor old = start("n1", "old");
        set(old, "rate", "100");
        Stream.generate(() -> "oops").limit(15).forEach(each -> set(old, "rate", each));

        Rumor restored = startRestored(backup(old), "n1");
        assertThat(wholeHistory(restored)).hasSize(12).noneMatch(HistoryEntry::followsGap);
        restored.revert(Revert.ofKey("rate")).join();
        assertThat(get(restored, "rate")).isEqualTo("100");
    }

    @Test
    void keysAndHistoryAreTheSameAndRevertWorksAfterARestart() throws IOException {
        Rumor old = start("n1", "old");
        set(old, "rate", "100", "oops");
        set(old, "deleted", "was here");
        old.delete("deleted").join();
        session(old, "admin")
                .write(
                        List.of(
                                change("flagged", "x").flags(42),
                                change("ttl", "y").ttl(Duration.ofHours(1))),
                        new WriteNote("ada", "why"),
                        Wait.local())
                .join();
        Path file = backup(old);

        try (Rumor restored = startRestored(file, "n1")) {
            assertThat(restored.list("")).isEqualTo(old.list(""));
            assertThat(restored.versions().cluster()).isEqualTo("0.7");
            assertThat(wholeHistory(restored)).hasSize(6).isEqualTo(wholeHistory(old));
        }
        Rumor restarted = start("n1", "restored");
        assertThat(wholeHistory(restarted)).isEqualTo(wholeHistory(old));
        restarted.revert(Revert.ofKey("rate")).join();
        restarted.revert(Revert.ofKey("deleted")).join();
        assertThat(values(restarted, "rate")).containsExactly("100", "oops", "100");
        assertThat(history(restarted, "rate").begins()).isEmpty();
        assertThat(get(restarted, "deleted")).isEqualTo("was here");

        RecordId before = old.get("rate").orElseThrow().id();
        RecordId after = restarted.get("rate").orElseThrow().id();
        assertThat(after.toString().split("/")[0])
                .startsWith("n1~")
                .isNotEqualTo(before.toString().split("/")[0]);
    }

    @Test
    void aNewWriteWinsAgainstTheTimestampOfAClockThatWasAhead() throws IOException {
        long future = System.currentTimeMillis() + Duration.ofDays(365).toMillis();
        Rumor restored = startRestored(fileWith(future, Lifetime.PERMANENT), "n1");
        Rumor second = nodes.start("n2", restored);
        awaitCluster(restored, second);
        // Nothing waits for the record of the value.
        assertThat(session(second, "admin")
                        .get("key", second.get("key").orElseThrow().id().toString())
                        .join())
                .isPresent();
        second.write(List.of(change("key", "new")), ALL).join();
        assertThat(get(restored, "key")).isEqualTo("new");
    }

    @Test
    void aValueThatHasExpiredSinceIsOnlyInTheHistory() throws IOException {
        long past = System.currentTimeMillis() - 60_000;
        Rumor restored = startRestored(fileWith(past, Lifetime.until(past + 1)), "n1");
        assertThat(restored.list("")).isEmpty();
        assertThat(values(restored, "key")).containsExactly("old");
    }

    @Test
    void aValueStillExpires() throws IOException {
        long now = System.currentTimeMillis();
        Rumor restored = startRestored(fileWith(now, Lifetime.until(now + 1_000)), "n1");
        await().until(() -> restored.list("").isEmpty());
    }

    @Test
    void aRestoredNodeBeginsAtTheLowestClusterVersion() throws IOException {
        Rumor old = nodes.start("n1");
        set(old, "key", "1");
        Rumor restored = startRestored(backup(old), "n1");
        assertThat(get(restored, "key")).isEqualTo("1");
        assertThat(restored.versions().cluster()).isEqualTo("0.7");
    }

    @Test
    void presenceServicesAndOpenRolloutsEndWithTheOldCluster() throws IOException {
        Rumor old = start("n1", "old");
        old.write(List.of(change("up", "yes").whileUp(true), change("rate", "stable")), Wait.local())
                .join();
        old.register(ServiceDefinition.of("web", 80)).join();
        RolloutPlan plan = RolloutPlan.of(List.of(change("done", "new"))).stages("all");
        String completed = old.startRollout(plan).join().id();
        old.promoteRollout(completed).join();
        plan = RolloutPlan.of(List.of(change("rate", "staged"))).stages("all").soak(Duration.ofHours(1));
        String open = old.startRollout(plan).join().id();
        await().until(() -> get(old, "rate").equals("staged"));

        var result = restore(backup(old), "n1");
        assertThat(result.whileUpValues()).isEqualTo(1);
        assertThat(result.abortedRollouts()).containsExactly(open);
        Rumor first = start("n1", "restored");
        Rumor second = nodes.start("n2", first);
        awaitCluster(first, second);
        for (Rumor each : List.of(first, second)) {
            assertThat(each.list("")).map(KeyValue::key).containsExactly("done", "rate");
            assertThat(each.instances("web")).isEmpty();
            assertThat(get(each, "rate")).isEqualTo("stable");
            assertThat(each.rollout(completed).state()).isEqualTo(RolloutReport.State.COMPLETED);
            assertThat(each.rollout(open).state()).isEqualTo(RolloutReport.State.ABORTED);
            assertThat(each.rollout(open).reason()).contains("restored from a backup");
        }
        assertThat(values(first, "up")).containsExactly("yes");
        second.promoteRollout(second.startRollout(plan).join().id()).join();
        assertThat(get(second, "rate")).isEqualTo("staged");
    }

    /// All hosts usually have the same seeds. Without the backup, such nodes would agree that they have no keys.
    @Test
    void securedMembersCopyTheKeysAlsoIfTheFirstNodeHasSeeds() throws IOException {
        Rumor old = nodes.start("old");
        set(old, "key", "1");
        set(old, "deleted", "1");
        old.delete("deleted").join();
        restore(backup(old), "n1");
        String secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate())
                .toString();
        List<Rumor> members = new ArrayList<>();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String[] settings = {"secret-file", secret, "seeds", "127.0.0.1:" + silent.getLocalPort()};
            start("n1", "restored", settings).close();
            members.add(start("n1", "restored", settings));
            for (String name : List.of("n2", "n3", "n4")) {
                members.add(start(name, name, "secret-file", secret, "seeds", TestNodes.address(members.getFirst())));
            }
            awaitCluster(members.toArray(Rumor[]::new));
            assertThat(members).allSatisfy(each -> assertThat(each.list("")).isEqualTo(old.list("")));
            assertThat(members.getLast()
                            .write(List.of(change("key", "2")), ALL)
                            .join()
                            .reached())
                    .isTrue();
            assertThat(members).allMatch(each -> get(each, "key").equals("2"));
            nodes.close();
        }
    }

    @Test
    void anOldHostIsMergedLikeAfterAPartitionIfTheOperatorAsks() throws IOException {
        Path file;
        try (Rumor lost = start("n1", "lost");
                Rumor old = start("n2", "old", "seeds", TestNodes.address(lost))) {
            awaitCluster(lost, old);
            Stream.of("deleted-here", "deleted-there", "both").forEach(key -> set(old, key, "saved"));
            file = backup(old);
            set(old, "later", "old");
            set(old, "both", "old");
            old.delete("deleted-there").join();
        }
        String name = restore(file, "n1").cluster();
        Rumor restored = start("n1", "restored");
        restored.delete("deleted-here").join();
        set(restored, "both", "new");

        Rumor returned = start("n2", "old", "seeds", TestNodes.address(restored), "merge-restored", name);
        awaitCluster(restored, returned);
        for (Rumor each : List.of(restored, returned)) {
            await().untilAsserted(() -> assertThat(each.list(""))
                    .map(value -> value.key() + "=" + value.text().orElseThrow())
                    .containsExactly("both=new", "later=old"));
        }
    }

    // --- the directory

    @Test
    void onlyAnEmptyDirectoryIsAccepted() throws IOException {
        Path file = fileWith(1, Lifetime.PERMANENT);
        Path target = directory.resolve("restored");
        Files.createDirectories(target.resolve("lost+found"));
        Path other = Files.createFile(target.resolve("notes.txt"));
        assertThatThrownBy(() -> restore(file, "n1")).hasMessageContaining("it contains 'notes.txt'");
        Files.delete(other);
        restore(file, "n1");
        assertThat(target.toFile().list())
                .containsExactlyInAnyOrder(
                        "lost+found", "node", "access-statements", RestoreMark.FILE, SqliteRowStore.NAME);
        assertThatThrownBy(() -> restore(file, "n1")).hasMessageContaining("it has the data of a node");
    }

    /// The progress reports show the directory as a crash would leave it.
    @Test
    void anUnfinishedDirectoryDoesNotStart() throws IOException {
        Path file = fileWith(1, Lifetime.PERMANENT);
        Path target = directory.resolve("restored");
        int[] checks = {0};
        BackupFile observed = new BackupFile(file, (entries, bytes) -> {
            if (Files.exists(target)) {
                checks[0]++;
                assertThatThrownBy(() -> DataDirectory.open(target, "n1")).hasMessageContaining("no file 'node'");
                assertThatThrownBy(() -> restore(file, "n1")).hasMessageContaining("was interrupted");
            }
        });
        new RestoredDirectory(target).restore(observed, "n1", false);
        assertThat(checks[0]).isPositive();

        Files.delete(target.resolve("node")); // before the last step
        assertThatThrownBy(() -> start("n1", "restored")).hasMessageContaining("no file 'node'");
    }

    @Test
    void aFileThatChangesDuringTheRestoreLeavesAnEmptyDirectory() throws IOException {
        Path file = fileWith(1, Lifetime.PERMANENT);
        Path target = directory.resolve("restored");
        BackupFile vanishing = new BackupFile(file, (entries, bytes) -> {
            if (Files.exists(target)) {
                assertThat(file.toFile().delete()).isTrue();
            }
        });
        assertThatThrownBy(() -> new RestoredDirectory(target).restore(vanishing, "n1", false))
                .hasMessageContaining("does not exist");
        assertThat(target).isEmptyDirectory();
    }
}
