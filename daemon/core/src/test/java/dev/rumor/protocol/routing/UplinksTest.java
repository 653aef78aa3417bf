package dev.rumor.protocol.routing;

import static dev.rumor.protocol.liveness.ScriptedCluster.DISTANT;
import static dev.rumor.protocol.liveness.ScriptedCluster.NEIGHBOUR;
import static dev.rumor.protocol.liveness.ScriptedCluster.SELF;
import static dev.rumor.protocol.liveness.ScriptedCluster.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.links.OwnIdentity;
import dev.rumor.protocol.liveness.ScriptedCluster;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.members.VersionAgreement;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Claim;
import dev.rumor.protocol.node.TestHost;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The choice of a parent at both ends of a partition. In a simulation, only some seeds give these orders of events.
class UplinksTest {

    private final Context context = new Context(null);
    private final Settings settings = TestHost.settings(SELF.name());
    private final Membership membership = new Membership(context, settings);
    private final ScriptedCluster cluster = new ScriptedCluster(false);
    private Links links;
    private Uplinks uplinks;

    /// The distant member is the best parent, and the witness the second best. The neighbour is younger than this node.
    @BeforeEach
    void start() {
        context.begin(cluster.now());
        membership.load(List.of(member(DISTANT, 1), member(WITNESS, 2), member(SELF, 3), member(NEIGHBOUR, 4)));
        Logs logs = new Logs(context, settings);
        Directory directory = new Directory(context, settings, new SplittableRandom(1), logs);
        directory.start(new Event.Started(Optional.of(SELF), 0, List.of(), 0, List.of(), 0));
        directory.opened();
        VersionAgreement versions = new VersionAgreement(context, settings, membership);
        OwnIdentity identity = new OwnIdentity(context, settings, 0, directory, membership);
        links = new Links(context, settings, identity, directory, logs, membership, versions, new NoListener());
        Paths paths = new Paths(settings, membership, links);
        uplinks = new Uplinks(context, settings, links, membership, paths);
        endFleetStart(paths);
        paths.use(cluster.detector);
    }

    /// A node dials its parents only after it has reached most members.
    private void endFleetStart(Paths paths) {
        ScriptedCluster complete = new ScriptedCluster(false);
        complete.receive(hears(NEIGHBOUR, SELF, DISTANT), hears(DISTANT, NEIGHBOUR));
        complete.run(Duration.ofMillis(100));
        paths.use(complete.detector);
        uplinks.update(false);
    }

    @Test
    void aBetterParentThatWasMissingForAMomentReplacesTheNewParent() {
        Link best = returnOfBestParentAfter(500);
        assertThat(uplinks.parent()).isSameAs(best);
    }

    @Test
    void aBetterParentThatReturnsLaterBecomesTheBackup() {
        Link best = returnOfBestParentAfter(5_000);
        assertThat(uplinks.backup()).isSameAs(best);
    }

    private Link returnOfBestParentAfter(int millis) {
        setMissing(DISTANT);
        Link substitute = connect(WITNESS);
        updateAfter(0);
        assertThat(uplinks.parent()).isSameAs(substitute);

        setMissing();
        assertThat(updateAfter(millis)).startsWith(DISTANT.name());
        Link best = connect(DISTANT);
        updateAfter(100);
        return best;
    }

    @Test
    void theRootOfOneSideDialsAParentBeforeItTakesADetour() {
        Link neighbour = connect(NEIGHBOUR);
        setMissing(DISTANT, WITNESS);
        assertThat(updateAfter(10_000)).isEmpty();

        cluster.receive(hears(NEIGHBOUR, SELF, DISTANT), hears(DISTANT, NEIGHBOUR));
        setMissing(WITNESS);
        assertThat(updateAfter(500)).containsExactly(DISTANT.name());
        assertThat(uplinks.reachesOlderMember()).isTrue();
        assertThat(uplinks.parent()).isNull();

        updateAfter(1_000);
        assertThat(uplinks.parent()).isSameAs(neighbour);
        assertThat(uplinks.isDetour()).isTrue();
    }

    /// Returns the members that the node dials.
    private List<String> updateAfter(int millis) {
        cluster.run(Duration.ofMillis(millis));
        context.begin(cluster.now());
        return uplinks.update(false);
    }

    private void setMissing(Origin... members) {
        membership.verdicts().assume(List.of(members));
    }

    private Link connect(Origin peer) {
        long id = links.all().size() + 1;
        links.connected(id, true);
        links.received(
                id,
                new Message.Hello(
                        settings.cluster(),
                        Message.PROTOCOL,
                        peer,
                        id,
                        1,
                        true,
                        0,
                        settings.software(),
                        ClusterVersion.LOWEST,
                        null));
        assertThat(links.to(peer.name())).isNotNull();
        return links.to(peer.name());
    }

    private Member member(Origin origin, long joinedMillis) {
        return new Member(origin, 1, true, joinedMillis, false, List.of(origin.name() + ":1"), settings.software());
    }

    private static Report hears(Origin reporter, Origin... members) {
        List<Report.Contact> contacts = Stream.of(members)
                .map(each -> new Report.Contact(each, Report.State.HEARD, 0, 0, 100))
                .toList();
        return new Report(reporter, 1, Report.Phase.RUNNING, contacts, "");
    }

    private static final class NoListener implements Links.Listener {
        @Override
        public void linked(Link link) {}

        @Override
        public void unlinked(Link link) {}

        @Override
        public void claimed(Link link, Claim claim) {}

        @Override
        public boolean isReached(Member member) {
            return false;
        }
    }
}
