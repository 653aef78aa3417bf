package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

/// When a starting node stops asking its seeds about its directory.
class DirectoryTest extends BothVersions {

    private static final Origin PEER = new Origin("peer", 1);

    private final TestHost host = TestHost.started(
            Settings.of("node", "test", List.of("node:1"), true, version.asLimitOf(TestHost.SOFTWARE)));
    private final ScriptedPeers peers = new ScriptedPeers(host);

    DirectoryTest(ClusterVersion version) {
        super(version);
    }

    private boolean isOpen() {
        return !host.effects(Effect.Ready.class).isEmpty();
    }

    @Test
    void aNewNodeThatIsItsOwnSeedOpensWhenAPeerArrives() {
        host.handle(new Event.SeedsReached(List.of("node")));
        assertThat(isOpen()).as("its former cluster can still connect").isFalse();
        peers.connect(PEER);
        assertThat(isOpen()).isTrue();
    }

    @Test
    void thePeerCanArriveFirst() {
        peers.connect(PEER);
        assertThat(isOpen()).isFalse();
        host.handle(new Event.SeedsReached(List.of("node")));
        assertThat(isOpen()).isTrue();
    }

    @Test
    void aNodeWithAnotherSeedWaitsForItsAnswerOrForTheTimeout() {
        host.handle(new Event.SeedsReached(List.of("node", "other")));
        peers.connect(PEER);
        assertThat(isOpen()).isFalse();
        peers.pass(3);
        assertThat(isOpen()).isTrue();
    }
}
