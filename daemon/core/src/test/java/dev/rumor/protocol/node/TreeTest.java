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
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One member of a tree.
class TreeTest extends BothVersions {

    private final Settings tree = settings("node").withTree(new Settings.Tree(2, 4));
    private static final Message CHILD = new Message.Attach(Message.TreeLink.CHILD);

    private ScriptedPeers peers = new ScriptedPeers(TestHost.started(tree));

    TreeTest(ClusterVersion version) {
        super(version);
    }

    private void startAsRoot() {
        peers.connect(A);
        peers.sendEntries(A, younger(A), younger(B));
        peers.send(A, CHILD);
    }

    private void receiveReceipts(Run run, Origin... members) {
        for (Origin member : members) {
            Message.Receipt receipt = new Message.Receipt(member, 1, run.end().number(), run.origin(), run.end());
            peers.send(A, new Message.Receipts(List.of(receipt)));
        }
    }

    private List<Position> completeCommits() {
        return peers.sentTo(A, Message.Commits.class).stream()
                .flatMap(each -> each.commits().stream())
                .filter(Message.Commit::isComplete)
                .map(Message.Commit::upTo)
                .toList();
    }

    @Test
    void a_root_keeps_its_children_after_the_cluster_was_small_for_a_moment() {
        startAsRoot();
        peers.sendEntries(A, new Removal(B, Removal.Reason.LEFT, 1, 0));
        peers.sendEntries(A, younger(C));

        Run run = peers.broadcast(9, Quorum.ONE);
        receiveReceipts(run, A, C);
        peers.pass(6);

        assertThat(completeCommits()).contains(run.end());
    }

    @Test
    void a_new_child_gets_the_entries_that_have_changed_since_it_has_connected() {
        startAsRoot();
        peers.connect(B);
        peers.sendEntries(B, younger(C));
        peers.host.handle(new Event.EvictRequested(1, A.name(), true, ""));
        peers.pass(5);
        peers.host.effects.clear();

        peers.send(B, CHILD);
        peers.sentTo(B, Message.EntryIds.class)
                .forEach(offer -> peers.send(B, new Message.EntryIds(true, offer.ids())));

        assertThat(peers.sentTo(B, Message.Entries.class))
                .flatMap(Message.Entries::entries)
                .anyMatch(Removal.class::isInstance);
    }

    @Test
    void the_last_commit_of_a_flood_is_announced_without_the_usual_delay() {
        Settings.Retention small = new Settings.Retention(50_000, 100_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        peers = new ScriptedPeers(TestHost.started(tree.withRetention(small)));
        startAsRoot();
        Run flood = peers.broadcast(10_000, Quorum.ONE);
        receiveReceipts(flood, A, B);
        TestHost.pass(Duration.ofMillis(200), peers.host);
        assertThat(completeCommits()).contains(flood.end());

        Run last = peers.broadcast(9, Quorum.ONE);
        receiveReceipts(last, A, B);
        peers.pass(1);

        assertThat(completeCommits()).contains(last.end());
    }

    @Test
    void the_vector_of_a_dead_clone_does_not_block_commits() {
        startAsRoot();
        Run run = TestHost.run(B, Position.START, 10, 1, 5);
        peers.sendRuns(A, run);
        receiveReceipts(run, B);
        peers.offer(A, B, new Position(20, 1));

        peers.offer(A, B, run.end());
        peers.pass(6);

        assertThat(completeCommits()).contains(run.end());
    }

    @Test
    void the_youngest_member_does_not_join_again_to_find_a_parent() {
        // A comparison would find that the older members are absent.
        peers = new ScriptedPeers(TestHost.started(tree.withGossip(new Settings.Gossip(Duration.ofHours(1), 1, true))));
        peers.connect(A);
        peers.sendEntries(A, older(A), new Member(B, 1, true, 1, false, List.of(), ""));
        peers.host.handle(new Event.Disconnected(A.tag()));
        peers.host.effects.clear();

        peers.pass(60);

        assertThat(peers.host.effects(Effect.SaveEntry.class)).noneMatch(each -> each.entry() instanceof Member);
    }
}
