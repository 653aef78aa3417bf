package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.Sample;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Members that are slow for a moment do not turn absent, and those that remain slow harm no others. In the larger
/// cluster, the first host is the root of the tree.
@ParameterizedClass
@MethodSource("sizes")
@Tag("simulations")
class SlowMemberScenarioTest {

    private final int hosts;
    private final WatchedCluster cluster;

    SlowMemberScenarioTest(int hosts) {
        this.hosts = hosts;
        this.cluster = WatchedCluster.started(hosts);
    }

    static List<Integer> sizes() {
        return Sample.orFull(List.of(5), List.of(5, 100));
    }

    /// The pauses begin at different times between two heartbeats.
    @Test
    void aPauseOfTwoSecondsMakesNobodyAbsent() {
        for (int k = 0; k < 5; k++) {
            cluster.host(k * hosts / 5).pause(Duration.ofSeconds(2));
            cluster.simulation.run(Duration.ofMillis(8_150));
        }
        assertThat(cluster.absences()).isEmpty();
    }

    @Test
    void cleanRestartsInTurnMakeNobodyAbsent() {
        for (int k = 0; k < 5; k++) {
            SimulatedHost host = cluster.host(k * hosts / 5);
            host.stop();
            cluster.run(6);
            host.start();
            cluster.run(3);
        }
        cluster.run(20);
        assertThat(cluster.absences()).isEmpty();
    }

    @Test
    void aStalledDiskMakesNobodyAbsent() {
        cluster.host(0).setSyncDelay(Delay.constant(Duration.ofSeconds(60)));
        for (int k = 0; k < 20; k++) {
            cluster.host(k % hosts).broadcast(10, 100);
            cluster.run(1);
        }
        assertThat(cluster.absences()).isEmpty();
    }

    @Test
    void aLossyHostHarmsNoOtherHost() {
        cluster.simulation.loseMessages(cluster.host(0), 0.3);
        cluster.run(60);
        assertThat(cluster.absencesAmong(cluster.hosts(1, hosts))).isEmpty();
    }

    @Test
    void aLateEventLoopHarmsNoOtherHost() {
        cluster.host(0).setLoopDelay(Delay.uniform(Duration.ofMillis(500), Duration.ofSeconds(6)));
        cluster.run(40);
        assertThat(cluster.absencesAmong(cluster.hosts(1, hosts))).isEmpty();
    }
}
