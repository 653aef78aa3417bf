package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A log has two continuations, and a write, a gap or damage meets the fork.
class ForkedLogsTest extends BothVersions {

    private ScriptedPeers peers = new ScriptedPeers(started("node"));

    ForkedLogsTest(ClusterVersion version) {
        super(version);
    }

    @Test
    void a_second_branch_during_a_write_does_not_block_the_first_one() {
        Origin own = new Origin("node", 7);
        Branch first = new Branch(own, new Position(5, 5));
        peers = new ScriptedPeers(new TestHost(settings("node")));
        peers.host.start(new Event.Started(Optional.of(own), 0, List.of(), 0, List.of(first), TestHost.WALL_MILLIS));
        peers.connect(A);
        receiveDuringAWrite(new Branch(own, new Position(6, 6)));
        peers.host.isDiskBlocked = false;
        peers.pass(1);
        Run run = TestHost.run(first.target(), Position.START, 5, 1, 9);

        peers.connect(B);
        peers.sendRuns(B, run);

        assertThat(peers.host.runs(first.target())).containsExactly(run);
    }

    private void receiveDuringAWrite(Branch branch) {
        peers.host.isDiskBlocked = true;
        peers.broadcast(9, Quorum.ONE);
        peers.sendEntries(A, branch);
    }

    @Test
    void a_gap_in_a_branch_waits_for_a_write_without_a_busy_loop() {
        peers.connect(A);
        Branch branch = new Branch(peers.host.origin(), new Position(5, 5));
        receiveDuringAWrite(branch);

        peers.send(A, new Message.Unavailable(branch.target(), Position.START, new Position(4, 4), true));
        peers.pass(5); // fails if the alarm expires again and again

        assertThat(peers.host.effects(Effect.Skip.class)).isEmpty();
    }

    @Test
    void the_records_move_although_the_gap_of_their_branch_precedes_its_entry() {
        Run common = TestHost.run(B, Position.START, 10, 1, 5);
        Run moved = TestHost.run(B, common.end(), 20, 1, 5);
        Branch branch = new Branch(B, moved.end());
        peers.connect(A);
        peers.sendEntries(A, ScriptedPeers.older(A), ScriptedPeers.older(B));
        peers.sendRuns(A, common, moved);

        peers.send(A, new Message.Unavailable(branch.target(), Position.START, common.end(), true));
        peers.pass(1);
        peers.sendEntries(A, branch);

        assertThat(peers.host.effects(Effect.MoveRecords.class))
                .containsExactly(new Effect.MoveRecords(B, common.end(), branch.target()));
    }

    @Test
    void logs_are_divided_if_they_differ_at_the_end_of_a_gap_of_the_peer() {
        peers.connect(A);
        peers.sendRuns(A, TestHost.run(A, Position.START, 10, 1, 5));
        Gap gap = new Gap(Position.START, new Position(10, -1));

        List<Effect> effects = peers.send(A, new Message.History(A, List.of(gap.after(), gap.upTo()), List.of(gap)));

        assertThat(effects).contains(new Effect.SaveEntry(new Branch(A, gap.upTo())));
    }

    /// With security, nobody divides the log of a member that cannot see the fork itself.
    @Test
    void a_node_follows_a_writer_that_has_trimmed_the_fork() {
        TestHost node = TestHost.secured(settings("node"), new TestSignatures("node", false));
        TestHost writer = TestHost.secured(settings("writer"), new TestSignatures("writer", false));
        TestHost other = TestHost.secured(settings("other"), new TestSignatures("other", false));
        TestHost.connect(1, writer, node);
        TestHost.connect(2, other, node);
        TestHost.connect(3, other, writer);
        TestHost.pass(Duration.ofSeconds(5), node, writer, other);
        Origin origin = writer.origin();
        Run ofCopy = TestHost.run(origin, Position.START, 10, 1, 5);
        Position begin = new Position(20, 1);
        node.handle(new Event.Received(1, new Message.Runs(new Message.Delivery(false, false), List.of(ofCopy))));
        node.handle(new Event.Received(1, new Message.Unavailable(origin, ofCopy.end(), begin, true)));
        TestHost.pass(Duration.ofMillis(300), node);
        assertThat(node.effects(Effect.Skip.class)).isEmpty();

        node.handle(new Event.Received(2, new Message.History(origin, List.of(Position.START, begin), List.of())));
        TestHost.pass(Duration.ofMillis(300), node);

        assertThat(node.effects(Effect.Skip.class))
                .containsExactly(new Effect.Skip(origin, new Gap(ofCopy.end(), begin)));
    }

    @Test
    void a_peer_with_a_gap_does_not_repair_a_log_with_another_continuation() {
        Run damaged = TestHost.run(A, Position.START, 10, 1, 5, 5);
        Run other = TestHost.run(A, Position.START, 9, 1, 5);
        Message.Stored withGap = new Message.Stored(
                A, damaged.end(), Position.START, 0, 0, damaged.end(), new Message.Skipped(9, 11), 11);
        peers.connect(A);
        peers.sendRuns(A, damaged);
        peers.host.handle(new Event.Damaged(A, new Gap(Position.START, damaged.end())));

        for (int k = 0; k < 10; k++) {
            peers.send(A, new Message.Vector(List.of(withGap), false, false, true));
            peers.pass(1);
            peers.sendRuns(A, other);
        }

        assertThat(peers.host.runs(A)).containsExactly(damaged);
        assertThat(peers.host.effects(Effect.Skip.class))
                .containsExactly(new Effect.Skip(A, new Gap(Position.START, damaged.end())));
    }
}
