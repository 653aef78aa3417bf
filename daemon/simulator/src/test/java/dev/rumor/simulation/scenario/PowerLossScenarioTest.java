package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.Sample;
import dev.rumor.simulation.SimulatedHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// How soon all members know that a host has lost power.
@Tag("simulations")
class PowerLossScenarioTest {

    /// 4 s, and a few delays of a link.
    private static final Duration LIMIT = Duration.ofMillis(4_020);

    /// Returns the longest time for three hosts in turn. In a tree, they are a leaf, an inner member and the root.
    private static Duration timeForOneHost(int hosts) {
        WatchedCluster cluster = WatchedCluster.started(hosts);
        Duration longest = Duration.ZERO;
        for (int number : List.of(hosts - 1, 1, 0)) {
            Duration time = cluster.powerOff(List.of(cluster.host(number)));
            longest = time.compareTo(longest) > 0 ? time : longest;
            cluster.host(number).start();
            cluster.run(15);
        }
        return longest;
    }

    @Test
    void aHostIsAbsentEverywhereWithinFourSecondsInSmallAndLargeClusters() {
        Duration small = timeForOneHost(5);
        Duration large = timeForOneHost(100);

        assertThat(small).isLessThanOrEqualTo(LIMIT);
        assertThat(large).isLessThanOrEqualTo(LIMIT);
        assertThat(large).isLessThanOrEqualTo(small.multipliedBy(3).dividedBy(2));
    }

    /// The first rack contains the root and all inner members of the tree. The second one contains all neighbours of
    /// another host, which therefore loses all members at first.
    @ParameterizedTest
    @MethodSource("racks")
    void aRackIsAbsentEverywhereWithinTwiceTheTimeOfOneHost(int first) {
        Duration oneHost = powerOffRack(first, 1);
        Duration rack = powerOffRack(first, 25);

        assertThat(rack).isLessThanOrEqualTo(oneHost.multipliedBy(2));
    }

    static List<Integer> racks() {
        return Sample.orFull(List.of(0), List.of(0, 64, 75));
    }

    private static Duration powerOffRack(int first, int size) {
        WatchedCluster cluster = WatchedCluster.started(100);
        Duration time = cluster.powerOff(cluster.hosts(first, first + size));
        cluster.run(10);
        List<SimulatedHost> running =
                cluster.simulation.hosts().stream().filter(SimulatedHost::isUp).toList();
        assertThat(cluster.absencesAmong(running)).isEmpty();
        return time;
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100})
    void aRestartedNodeNeverListsAHostThatItKnewToBeDead(int hosts) {
        WatchedCluster cluster = WatchedCluster.started(hosts);
        SimulatedHost dead = cluster.host(3);
        SimulatedHost restarted = cluster.host(2);
        cluster.powerOff(List.of(dead));
        cluster.run(1);

        restarted.kill();
        restarted.start();

        for (int k = 0; k < 200; k++) {
            assertThat(WatchedCluster.absentAt(restarted)).containsExactly(dead.name());
            cluster.simulation.run(Duration.ofMillis(100));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100})
    void aRestartedNodeLearnsFromItsPeersWhichHostHasDiedMeanwhile(int hosts) {
        WatchedCluster cluster = WatchedCluster.started(hosts);
        SimulatedHost dead = cluster.host(3);
        SimulatedHost restarted = cluster.host(2);
        restarted.stop();
        cluster.run(1);
        cluster.powerOff(List.of(dead));

        restarted.start();
        Duration time = cluster.timeUntil(() -> restarted.node().isLivenessKnown());

        assertThat(time).isLessThan(Duration.ofSeconds(1));
        assertThat(WatchedCluster.absentAt(restarted)).containsExactly(dead.name());
    }
}
