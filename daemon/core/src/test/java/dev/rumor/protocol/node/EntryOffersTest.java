package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.C;
import static dev.rumor.protocol.node.ScriptedPeers.older;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.EntryId;
import dev.rumor.protocol.message.Message.EntryIds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node whose peers `a` and `b` offer the entries of `c`.
class EntryOffersTest {

    private final ScriptedPeers peers = new ScriptedPeers(TestHost.started("node"));
    private final Member known = older(C).withVersion(5, true);
    private final Member newer = older(C).withVersion(6, true);

    @BeforeEach
    void connect() {
        peers.connect(A, B);
        peers.sendEntries(A, older(A), older(B), known);
        peers.host.effects.clear();
    }

    private void offer(Origin peer, Member member) {
        EntryId id = new EntryId(member.origin(), member.version(), (int) member.contentHash());
        peers.send(peer, new EntryIds(false, List.of(id)));
    }

    private List<Origin> requestedFrom(Origin peer) {
        return peers.sentTo(peer, EntryIds.class).stream()
                .filter(EntryIds::isRequest)
                .flatMap(each -> each.ids().stream().map(EntryId::origin))
                .toList();
    }

    @Test
    void onlyTheFirstPeerGetsTheRequest() {
        offer(A, newer);
        offer(B, newer);
        peers.sendEntries(A, newer);
        peers.pass(3);

        assertThat(requestedFrom(A)).containsExactly(C);
        assertThat(requestedFrom(B)).isEmpty();
    }

    @Test
    void theSameAndOlderVersionsAreNotRequested() {
        offer(A, known);
        offer(A, older(C));

        assertThat(requestedFrom(A)).isEmpty();
    }

    @Test
    void anotherEntryWithTheSameVersionIsRequested() {
        offer(A, known.withVersion(known.version(), false));

        assertThat(requestedFrom(A)).containsExactly(C);
    }

    @Test
    void aPeerThatDoesNotAnswerOnlyDelaysTheEntry() {
        offer(A, newer);
        offer(B, newer);
        assertThat(requestedFrom(B)).isEmpty();

        peers.pass(2);

        assertThat(requestedFrom(B)).containsExactly(C);
    }

    @Test
    void aRequestOnAClosedLinkDoesNotDelayTheNextOne() {
        offer(A, newer);
        peers.host.handle(new Event.Disconnected(A.tag()));

        offer(B, newer);

        assertThat(requestedFrom(B)).containsExactly(C);
    }

    /// With security, a node needs the same statement from several peers to believe it, or to doubt a removal.
    @Test
    void anEntryThatTheNodeDoesNotUseIsRequestedFromTheNextPeerAtOnce() {
        peers.sendEntries(A, new Removal(C, Removal.Reason.ABSENT, 1, 0));
        offer(A, newer);
        offer(B, newer);

        peers.sendEntries(A, newer);

        assertThat(requestedFrom(B)).containsExactly(C);
    }

    @Test
    void aRequestGetsTheCurrentEntryOnce() {
        Removal removal = new Removal(C, Removal.Reason.LEFT, 1, 0);
        peers.sendEntries(B, removal);
        EntryId id = new EntryId(C, known.version(), 0);

        peers.send(A, new EntryIds(true, List.of(id, id, new EntryId(new Origin("unknown", 1), 0, 0))));

        assertThat(peers.sentTo(A, Message.Entries.class))
                .containsExactly(new Message.Entries(List.of(removal), false));
    }

    /// The first vector of the peer arrives before the entry of the writer.
    @Test
    void aSecuredNodeCatchesUpWithTheLogOfAMemberThatHasJoinedInItsAbsence() {
        TestHost peer = secured("peer");
        TestHost.pass(Duration.ofSeconds(5), peer);
        TestHost node = TestHost.secured(
                TestHost.settings("node"),
                new TestSignatures("node", false),
                List.of(peer.node.status().members().getFirst().member()));
        TestHost writer = secured("writer");
        TestHost.connect(2, writer, peer);
        writer.handle(
                new Event.BroadcastRequested(1, new Run.Draft(List.of(new byte[9])), Quorum.ONE, TestHost.WALL_MILLIS));
        TestHost.pass(Duration.ofSeconds(5), peer, writer, node);

        TestHost.connect(3, node, peer);

        assertThat(node.node.catchUpTarget().orElseThrow()).containsOnlyKeys(writer.origin());
    }

    private static TestHost secured(String name) {
        return TestHost.secured(TestHost.settings(name), new TestSignatures(name, false));
    }
}
