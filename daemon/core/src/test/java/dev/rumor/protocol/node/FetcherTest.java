package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.C;
import static dev.rumor.protocol.node.ScriptedPeers.older;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A node requests missing records from the right peer, and soon after the network has recovered.
class FetcherTest extends BothVersions {

    private static final Run FIRST = TestHost.run(C, Position.START, 10, 1, 5);
    private static final Position END = new Position(20, 1);

    private final ScriptedPeers peers = new ScriptedPeers(started("node"));

    FetcherTest(ClusterVersion version) {
        super(version);
        peers.connect(A, B);
    }

    /// Lets the timeout grow to its limit, and returns just after a request.
    private void ignoreRequestsToA() {
        peers.offer(A, C, END);
        peers.pass(100);
        peers.host.effects.clear();
        while (peers.sentTo(A, Message.Fetch.class).isEmpty()) {
            peers.pass(1);
        }
        peers.host.effects.clear();
    }

    @Test
    void a_peer_without_the_next_records_is_not_asked() {
        peers.offer(A, C, FIRST.end());
        peers.offer(B, C, END);
        peers.sendRuns(A, FIRST);
        peers.host.effects.clear();

        peers.pass(60);

        assertThat(peers.sentTo(A, Message.Fetch.class)).isEmpty();
        assertThat(peers.sentTo(B, Message.Fetch.class)).isNotEmpty();
    }

    @Test
    void records_end_the_long_timeout_of_a_slow_network() {
        ignoreRequestsToA();

        peers.sendRuns(A, FIRST);
        peers.pass(3);

        assertThat(peers.sentTo(A, Message.Fetch.class)).hasSize(1);
    }

    @Test
    void a_refusal_ends_the_long_timeout_of_a_slow_network() {
        ignoreRequestsToA();

        peers.send(A, new Message.Unavailable(C, Position.START, Position.START, false));
        peers.pass(3);

        assertThat(peers.sentTo(B, Message.Fetch.class)).hasSize(2);
    }

    @Test
    void a_full_node_fetches_all_logs_while_no_member_is_active() {
        Origin own = new Origin("node", 7);
        List<Entry> joining = Stream.of(own, A)
                .<Entry>map(each -> older(each).withVersion(1, false))
                .toList();
        Event.StoredLog log =
                new Event.StoredLog(A, Position.START, List.of(new Position(10, 1)), List.of(), List.of());
        Settings.Retention retention = new Settings.Retention(100, 1_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        ScriptedPeers full = new ScriptedPeers(new TestHost(settings("node").withRetention(retention)));
        full.host.start(new Event.Started(Optional.of(own), 0, List.of(log), 5_000, joining, TestHost.WALL_MILLIS));
        full.connect(A);

        full.offer(A, C, END);
        full.pass(3);

        assertThat(full.sentTo(A, Message.Fetch.class)).isNotEmpty();
    }
}
