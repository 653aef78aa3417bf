package dev.rumor.backup;

import static dev.rumor.client.Finding.Severity.CRITICAL;
import static dev.rumor.client.Finding.Severity.WARNING;
import static dev.rumor.node.TestNodes.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Finding.Severity;
import dev.rumor.client.Member;
import dev.rumor.client.ReservedPorts;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.storage.RestoreMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A key was deleted by mistake, and the backup was restored with the usual settings. Then an old host boots.
@Tag("node")
class OldHostTest extends BackupNodes {

    private Path file;
    private String seed;
    private String restoreName;

    /// Leaves the directories `old1`, `old2` and so on, and restores the backup.
    private void loseCluster(int size) throws IOException {
        Rumor[] all = new Rumor[size];
        all[0] = start("n1", "old1");
        seed = address(all[0]);
        for (int k = 1; k < size; k++) {
            all[k] = start("n" + (k + 1), "old" + (k + 1), "seeds", seed);
        }
        set(all[0], "rate", "100");
        awaitRate("100", all);
        file = backup(all[0]);
        all[0].delete("rate").join();
        awaitRate("-", all);
        nodes.close();
        restoreName = restore(file, "n1").cluster();
    }

    private static void awaitRate(String rate, Rumor... members) {
        await().until(() -> Stream.of(members)
                .allMatch(each -> TestNodes.seesCompleteCluster(each, members.length)
                        && each.status().health().synchronised()
                        && get(each, "rate").equals(rate)));
    }

    private void awaitFinding(Rumor node, Severity severity) {
        await().untilAsserted(() -> assertThat(node.doctor().findings()).anySatisfy(each -> {
            assertThat(each.kind()).isEqualTo("restore");
            assertThat(each.member()).isEqualTo(node.status().name());
            assertThat(each.severity()).isEqualTo(severity);
            assertThat(each.message()).contains("restored from a backup");
            assertThat(each.remedy()).contains("empty their data directories", "--merge-restored " + restoreName);
        }));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOldHostIsRefusedUntilItsDirectoryIsEmpty(boolean hasSeeds) throws IOException {
        loseCluster(2);
        Rumor restored = start("n1", "restored", "listen", seed);

        try (Rumor old = start("n2", "old2", "seeds", hasSeeds ? seed : "")) {
            awaitFinding(old, CRITICAL);
            awaitFinding(restored, WARNING);
        }

        awaitRate("100", restored, start("n2", "empty", "seeds", seed));
        assertThat(restored.doctor().findings()).noneMatch(each -> each.kind().equals("restore"));
    }

    @Test
    void aLaterMemberRefusesAnOldHostAfterARestart() throws IOException {
        loseCluster(2);
        try (Rumor restored = start("n1", "restored");
                Rumor member = start("n3", "n3", "seeds", address(restored))) {
            awaitRate("100", restored, member);
        }
        Rumor member = start("n3", "n3");

        awaitFinding(start("n2", "old2", "seeds", address(member)), CRITICAL);

        assertThat(member.members()).map(Member::name).containsExactlyInAnyOrder("n1", "n3");
        assertThat(get(member, "rate")).isEqualTo("100");
    }

    @Test
    void oldHostsThatFindEachOtherAreOutOfContactAndTakeNoNewMember() throws IOException {
        loseCluster(3);
        Rumor restored = start("n1", "restored", "listen", seed);
        Rumor second = start("n2", "old2", "seeds", seed);
        Rumor third = start("n3", "old3", "seeds", seed + "," + address(second));
        awaitFinding(second, CRITICAL);
        awaitFinding(third, CRITICAL);
        await().until(() -> second.status().connected() == 1);
        assertThat(second.status().health().outOfContact()).isPresent();

        awaitRate("100", restored, start("n4", "n4", "seeds", address(second) + "," + address(third) + "," + seed));
    }

    /// The called node accepts first, so the refusal of the old host comes too late to prevent a choice.
    @Test
    void aNewNodeThatAnOldHostCallsStaysFree() throws IOException {
        loseCluster(2);
        String called = ReservedPorts.address();
        String lateSeed = ReservedPorts.address();
        Rumor restored = start("n1", "restored", "listen", seed);
        awaitFinding(start("n2", "old2", "seeds", seed + "," + called), CRITICAL);
        AtomicBoolean wasRefused = new AtomicBoolean();
        Rumor fresh = nodes.start("n3", Map.of("listen", called, "seeds", lateSeed), new NodeObserver() {
            @Override
            public void observe(Event event, List<Effect> effects) {
                if (event instanceof Event.Received(long _, Message.Refusal _)) {
                    wasRefused.set(true);
                }
            }
        });
        await().untilTrue(wasRefused);

        awaitRate("100", restored, fresh, start("n4", "n4", "listen", lateSeed, "seeds", seed));
    }

    @Test
    void theLoneNodeOfTheBackupIsNoNewNode() throws IOException {
        loseCluster(1);
        Rumor restored = start("n1", "restored");

        awaitFinding(start("n1", "old1", "seeds", address(restored)), CRITICAL);

        assertThat(get(restored, "rate")).isEqualTo("100");
    }

    @Test
    void theLastMemberOfTheOriginalIsNoNewNode() throws IOException {
        loseCluster(2);
        try (Rumor last = start("n2", "old2").ready().join()) {
            session(last, "admin").evict("n1", true, "", false).join();
        }
        Rumor restored = start("n1", "restored");

        awaitFinding(start("n2", "old2", "seeds", address(restored)), CRITICAL);
    }

    @Test
    void anEmptySeedJoinsTheRestoredNodeThatCallsIt() throws IOException {
        loseCluster(1);
        Rumor empty = start("n2", "empty");

        awaitRate("100", empty, start("n1", "restored", "seeds", address(empty)));
    }

    @ParameterizedTest
    @ValueSource(longs = {-60_000, 60_000})
    void aSecondRestoreStaysApartWhateverItsClockSaysAndWithAForgottenSetting(long offset) throws IOException {
        loseCluster(1);
        String forgotten = restoreName;
        Path first = Files.move(directory.resolve("restored"), directory.resolve("first"));
        restore(file, "n2");
        long millis = RestoreMark.read(first).millis();
        new RestoreMark(millis + offset, null).write(directory.resolve("restored"));
        restoreName = RestoreMark.name(millis ^ (millis + offset));
        Rumor second = start("n2", "restored", "merge-restored", forgotten);

        try (Rumor old = start("n1", "first", "seeds", address(second), "merge-restored", forgotten)) {
            awaitFinding(old, offset > 0 ? CRITICAL : WARNING);
            assertThat(second.members()).hasSize(1);
        }

        awaitRate("100", second, start("n1", "first", "seeds", address(second), "merge-restored", restoreName));
    }

    @Test
    void aMergeIncludesTheConnectedOldHostsAndSurvivesRestartsWithoutTheSetting() throws IOException {
        loseCluster(3);
        Rumor restored = start("n1", "restored", "listen", seed);
        Rumor second = start("n2", "old2", "seeds", seed, "merge-restored", restoreName);
        Rumor third = start("n3", "old3", "seeds", address(second));
        awaitRate("-", restored, second, third);
        nodes.close();
        Files.delete(directory.resolve("old3").resolve(RestoreMark.FILE)); // it had met only old hosts

        Rumor again = start("n1", "restored", "listen", seed);
        awaitRate("-", again, start("n2", "old2", "seeds", seed), start("n3", "old3", "seeds", seed));
        assertThat(again.doctor().findings()).noneMatch(each -> each.kind().equals("restore"));
    }
}
