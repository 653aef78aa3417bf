package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.older;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Effect.Reject.Kind;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A write needs a higher cluster version, while the member list of a new peer is on its way.
class WriteDuringJoinTest {

    private final TestHost host = TestHost.startedAtOldestVersion(TestHost.settings("node"));
    private final ScriptedPeers peers = new ScriptedPeers(host);

    @BeforeEach
    void writeAfterTheHello() {
        host.handle(new Event.Connected(A.tag(), false));
        peers.send(
                A,
                new Message.Hello(
                        "test", Message.PROTOCOL, A, 1, 1, false, 0, TestHost.SOFTWARE, ClusterVersion.LOWEST, null));
        write(1, ClusterVersion.V0_8);
        write(2, ClusterVersion.V0_7);
    }

    private void write(long request, ClusterVersion needed) {
        Run.Draft draft = new Run.Draft(List.of(new byte[1]), needed);
        host.handle(new Event.BroadcastRequested(request, draft, Quorum.ONE, TestHost.WALL_MILLIS));
    }

    private List<Long> stored() {
        return host.effects(Effect.Acknowledge.class).stream()
                .map(Effect.Acknowledge::request)
                .toList();
    }

    private List<Kind> rejections() {
        return host.effects(Effect.Reject.class).stream()
                .map(Effect.Reject::kind)
                .toList();
    }

    @Test
    void theWritesWaitForTheMemberListAndKeepTheirOrder() {
        assertThat(stored()).isEmpty();

        peers.sendEntries(A, older(A));

        assertThat(stored()).containsExactly(1L, 2L);
        assertThat(rejections()).isEmpty();
    }

    @Test
    void theyAlsoContinueIfThePeerDisconnects() {
        host.handle(new Event.Disconnected(A.tag()));

        assertThat(stored()).containsExactly(1L, 2L);
    }

    @Test
    void anOlderMemberInTheListPreventsOnlyTheWritesThatNeedTheVersion() {
        write(3, ClusterVersion.V0_8);

        peers.sendEntries(A, older(A), new Member(B, 1, true, 2, false, List.of("b:1"), "0.7.0"));

        assertThat(stored()).containsExactly(2L);
        assertThat(rejections()).containsExactly(Kind.NEEDS_UPGRADE, Kind.NEEDS_UPGRADE);
        assertThat(host.effects(Effect.SaveClusterVersion.class)).isEmpty();
    }

    @Test
    void aSilentPeerDelaysAllWritesForFiveSecondsInTotal() {
        peers.pass(4);
        write(3, ClusterVersion.V0_8);
        assertThat(rejections()).isEmpty();

        peers.pass(2);

        assertThat(stored()).containsExactly(2L);
        assertThat(rejections()).containsExactly(Kind.NOT_READY, Kind.NOT_READY);
    }
}
