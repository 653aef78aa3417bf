package dev.rumor.protocol.liveness;

import static dev.rumor.protocol.liveness.ScriptedCluster.DISTANT;
import static dev.rumor.protocol.liveness.ScriptedCluster.NEIGHBOUR;
import static dev.rumor.protocol.liveness.ScriptedCluster.SELF;
import static dev.rumor.protocol.liveness.ScriptedCluster.WITNESS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The rules for slow nodes. Only `trial fleet` shows that they end an overload, because the simulator has no CPU time.
class OverloadTest {

    /// The neighbour asks for a watch after the node has been slow for some time.
    private static ScriptedCluster slowCluster(int furtherMembers, boolean isNeighbourSlow) {
        ScriptedCluster cluster = new ScriptedCluster(false, furtherMembers);
        cluster.isNeighbourSlow = isNeighbourSlow;
        cluster.runSlowly(ofSeconds(5));
        cluster.detector.received(
                cluster, new Message.Heartbeat(1, 0, 0, Message.Hearing.ONE_WAY, true, 4_000, 0, isNeighbourSlow));
        cluster.runSlowly(ofSeconds(10));
        return cluster;
    }

    private static Report report(Origin origin, long version, List<Origin> heard) {
        List<Report.Contact> contacts = heard.stream()
                .map(each -> new Report.Contact(each, Report.State.HEARD, 0, 0, 100))
                .toList();
        return new Report(origin, version, Report.Phase.RUNNING, contacts, "");
    }

    private static List<Report> ownReports(ScriptedCluster cluster) {
        return cluster.sentReports.stream()
                .filter(each -> each.origin().equals(SELF))
                .distinct()
                .toList();
    }

    @Test
    void slowMembersWaitLongerForEachOtherUntilTheyArePunctual() {
        ScriptedCluster cluster = slowCluster(30, true);

        assertThat(cluster.lastHeartbeat.isSlow()).isTrue();
        assertThat(cluster.lastHeartbeat.timeoutMillis()).isEqualTo(32_000);

        cluster.run(ofSeconds(12));

        assertThat(cluster.lastHeartbeat.isSlow()).isFalse();
        assertThat(cluster.lastHeartbeat.timeoutMillis()).isEqualTo(4_000);
    }

    @Test
    void oneSlowMemberIsNoOverload() {
        ScriptedCluster cluster = slowCluster(30, false);

        assertThat(cluster.detector.isOverloaded()).isFalse();
        assertThat(ownReports(cluster)).anyMatch(each -> each.hears(NEIGHBOUR));

        cluster.run(ofSeconds(12));
        cluster.isNeighbourSlow = true;
        cluster.run(ofSeconds(5));

        assertThat(cluster.detector.isOverloaded()).isFalse();
    }

    @Test
    void aSmallClusterIsNeverOverloaded() {
        assertThat(slowCluster(10, true).detector.isOverloaded()).isFalse();
    }

    @Test
    void aSinglePauseDoesNotMakeANodeSlow() {
        ScriptedCluster cluster = slowCluster(30, true);
        cluster.run(ofSeconds(12));

        cluster.runBusy(ofSeconds(3));
        cluster.run(ofSeconds(2));

        assertThat(cluster.lastHeartbeat.isSlow()).isFalse();
    }

    @Test
    void theFirstReportWaitsForTheOtherNeighboursButNotForever() {
        ScriptedCluster cluster = slowCluster(30, true);

        cluster.runSlowly(ofSeconds(20));

        assertThat(ownReports(cluster)).isEmpty();

        cluster.runSlowly(ofSeconds(10));

        assertThat(ownReports(cluster)).singleElement().matches(each -> each.hears(NEIGHBOUR));
    }

    /// Returns the members that the neighbour has reported.
    private static List<Origin> reachAllThroughNeighbour(ScriptedCluster cluster) {
        List<Origin> heard = cluster.others().stream()
                .map(Member::origin)
                .map(each -> each.equals(NEIGHBOUR) ? SELF : each)
                .toList();
        cluster.receive(report(NEIGHBOUR, 1, heard));
        heard.stream().skip(1).forEach(each -> cluster.receive(report(each, 1, List.of(NEIGHBOUR))));
        return heard;
    }

    @Test
    void aMemberThatJoinsAnOverloadedClusterDoesNotPostponeItsReport() {
        ScriptedCluster cluster = slowCluster(30, true);

        reachAllThroughNeighbour(cluster);
        cluster.runSlowly(ofSeconds(4));

        assertThat(cluster.detector.isOverloaded()).isTrue();
        assertThat(ownReports(cluster)).singleElement().matches(each -> each.hears(NEIGHBOUR));
    }

    @Test
    void aLostMemberEndsThePostponementAndIsSuspectedLonger() {
        ScriptedCluster cluster = slowCluster(30, true);
        cluster.receive(report(NEIGHBOUR, 1, List.of(SELF, DISTANT)), report(DISTANT, 1, List.of(NEIGHBOUR)));
        cluster.runSlowly(ofSeconds(3));
        assertThat(ownReports(cluster)).isEmpty();

        cluster.receive(report(NEIGHBOUR, 2, List.of(SELF)));
        cluster.run(ofSeconds(5));

        assertThat(ownReports(cluster)).hasSize(1);
        assertThat(cluster.detector.isReachable(DISTANT)).isFalse();
        assertThat(cluster.verdicts.isAbsent(DISTANT)).isFalse();
    }

    /// The node itself is punctual.
    private static ScriptedCluster startBesideSlowNeighbour(int furtherMembers) {
        ScriptedCluster cluster = new ScriptedCluster(false, furtherMembers);
        cluster.isNeighbourSlow = true;
        cluster.detector.received(
                cluster, new Message.Heartbeat(1, 0, 0, Message.Hearing.ONE_WAY, true, 4_000, 0, true));
        return cluster;
    }

    @Test
    void aNodeThatStartsWithASlowFleetWaitsUpToTwoMinutesForMembersThatItHasNotReached() {
        ScriptedCluster cluster = startBesideSlowNeighbour(30);

        cluster.run(ofSeconds(119));

        assertThat(cluster.verdicts.isAbsent(DISTANT)).isFalse();

        cluster.run(ofSeconds(2));

        assertThat(cluster.verdicts.isAbsent(DISTANT)).isTrue();

        cluster.verdicts.linked(DISTANT);
        cluster.run(ofSeconds(5));

        assertThat(cluster.verdicts.isAbsent(DISTANT))
                .as("after a later handshake")
                .isTrue();
    }

    @Test
    void theLastMembersOfASlowFleetGetNineSecondsAfterMostHaveBeenReached() {
        ScriptedCluster cluster = startBesideSlowNeighbour(30);
        cluster.run(ofSeconds(30));
        List<Origin> most = cluster.others().stream()
                .map(Member::origin)
                .filter(each -> !each.equals(DISTANT))
                .map(each -> each.equals(NEIGHBOUR) ? SELF : each)
                .toList();

        cluster.receive(report(NEIGHBOUR, 1, most));
        most.stream().skip(1).forEach(each -> cluster.receive(report(each, 1, List.of(NEIGHBOUR))));
        cluster.run(ofSeconds(7));

        assertThat(cluster.verdicts.isAbsent(DISTANT)).isFalse();

        cluster.run(ofSeconds(3));

        assertThat(cluster.verdicts.missing()).containsExactly(DISTANT);
        assertThat(cluster.verdicts.isAbsent(DISTANT)).isTrue();
    }

    @Test
    void aNodeThatAwaitsFirstReportsAlsoWaitsForAMemberWhoseOnlyKnownPathHasEnded() {
        ScriptedCluster cluster = startBesideSlowNeighbour(30);
        cluster.run(ofSeconds(10));
        cluster.receive(report(NEIGHBOUR, 1, List.of(SELF, DISTANT)));
        cluster.receive(report(DISTANT, 1, List.of(NEIGHBOUR)));
        cluster.run(ofSeconds(1));
        assertThat(cluster.detector.isReachable(DISTANT)).isTrue();

        cluster.receive(report(NEIGHBOUR, 2, List.of(SELF)));
        cluster.run(ofSeconds(30));

        assertThat(cluster.verdicts.isAbsent(DISTANT)).isFalse();
    }

    @Test
    void aYoungNodeThatHasReachedAllMembersJudgesThoseThatItLoses() {
        ScriptedCluster cluster = startBesideSlowNeighbour(30);
        cluster.run(ofSeconds(10));
        List<Origin> all = reachAllThroughNeighbour(cluster);
        cluster.run(ofSeconds(1));
        assertThat(cluster.verdicts.missing()).isEmpty();

        cluster.receive(report(NEIGHBOUR, 2, all.subList(0, 20)));
        cluster.run(ofSeconds(10));

        assertThat(cluster.verdicts.isAbsent(all.getLast())).isTrue();
    }

    @Test
    void aSlowNeighbourInASmallClusterDelaysNoVerdict() {
        ScriptedCluster cluster = startBesideSlowNeighbour(0);

        cluster.run(ofSeconds(16));

        assertThat(cluster.verdicts.isAbsent(DISTANT)).isTrue();
    }

    @Test
    void aSlowNodeJudgesNoMemberThatItHasNotReachedButTakesTheVerdictOfAPeer() {
        ScriptedCluster cluster = slowCluster(0, false);
        cluster.runSlowly(ofSeconds(90));

        assertThat(cluster.verdicts.isAbsent(DISTANT)).isFalse();

        cluster.detector.received(
                cluster, new Message.Reports(List.of(), false, List.of(new Message.Countdown(DISTANT, 0))));
        cluster.detector.run();

        assertThat(cluster.verdicts.isAbsent(DISTANT)).isTrue();
        assertThat(cluster.verdicts.isAbsent(WITNESS)).isFalse();
    }

    @Test
    void onlyAPunctualNodeDialsSubstitutesForItsFirstNeighbours() {
        ScriptedCluster punctual = new ScriptedCluster(false, 30);
        ScriptedCluster slow = new ScriptedCluster(false, 30);

        punctual.run(ofSeconds(9));
        slow.runSlowly(ofSeconds(9));

        assertThat(punctual.dialled).hasSizeGreaterThan(Rings.DIRECTIONS + 1);
        assertThat(slow.dialled).hasSizeBetween(1, Rings.DIRECTIONS + 1);
    }

    @Test
    void aNodeThatIsAlwaysLateGivesANeighbourUpAfterTwoMinutes() {
        ScriptedCluster clock = new ScriptedCluster(false, 0);
        Watch watch = new Watch(NEIGHBOUR, clock, new Timing(Timing.DEFAULT_TIMEOUT.toNanos()));

        while (!watch.hasFailed(0) && clock.now() < ofSeconds(200).toNanos()) {
            clock.runBusy(ofSeconds(3));
            watch.excuse(ofSeconds(3).toNanos());
        }

        assertThat(clock.now()).isEqualTo(ofSeconds(120).toNanos());
    }
}
