package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.C;
import static dev.rumor.protocol.node.ScriptedPeers.younger;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.MissingLogs;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MissingLogsTest {

    private static final Run RUN = TestHost.run(C, Position.START, 10, 1, 5);
    private static final Message EMPTY_VECTOR = new Message.Vector(List.of(), true, false, true);

    private ScriptedPeers peers = new ScriptedPeers(TestHost.started("node"));

    private MissingLogs missing() {
        return peers.host.node.missingLogs();
    }

    @Test
    void aLogIsMissingUntilItArrivesEvenWhileItsPeerIsAway() {
        peers.connect(A, B);
        peers.offer(A, C, RUN.end());
        peers.host.handle(new Event.Disconnected(A.tag()));
        peers.pass(5);
        assertThat(missing().of("c")).isEqualTo(Map.of(C, 10L));
        assertThat(missing().of("a")).isEmpty();

        peers.sendRuns(B, RUN);
        assertThat(missing().of("c")).isEmpty();
    }

    @Test
    void aSecuredNodeMissesALogBeforeItKnowsItsMember() {
        peers = new ScriptedPeers(TestHost.secured(TestHost.settings("node"), new TestSignatures("node", false)));
        TestHost.connect(A.tag(), peers.host, TestHost.secured(TestHost.settings("a"), new TestSignatures("a", false)));
        peers.offer(A, C, RUN.end());

        assertThat(peers.host.node.fetchTargets()).isEmpty();
        assertThat(missing().of("c")).isEqualTo(Map.of(C, 10L));
    }

    @Test
    void eachLinkOwesAVectorUntilItEnds() {
        peers.connect(A, B);
        peers.send(A, EMPTY_VECTOR);
        assertThat(missing().awaitsVector()).isTrue();

        peers.host.handle(new Event.Disconnected(B.tag()));
        assertThat(missing().awaitsVector()).isFalse();
    }

    @Test
    void aPeerThatNeverAnswersIsNotAwaitedForEver() {
        peers.connect(A);
        peers.pass(11);
        assertThat(missing().awaitsVector()).isFalse();
    }

    @Test
    void aLinkOwesAnotherVectorWhenItJoinsTheTree() {
        peers = new ScriptedPeers(TestHost.started(TestHost.settings("node").withTree(new Settings.Tree(2, 4))));
        peers.connect(A);
        peers.sendEntries(A, younger(A), younger(B));
        peers.send(A, EMPTY_VECTOR);

        peers.send(A, new Message.Attach(Message.TreeLink.CHILD));
        assertThat(missing().awaitsVector()).isTrue();
        peers.send(A, EMPTY_VECTOR);
        assertThat(missing().awaitsVector()).isFalse();
        assertThat(missing().hasComparedWithAll()).isTrue();
    }

    @Test
    void aMeshComparesWithEachMember() {
        assertThat(missing().hasComparedWithAll()).isTrue();
        peers.connect(A);
        peers.sendEntries(A, younger(A), younger(B));
        peers.send(A, EMPTY_VECTOR);
        assertThat(missing().hasComparedWithAll()).isFalse();

        peers.connect(B);
        peers.send(B, EMPTY_VECTOR);
        peers.sendEntries(A, younger(C));
        assertThat(missing().hasComparedWithAll()).isTrue();
    }

    @Test
    void anAbsentMemberIsNotAwaited() {
        peers.connect(A);
        peers.sendEntries(A, younger(A), younger(B));
        peers.send(A, EMPTY_VECTOR);
        peers.pass(25);
        assertThat(missing().hasComparedWithAll()).isTrue();
    }
}
