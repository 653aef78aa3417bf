package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.older;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class LivenessTest extends BothVersions {

    private final ScriptedPeers peers = new ScriptedPeers(started("node"));

    LivenessTest(ClusterVersion version) {
        super(version);
    }

    @Test
    void a_member_is_absent_only_while_it_cannot_be_reached() {
        peers.connect(A, B);
        peers.sendEntries(A, older(A), older(B));
        assertThat(absentAfterAMinute()).isEmpty();
        peers.host.handle(new Event.Disconnected(B.tag()));
        assertThat(absentAfterAMinute()).containsExactly(B);
        peers.connect(B);
        assertThat(absentAfterAMinute()).isEmpty();

        assertThat(peers.host.node.status().clusterVersion()).isEqualTo(version);
        assertThat(peers.sentTo(A, Message.Heartbeat.class)).isNotEmpty();
    }

    private List<Origin> absentAfterAMinute() {
        peers.pass(60);
        return peers.host.node.status().members().stream()
                .filter(each -> each.reachability() == Status.Reachability.ABSENT)
                .map(each -> each.member().origin())
                .toList();
    }
}
