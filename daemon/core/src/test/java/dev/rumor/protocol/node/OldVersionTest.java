package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.C;
import static dev.rumor.protocol.node.ScriptedPeers.older;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Behaviour that exists only below the cluster version 0.4.
class OldVersionTest {

    /// The host of the peer was downgraded, and the connection of its former process has not ended yet.
    @Test
    void a_higher_cluster_version_also_refuses_a_peer_that_waits_for_its_name() {
        TestHost host = TestHost.startedAtOldestVersion(TestHost.settings("a"));
        Origin peer = new Origin("b", 1);
        for (long link : List.of(1L, 2L)) {
            host.handle(new Event.Connected(link, false));
            host.handle(new Event.Received(
                    link, new Message.Hello("test", Message.PROTOCOL, peer, link, link, false, 0, "0.3.0")));
        }
        Message.Hello newer = new Message.Hello("test", Message.PROTOCOL, new Origin("c", 1), 3, 1, false, 0, "1.0");
        host.handle(new Event.Connected(3, false));
        host.handle(new Event.Received(3, newer.with(ClusterVersion.V0_4)));
        assertThat(host.effects(Effect.Accept.class))
                .extracting(Effect.Accept::link)
                .containsExactly(1L, 3L);
        assertThat(host.effects(Effect.Close.class))
                .extracting(Effect.Close::link)
                .containsExactlyInAnyOrder(1L, 2L);
    }

    @Test
    void a_new_parent_gets_the_receipts_for_records_that_were_committed_without_this_node() {
        ScriptedPeers peers = new ScriptedPeers(
                TestHost.started(TestHost.settings("node", ClusterVersion.V0_2).withTree(new Settings.Tree(2, 4))));
        Run run = TestHost.run(C, Position.START, 10, 1, 5);
        peers.connect(A);
        peers.sendEntries(A, older(A), older(B));
        peers.sendRuns(A, run);
        peers.commit(A, run, A, B);
        peers.pass(10);

        peers.host.handle(new Event.Disconnected(A.tag()));
        peers.connect(B);
        peers.pass(10);

        assertThat(peers.sentTo(B, Message.Receipts.class))
                .flatMap(Message.Receipts::receipts)
                .extracting(Message.Receipt::upTo)
                .contains(run.end());
    }
}
