package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.C;
import static dev.rumor.protocol.node.ScriptedPeers.older;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckpointsTest {

    private final TestHost root = start("a");
    private final TestHost first = start("b");
    private final TestHost second = start("c");

    private static TestHost start(String name) {
        return TestHost.started(TestHost.settings(name).withTree(new Settings.Tree(2, 4)));
    }

    private void pass(int seconds) {
        TestHost.pass(Duration.ofSeconds(seconds), root, first, second);
    }

    @Test
    void trimming_a_gap_causes_no_checkpoint() {
        TestHost.connect(1, first, root);
        TestHost.connect(2, second, root);
        pass(60);
        root.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ONE, TestHost.WALL_MILLIS));
        Position end = root.runs(root.origin()).getLast().end();
        root.handle(new Event.Received(
                1, new Message.Commits(List.of(new Message.Commit(root.origin(), end, 2, 0, false, end.number())))));
        pass(10);
        List<Message.Checkpoint> before = root.sent(Message.Checkpoint.class);
        assertThat(before.getLast().marks()).containsExactly(new Message.Mark(root.origin(), end, 0));

        root.handle(new Event.Trimmed(List.of(new Event.LogBegin(root.origin(), end)), root.storedBytes()));
        pass(10);
        assertThat(root.sent(Message.Checkpoint.class)).isEqualTo(before);
    }

    @Test
    void a_new_parent_gets_a_confirmation_for_records_that_were_committed_without_this_node() {
        ScriptedPeers peers = new ScriptedPeers(start("node"));
        Run run = TestHost.run(C, Position.START, 10, 1, 5);
        peers.connect(A);
        peers.sendEntries(A, older(A), older(B));
        peers.sendRuns(A, run);
        peers.commit(A, run, A, B);
        peers.pass(10);

        peers.host.handle(new Event.Disconnected(A.tag()));
        peers.connect(B);
        peers.pass(10);

        peers.send(B, new Message.Checkpoint(7, true, List.of(new Message.Mark(C, run.end(), 0))));
        peers.pass(1);

        assertThat(peers.sentTo(B, Message.CheckpointReceipts.class))
                .flatMap(Message.CheckpointReceipts::receipts)
                .containsExactly(new Message.CheckpointReceipt(7, List.of(Hash.of(peers.host.origin())), List.of()));
    }
}
