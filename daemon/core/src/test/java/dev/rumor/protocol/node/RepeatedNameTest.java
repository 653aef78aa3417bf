package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.younger;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// After a merge of two member lists, a name can have two entries. Either of them can be the running node.
class RepeatedNameTest extends BothVersions {

    RepeatedNameTest(ClusterVersion version) {
        super(version);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dialsTheAddressesOfBothEntriesUntilOneIsRemoved(boolean isTree) {
        ScriptedPeers peers = new ScriptedPeers(
                TestHost.started(isTree ? settings("node").withTree(new Settings.Tree(2, 4)) : settings("node")));
        Member original = new Member(new Origin("b", 8), 1, true, 1, false, List.of("old:1", "b:1"), TestHost.SOFTWARE);
        Member restored = new Member(new Origin("b", 7), 1, true, 2, false, List.of("new:1", "b:1"), TestHost.SOFTWARE);
        peers.connect(A);

        peers.sendEntries(A, younger(A), original, restored);
        TestHost.pass(Duration.ofMillis(600), peers.host); // less than the timeout of a dial

        assertThat(dialled(peers)).containsExactlyInAnyOrder("old:1", "new:1", "b:1");

        peers.sendEntries(A, new Removal(original.origin(), Removal.Reason.REPLACED, 1, 0));
        assertThat(dialled(peers)).containsExactly("new:1", "b:1");
    }

    private static List<String> dialled(ScriptedPeers peers) {
        return peers.host.effects(Effect.Connect.class).stream()
                .filter(each -> each.name().equals("b"))
                .toList()
                .getLast()
                .addresses();
    }
}
