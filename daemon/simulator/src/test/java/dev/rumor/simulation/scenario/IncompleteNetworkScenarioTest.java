package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.Sample;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A fault of the network makes no member absent that can still be reached through others.
@Tag("simulations")
class IncompleteNetworkScenarioTest {

    private static void assertNobodyEverTurnsAbsent(WatchedCluster cluster) {
        cluster.runUntilSteady();
        assertThat(cluster.absences()).isEmpty();
    }

    @Test
    void aBrokenLinkMakesNobodyAbsent() {
        WatchedCluster cluster = WatchedCluster.started(5);
        cluster.simulation.breakLink(cluster.host(1), cluster.host(2));
        assertNobodyEverTurnsAbsent(cluster);
    }

    @Test
    void aLinkThatWorksInOneDirectionMakesNobodyAbsent() {
        WatchedCluster cluster = WatchedCluster.started(5);
        cluster.simulation.loseMessages(cluster.host(1), cluster.host(2), 1);
        assertNobodyEverTurnsAbsent(cluster);
    }

    /// With ten hosts, some spokes are not neighbours of the hub.
    @ParameterizedTest
    @ValueSource(ints = {5, 10})
    void spokesReachEachOtherThroughTheHub(int hosts) {
        WatchedCluster cluster = WatchedCluster.started(hosts);
        cluster.simulation.partition(Partition.hub(2), "hub and spokes");
        assertNobodyEverTurnsAbsent(cluster);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10})
    void twoSitesReachEachOtherThroughAGateway(int hosts) {
        WatchedCluster cluster = WatchedCluster.started(hosts);
        cluster.simulation.partition(Partition.sites(hosts / 2).withGateway(hosts - 1), "two sites");
        assertNobodyEverTurnsAbsent(cluster);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10})
    void twoSitesReachEachOtherThroughOneLink(int hosts) {
        WatchedCluster cluster = WatchedCluster.started(hosts);
        cluster.simulation.partition(Partition.sites(hosts / 2).withLink(1, hosts - 1), "two sites");
        assertNobodyEverTurnsAbsent(cluster);
    }

    /// The reports that end the first suspicions are lost on the links that break second. The watches of these
    /// links stay up until the suspicions are over.
    @ParameterizedTest
    @CsvSource({"2, 3", "2, 5", "4, 6", "5, 6"})
    void linksThatBreakDuringASuspicionMakeNobodyAbsent(int firstSite, int gateway) {
        for (int millis = 1_500; millis <= 2_200; millis += Sample.orFull(300, 100)) {
            WatchedCluster cluster = WatchedCluster.started(10);
            cluster.run(10);
            cluster.simulation.partition(Partition.sites(firstSite).withGateway(gateway), "two sites");
            cluster.simulation.run(Duration.ofMillis(millis));
            cluster.simulation.partition(Partition.sites(firstSite + 1).withLink(1, gateway), "two other sites");
            cluster.run(12);
            assertThat(cluster.absences()).as("after %d ms", millis).isEmpty();
        }
    }

    /// The hub first wants watches to some spokes that are not its neighbours, and gives them up when others answer.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void aHubFindsAllSpokesAfterALongPause(int hub) {
        WatchedCluster cluster = WatchedCluster.started(8);
        cluster.simulation.changeNetwork(NetworkConditions.GOOD.withDelay(new Delay.Uniform(0, 90_000_000)));
        cluster.run(10);
        cluster.host(hub).pause(Duration.ofSeconds(13));
        cluster.run(2);
        cluster.simulation.partition(Partition.hub(hub), "hub and spokes");
        cluster.run(40);

        assertThat(cluster.absences())
                .noneMatch(each -> each.at().equals(cluster.host(hub).name()));
        cluster.assertNobodyIsAbsent();
    }

    @Test
    void aHostBehindNatIsNeverAbsent() {
        WatchedCluster cluster =
                WatchedCluster.started(100, simulation -> simulation.allowOnlyDialling(simulation.host(57)));
        assertNobodyEverTurnsAbsent(cluster);
    }

    @Test
    void aReturningSeedMakesNoOtherHostAbsent() {
        WatchedCluster cluster = WatchedCluster.started(100);

        isolateSeedFor22Seconds(cluster);

        assertThat(cluster.absencesAmong(cluster.hosts(1, 100))).isEmpty();
        cluster.assertNobodyIsAbsent();
    }

    private static void isolateSeedFor22Seconds(WatchedCluster cluster) {
        cluster.simulation.setCutOff(cluster.host(0), true);
        cluster.run(22);
        cluster.simulation.setCutOff(cluster.host(0), false);
        cluster.run(45);
    }

    @Test
    void aHealedPartitionMakesNobodyAbsentOnItsOwnSide() {
        WatchedCluster cluster = WatchedCluster.started(100);
        cluster.simulation.partition(Partition.sites(70), "partition of 70 and 30");
        cluster.run(30);
        assertThat(WatchedCluster.absentAt(cluster.host(0))).hasSize(30);
        assertThat(WatchedCluster.absentAt(cluster.host(99))).hasSize(70);

        cluster.simulation.healPartition();
        cluster.run(45);

        assertThat(cluster.absencesAmong(cluster.hosts(0, 70))).isEmpty();
        assertThat(cluster.absencesAmong(cluster.hosts(70, 100))).isEmpty();
        cluster.assertNobodyIsAbsent();
    }
}
