package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadHostScenarioTest {

    /// The larger cluster uses a tree, and loses a leaf, an inner member and its root.
    @ParameterizedTest
    @CsvSource({"5, true", "5, false", "40, true", "40, false"})
    void aDeadHostIsAbsentEverywhereWithinTwentySeconds(int hosts, boolean losesPower) {
        TestCluster cluster = new TestCluster(
                SimulationOptions.of(hosts, 1).withSettings(settings -> settings.withTree(new Settings.Tree(8, 4))));
        cluster.simulation.start();
        cluster.run(40);
        List<String> dead = new ArrayList<>();
        for (int index : List.of(hosts - 1, 2, 0)) {
            SimulatedHost host = cluster.simulation.hosts().get(index);
            dead.add(host.name());
            if (losesPower) {
                host.powerOff();
            } else {
                host.kill();
            }
            cluster.run(20);

            assertThat(cluster.simulation.hosts())
                    .filteredOn(SimulatedHost::isUp)
                    .allSatisfy(each -> assertThat(absentAt(each)).hasSameElementsAs(dead));
            cluster.run(12);
        }
    }

    /// With security, a restarted node commits no log again until all members have sent their receipts.
    @Test
    void aDeadHostDoesNotMakeEachComparisonExchangeTheVectors() {
        TestCluster cluster = new TestCluster(SimulationOptions.of(3, 1));
        cluster.simulation.useSecurity();
        cluster.simulation.start();
        cluster.run(5);
        cluster.simulation.hosts().forEach(host -> host.broadcast(1, 100));
        cluster.run(30);
        cluster.host(2).kill();
        cluster.host(0).kill();
        cluster.host(0).start();
        cluster.run(60);
        List<Message> sent = cluster.sentWithin(120);

        long comparisons =
                sent.stream().filter(Message.Digest.class::isInstance).count();
        assertThat(sent.stream().filter(Message.Vector.class::isInstance).count())
                .isLessThan(comparisons / 2);
    }

    private static List<String> absentAt(SimulatedHost host) {
        return host.status().members().stream()
                .filter(each -> each.reachability() == Reachability.ABSENT)
                .map(each -> each.member().name())
                .toList();
    }
}
