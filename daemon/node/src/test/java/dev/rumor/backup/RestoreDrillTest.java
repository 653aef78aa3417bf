package dev.rumor.backup;

import static dev.rumor.node.TestNodes.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Member;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.storage.RestoreMark;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.peers.PeerCodec;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A backup is restored while its cluster still runs. Both have the same cluster name, and a node n1.
@Tag("node")
class RestoreDrillTest extends BackupNodes {

    private Rumor original;
    private String restoreName;

    @BeforeEach
    void restoreABackup() throws IOException {
        original = start("n1", "original");
        set(original, "side", "drill");
        start("installed", "installed").ready().join().close();
        restoreName = restore(backup(original), "n1").cluster();
        set(original, "side", "original");
    }

    /// Returns when a seed has refused the node.
    private Rumor startRefused(String name, String dataDir, Rumor... seeds) throws IOException {
        CompletableFuture<String> refused = new CompletableFuture<>();
        Map<String, String> settings = Map.of(
                "ephemeral", "false",
                "data-dir", directory.resolve(dataDir).toString(),
                "seeds", Stream.of(seeds).map(TestNodes::address).collect(Collectors.joining(",")));
        Rumor node = nodes.start(name, settings, new NodeObserver() {
            @Override
            public void observe(Event event, List<Effect> effects) {
                if (event instanceof Event.Received(long _, Message.Refusal refusal)
                        && refusal.reason() == Message.Refusal.Reason.WRONG_CLUSTER) {
                    refused.complete(refusal.text());
                }
            }
        });
        await().until(refused::isDone);
        assertThat(refused.join()).contains("restored from a backup", "--merge-restored " + restoreName);
        return node;
    }

    private static void awaitSide(String side, Rumor... members) {
        await().until(() -> Stream.of(members)
                .allMatch(each -> TestNodes.seesCompleteCluster(each, members.length)
                        && each.status().health().synchronised()
                        && get(each, "side").equals(side)));
    }

    @Test
    void theSeedsOfTheRestoredNodeRefuseItAlsoAfterItHasGotMembers() throws IOException {
        startRefused("n1", "restored", original).close();
        try (Rumor drill = start("n1", "restored")) {
            awaitSide("drill", drill, start("n2", "n2", "seeds", address(drill)));
        }
        startRefused("n1", "restored", original);

        assertThat(original.members()).hasSize(1);
        assertThat(original.versions().cluster()).isEqualTo("0.7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drill", "original"})
    void aNewMemberStaysOnItsSideAfterARestartWithSeedsOnBoth(String side) throws IOException {
        Rumor drill = start("n1", "restored");
        Rumor chosen = side.equals("drill") ? drill : original;
        try (Rumor member = start("n2", "n2", "seeds", address(chosen))) {
            awaitSide(side, chosen, member);
        }

        awaitSide(side, chosen, startRefused("n2", "n2", original, drill));

        assertThat((chosen == drill ? original : drill).members()).hasSize(1);
    }

    @Test
    void aNewMemberWithSeedsOnBothSidesJoinsOne() throws IOException {
        Rumor drill = start("n1", "restored");

        startRefused("n2", "n2", original, drill);

        await().untilAsserted(() -> assertThat(Stream.concat(original.members().stream(), drill.members().stream()))
                .map(Member::name)
                .containsExactlyInAnyOrder("n1", "n1", "n2"));
        assertThat(get(drill, "side")).isEqualTo("drill");
    }

    /// A package starts the daemon without seeds.
    @Test
    void aNodeThatWasAloneBeforeTheRestoreIsNoOldHost() throws IOException {
        try (Rumor member = start("installed", "installed", "seeds", address(original))) {
            awaitSide("original", original, member);
            startRefused("n1", "restored", member).close();
        }

        startRefused("installed", "installed", original, start("n1", "restored"));
    }

    @Test
    void theNameOfTheRestoreOnOneNodeMergesAllMembers() throws IOException {
        Rumor late = start("late", "late", "seeds", address(original));
        awaitSide("original", original, late);
        original.close();
        Rumor drill = start("n1", "restored");
        try (Rumor member = start("n2", "n2", "seeds", address(drill))) {
            awaitSide("drill", drill, member);
        }

        Rumor member = start("n2", "n2", "seeds", address(late), "merge-restored", restoreName);

        awaitSide("original", drill, member, late);
    }

    @Test
    void theOriginalStaysHealthyWhileARehearsalCallsIt() throws IOException {
        Rumor drill = startRefused("n1", "restored", original);

        assertThat(original.doctor().findings()).noneMatch(each -> each.kind().equals("restore"));
        assertThat(original.status().health().outOfContact()).isEmpty();
        assertThat(drill.status().health().outOfContact()).isEmpty();
    }

    @Test
    void aRestoredClusterIgnoresADeadSeed() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String dead = "127.0.0.1:" + silent.getLocalPort();
            Rumor drill = start("n1", "restored", "seeds", dead);
            Rumor member = start("n2", "n2", "seeds", dead + "," + address(drill));
            await().until(() -> member.versions().cluster().equals("0.7"));
        }
    }

    @Test
    void aSeedWithoutALineageIsNeverAccepted() throws Exception {
        try (ServerSocket seed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            start("n1", "restored", "seeds", "127.0.0.1:" + seed.getLocalPort());
            try (Socket socket = seed.accept()) {
                DataInputStream input = new DataInputStream(socket.getInputStream());
                input.skipNBytes(Framing.PREFACE_BYTES);
                input.skipNBytes(input.readInt());

                Message hello = new Message.Hello(
                        "default",
                        Message.PROTOCOL,
                        new Origin("old", 1),
                        1,
                        1,
                        true,
                        1,
                        "0.7.0",
                        ClusterVersion.LOWEST,
                        null);
                socket.getOutputStream().write(PeerCodec.encode(hello));

                assertThat(input.readAllBytes()).asString().contains("'old' does not belong to it");
            }
        }
    }

    @Test
    void aDirectoryThatRelease04HasRestoredGetsItsMark() throws IOException {
        Path mark = directory.resolve("restored").resolve(RestoreMark.FILE);
        Files.writeString(mark, "17");
        assertThatThrownBy(() -> start("n1", "restored")).hasMessageContaining("restore-mark is damaged");
        Files.delete(mark);
        restoreName = "restored-";

        startRefused("n1", "restored", original);

        assertThat(mark).exists();
    }
}
