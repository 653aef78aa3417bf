package dev.rumor.protocol.node;

import static dev.rumor.protocol.node.ScriptedPeers.A;
import static dev.rumor.protocol.node.ScriptedPeers.B;
import static dev.rumor.protocol.node.ScriptedPeers.older;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node of the newest release, and the peers and member entries of other releases.
class ClusterVersionTest {

    private TestHost host = TestHost.startedAtOldestVersion(TestHost.settings("node"));

    private void connect(long link, Origin peer, String software, String version) {
        Message.Hello hello = new Message.Hello(
                "test", Message.PROTOCOL, peer, link, link, false, 0, software, ClusterVersion.LOWEST, null);
        host.handle(new Event.Connected(link, false));
        host.handle(new Event.Received(link, hello.with(ClusterVersion.parse(version))));
    }

    private List<Long> accepted() {
        return host.effects(Effect.Accept.class).stream()
                .map(Effect.Accept::link)
                .toList();
    }

    private void assertRefused(String text) {
        assertThat(accepted()).isEmpty();
        assertThat(host.sent(Message.Refusal.class))
                .extracting(Message.Refusal::text)
                .containsExactly(text);
        assertThat(host.effects(Effect.Warn.class))
                .extracting(Effect.Warn::text)
                .containsExactly("refused a connection: " + text);
    }

    @ParameterizedTest
    @CsvSource({"0.1.0, 0.2, 0.2", "0.6.0, 0.6, 0.6", "0.6.0 (held at 0.5), 0.5, 0.6", "0.6.0, 0.7, 0.6"})
    void aPeerBeforeTheLastReleaseIsRefused(String software, String version, String release) {
        connect(1, A, software, version);
        assertRefused("'a' runs Rumor " + release + ", but 'node' runs Rumor 0.8 and needs at least 0.7; upgrade 'a'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2", "0.6"})
    void aPeerThatIsHeldBelowTheLowestVersionIsRefused(String version) {
        connect(1, A, "0.7.0 (held at 0.6)", version);
        assertRefused("'a' has --max-cluster-version 0.6, but 'node' runs Rumor 0.8 and needs at least 0.7; remove"
                + " this setting");
    }

    /// The first peer is a new node. The version of the last one has risen before it got the hold.
    @ParameterizedTest
    @CsvSource({"0.7.0, 0.2", "0.7.0, 0.6", "0.7.0, 0.7", "0.8.0 (held at 0.7), 0.7", "0.7.0 (held at 0.6), 0.7"})
    void aPeerThatCanUseTheLowestVersionIsAccepted(String software, String version) {
        connect(1, A, software, version);
        assertThat(accepted()).containsExactly(1L);
        assertThat(host.sent(Message.Hello.class))
                .extracting(Message.Hello::clusterVersion)
                .containsExactly(ClusterVersion.V0_7);
    }

    /// The host of the peer was downgraded, and the connection of its former process has not ended yet.
    @Test
    void aHigherVersionAlsoRefusesAPeerThatWaitsForItsName() {
        connect(1, B, "0.7.0", "0.7");
        connect(2, B, "0.7.0", "0.7");
        connect(3, A, "1.0", "0.8");
        assertThat(accepted()).containsExactly(1L, 3L);
        assertThat(host.effects(Effect.Close.class))
                .extracting(Effect.Close::link)
                .containsExactlyInAnyOrder(1L, 2L);
    }

    /// A new node of release 0.7 can have announced an absence before it follows the version of its peer.
    @Test
    void anAbsenceFromAPeerIsIgnored() {
        ScriptedPeers peers = new ScriptedPeers(host);
        peers.connect(A, B);
        peers.sendEntries(A, older(A), older(B));
        peers.pass(5);
        host.effects.clear();
        long before = host.node.membersVersion();

        peers.sendEntries(A, new Absence(B, older(B).version()), new Absence(host.origin(), Member.MAX_VERSION));

        assertThat(host.node.membersVersion()).isEqualTo(before);
        assertThat(host.effects(Effect.SaveEntry.class)).isEmpty();
    }

    // --- after all members were stopped and upgraded

    private void startWithAbsentMember(String software) {
        List<Entry> entries = List.of(new Member(A, 1, true, 1, false, List.of("a:1"), software));
        host = new TestHost(TestHost.settings("node"));
        host.handle(new Event.Started(
                Optional.empty(), 0, List.of(), 0, entries, TestHost.WALL_MILLIS, ClusterVersion.FIRST));
    }

    private void write(long request, ClusterVersion needed) {
        Run.Draft draft = new Run.Draft(List.of(new byte[1]), needed);
        host.handle(new Event.BroadcastRequested(request, draft, Quorum.ONE, TestHost.WALL_MILLIS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.3.0 (stopped)", "0.7.0 (held at 0.6)"})
    void anOldEntryHoldsBackOnlyTheNewestVersion(String software) {
        startWithAbsentMember(software);
        write(1, ClusterVersion.V0_7);
        write(2, ClusterVersion.V0_8);
        new ScriptedPeers(host).pass(10);

        assertThat(host.effects(Effect.Acknowledge.class))
                .extracting(Effect.Acknowledge::request)
                .containsExactly(1L);
        assertThat(host.effects(Effect.Reject.class))
                .extracting(Effect.Reject::request)
                .containsExactly(2L);
        assertThat(host.node.status().clusterVersion()).isEqualTo(ClusterVersion.V0_7);
        assertThat(host.node.status().heldBackBy()).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"0.3.0 (stopped), 1", "0.3.0, 0"})
    void anOldEntryThatStatesAStopIsEvictedWithoutAMajority(String software, int removals) {
        startWithAbsentMember(software);
        new ScriptedPeers(host).pass(60);
        host.handle(new Event.EvictRequested(1, "a", false, ""));
        assertThat(host.effects(Effect.Complete.class)).hasSize(removals);
    }
}
