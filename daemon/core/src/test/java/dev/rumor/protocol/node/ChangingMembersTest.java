package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.C;
import static dev.rumor.protocol.node.ScriptedPeers.older;
import static dev.rumor.protocol.node.ScriptedPeers.younger;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Receipts, commits and comparisons after a member has joined or left.
class ChangingMembersTest extends BothVersions {

    private final ScriptedPeers peers = new ScriptedPeers(started("node"));
    private final TestHost host = peers.host;

    ChangingMembersTest(ClusterVersion version) {
        super(version);
    }

    private Message.Digest nextDigest() {
        host.effects.clear();
        peers.pass(10);
        return host.sent(Message.Digest.class).getLast();
    }

    /// Answers the question of the node: [ScriptedPeers#A] has skipped this run.
    private void answerWithGap(Run run) {
        assertThat(peers.sentTo(A, Message.Vector.class)).anyMatch(ChangingMembersTest::asksForReceipts);
        Message.Skipped gap = new Message.Skipped(0, run.end().number());
        Message.Stored stored = new Message.Stored(run.origin(), run.end(), Position.START, 0, 0, run.end(), gap, 0);
        peers.send(A, new Message.Vector(List.of(stored), true, false, true));
    }

    private static boolean asksForReceipts(Message.Vector vector) {
        return vector.isAnswerRequired() && !vector.isComplete();
    }

    private List<String> missingAt(Run run) {
        host.handle(new Event.StatusRequested(2, run.origin(), run.end().number()));
        return host.effects(Effect.ReportStatus.class).getLast().status().missing();
    }

    /// A peer with a longer member list can use the tree, in which a digest does not show gaps.
    @Test
    void an_equal_digest_does_not_confirm_a_record_that_the_peer_has_skipped() {
        peers.connect(A);
        peers.sendEntries(A, younger(A));
        Run run = peers.broadcast(9, Quorum.ALL);

        peers.send(A, nextDigest());
        assertThat(missingAt(run)).containsExactly("a");
        answerWithGap(run);

        assertThat(missingAt(run)).containsExactly("a");
        assertThat(host.effects(Effect.Confirm.class)).isEmpty();
    }

    @Test
    void an_equal_digest_causes_a_question_only_while_a_receipt_is_overdue() {
        peers.connect(A);
        peers.sendEntries(A, younger(A), younger(B));
        Run run = peers.broadcast(9, Quorum.ONE);
        TestHost.pass(Duration.ofMillis(1_900), host);
        Message.Digest digest = host.sent(Message.Digest.class).getLast();
        peers.send(A, digest);
        assertThat(peers.sentTo(A, Message.Vector.class)).noneMatch(ChangingMembersTest::asksForReceipts);

        peers.pass(1);
        peers.send(A, digest);
        peers.offer(A, run.origin(), run.end());
        peers.send(A, digest);

        assertThat(peers.sentTo(A, Message.Vector.class))
                .filteredOn(ChangingMembersTest::asksForReceipts)
                .hasSize(1);
        assertThat(missingAt(run)).containsExactly("b");
    }

    @Test
    void a_digest_is_no_receipt_for_a_gap_that_was_committed_without_this_node() {
        Run skipped = TestHost.run(A, Position.START, 10, 1, 5);
        peers.connect(A);
        peers.sendEntries(A, older(A));
        peers.send(A, new Message.Unavailable(A, Position.START, skipped.end(), true));
        peers.pass(1);
        assertThat(host.effects(Effect.Skip.class)).hasSize(1);

        peers.commit(A, skipped, A);
        long withoutThisNode = nextDigest().vector();
        peers.commit(A, skipped, A, host.origin());

        assertThat(nextDigest().vector()).isNotEqualTo(withoutThisNode);
    }

    @Test
    void the_digest_of_a_new_member_is_no_receipt_for_trimmed_records() {
        Run run = peers.broadcast(9, Quorum.ONE);
        host.handle(new Event.Trimmed(List.of(new Event.LogBegin(run.origin(), run.end())), run.cost()));
        peers.connect(A);
        peers.sendEntries(A, younger(A));

        peers.send(A, nextDigest());
        answerWithGap(run);
        peers.pass(6);

        Message.Commit commit =
                host.sent(Message.Commits.class).getLast().commits().getFirst();
        assertThat(commit.members()).isEqualTo(2);
        assertThat(commit.skippedByAny()).isEqualTo(run.end().number());
    }

    @Test
    void a_peer_with_unconfirmed_records_does_not_make_comparisons_frequent() {
        peers.connect(A);
        peers.sendEntries(A, older(A));
        peers.pass(30);
        Message.Digest own = nextDigest();
        host.effects.clear();

        for (int k = 0; k < 60; k++) {
            peers.send(A, new Message.Digest(own.cutoff(), own.vector() + 1, own.commits(), own.entries()));
            peers.pass(1);
        }

        assertThat(host.sent(Message.Digest.class)).hasSizeBetween(1, 12);
    }

    @Test
    void a_collector_asks_a_new_member_for_the_receipts_of_committed_records() {
        Run run = peers.broadcast(9, Quorum.ONE);
        peers.pass(30);

        peers.connect(A);
        peers.sendEntries(A, younger(A));
        peers.pass(25);

        assertThat(peers.sentTo(A, Message.Vector.class))
                .filteredOn(vector -> vector.isAnswerRequired() && !vector.isComplete())
                .flatMap(Message.Vector::stored)
                .extracting(Message.Stored::upTo)
                .contains(run.end());
    }

    @Test
    void a_leaving_member_passes_on_the_records_that_another_one_has_handed_over() {
        Run own = peers.broadcast(9, Quorum.ONE);
        Run handedOver = TestHost.run(C, Position.START, 10, 1, 5);
        peers.connect(A, B);
        peers.sendEntries(A, younger(A), younger(B));
        host.handle(new Event.LeaveRequested(7, Duration.ofSeconds(30)));
        sendVector(A, own);

        peers.sendRuns(A, handedOver);
        sendVector(B, own);
        sendVector(A, own, handedOver);
        assertThat(hasLeft()).isFalse();

        sendVector(B, own, handedOver);
        assertThat(hasLeft()).isTrue();
    }

    private void sendVector(Origin peer, Run... runs) {
        List<Message.Stored> stored = Stream.of(runs)
                .map(each -> new Message.Stored(each.origin(), each.end(), Position.START, 0, 0))
                .toList();
        peers.send(peer, new Message.Vector(stored, true, false, true));
    }

    private boolean hasLeft() {
        return host.effects(Effect.SaveEntry.class).stream().anyMatch(each -> each.entry() instanceof Removal);
    }
}
