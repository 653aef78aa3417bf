package dev.rumor.protocol.liveness;

import static dev.rumor.protocol.liveness.ScriptedCluster.DISTANT;
import static dev.rumor.protocol.liveness.ScriptedCluster.GENUINE;
import static dev.rumor.protocol.liveness.ScriptedCluster.NEIGHBOUR;
import static dev.rumor.protocol.liveness.ScriptedCluster.SELF;
import static dev.rumor.protocol.liveness.ScriptedCluster.WITNESS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.ReportIds;
import dev.rumor.protocol.message.Message.ReportIds.Purpose;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node with a parent, a child and one watch.
class OffersTest {

    private record TreePeer(Origin origin, long receivedAt, boolean isFull, boolean isTreeEdge) implements Peer {
        @Override
        public long connectedAt() {
            return 0;
        }
    }

    private final Peer parent = new TreePeer(new Origin("parent", 1), Long.MAX_VALUE / 2, false, true);
    private final Peer child = new TreePeer(new Origin("child", 1), Long.MAX_VALUE / 2, false, true);
    private final ScriptedCluster cluster = new ScriptedCluster(true);
    private final Report spare = report(WITNESS, 2, NEIGHBOUR, DISTANT);

    @BeforeEach
    void reachAllMembers() {
        cluster.receive(
                report(NEIGHBOUR, 1, SELF, WITNESS, DISTANT),
                report(WITNESS, 1, NEIGHBOUR),
                report(DISTANT, 1, NEIGHBOUR));
        cluster.run(ofSeconds(30));
        cluster.tree = List.of(parent, child);
        cluster.sentTo.clear();
    }

    private static Report report(Origin origin, long version, Origin... heard) {
        List<Contact> contacts = Stream.of(heard)
                .map(each -> new Contact(each, Report.State.HEARD, 0, 0, 100))
                .toList();
        return new Report(origin, version, Report.Phase.RUNNING, contacts, GENUINE);
    }

    private void receiveFromParent(Report report) {
        cluster.detector.received(parent, new Message.Reports(List.of(report), false, List.of()));
        cluster.run(ofMillis(300));
    }

    private static ReportIds ids(Purpose purpose, Report... reports) {
        return new ReportIds(purpose, Stream.of(reports).map(Report::id).toList());
    }

    @Test
    void theChildGetsTheReportAndTheWatchLaterGetsItsId() {
        receiveFromParent(spare);
        assertThat(cluster.sentIds).isEmpty();

        cluster.run(ofSeconds(2));
        assertThat(cluster.sentTo).containsOnlyKeys(child);
        assertThat(cluster.sentIds).isEqualTo(Map.of(cluster, List.of(ids(Purpose.OFFER, spare))));

        cluster.detector.received(cluster, ids(Purpose.REQUEST, spare, spare));
        assertThat(cluster.sentTo.get(cluster))
                .flatMap(Message.Reports::reports)
                .containsExactly(spare);
    }

    @Test
    void aLostMemberHastensTheOffersOfEarlierReports() {
        Report alone = report(DISTANT, 2);

        receiveFromParent(spare);
        receiveFromParent(alone);

        assertThat(cluster.sentIds.get(cluster)).containsExactly(ids(Purpose.OFFER, spare, alone));
    }

    /// This node uses its watch without a report, but the others need the reports of both ends.
    @Test
    void aReportThatCompletesAnOwnEdgeIsOfferedEarly() {
        Report completing = report(WITNESS, 2, NEIGHBOUR, SELF);

        receiveFromParent(completing);

        assertThat(cluster.sentIds.get(cluster)).containsExactly(ids(Purpose.OFFER, completing));
    }

    @Test
    void aPeerThatHasOfferedAReportGetsNoOffer() {
        receiveFromParent(spare);
        cluster.detector.received(cluster, ids(Purpose.OFFER, spare));
        cluster.run(ofSeconds(3));

        assertThat(cluster.sentIds).isEmpty();
    }

    @Test
    void aRequestWaitsWhileItsLinkIsFull() {
        cluster.isFull = true;
        cluster.detector.received(cluster, ids(Purpose.OFFER, spare));
        cluster.run(ofMillis(600));
        assertThat(cluster.sentIds).isEmpty();

        cluster.isFull = false;
        cluster.run(ofSeconds(1));

        assertThat(cluster.sentIds.get(cluster)).containsExactly(ids(Purpose.REQUEST, spare));
    }

    @Test
    void aPeerThatWithholdsAReportOnlyDelaysIt() {
        cluster.detector.received(parent, ids(Purpose.OFFER, spare));
        cluster.detector.received(cluster, ids(Purpose.OFFER, spare));
        assertThat(cluster.sentIds).containsOnlyKeys(parent);

        for (int k = 0; k < 4; k++) {
            cluster.detector.received(parent, ids(Purpose.OFFER, spare));
            cluster.run(ofMillis(100));
        }

        assertThat(cluster.sentIds.get(cluster)).containsExactly(ids(Purpose.REQUEST, spare));
    }
}
