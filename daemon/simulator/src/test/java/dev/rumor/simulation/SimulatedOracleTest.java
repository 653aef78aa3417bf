package dev.rumor.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.invariant.InvariantChecker;
import dev.rumor.simulation.network.Partition;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Nine hosts form a mesh or a tree.
@NullMarked
@ParameterizedClass(name = "tree from {0} members on")
@ValueSource(ints = {64, 4})
class SimulatedOracleTest {

    private static final Duration DELAY = Duration.ofSeconds(3);
    private static final Duration MOMENT = Duration.ofMillis(1);

    private final Simulation simulation;
    private final Set<Class<?>> sent = new HashSet<>();

    SimulatedOracleTest(int minTreeMembers) {
        simulation = new Simulation(SimulationOptions.of(9, 1)
                .withSettings(settings -> settings.withTree(new Settings.Tree(minTreeMembers, 2))));
    }

    @BeforeEach
    void start() {
        simulation.useOracle(DELAY);
        InvariantChecker.of(simulation);
        simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                sent.add(message.getClass());
            }
        });
        simulation.start();
        simulation.run(Duration.ofSeconds(8));
    }

    private List<String> absentFor(int host) {
        return simulation.host(host).status().members().stream()
                .filter(each -> each.reachability() == Status.Reachability.ABSENT)
                .map(each -> each.member().name())
                .toList();
    }

    private void assertChangeAfterDelay(int host, List<String> before, List<String> after) {
        simulation.run(DELAY.minus(MOMENT));
        assertThat(absentFor(host)).isEqualTo(before);
        simulation.run(MOMENT);
        assertThat(absentFor(host)).isEqualTo(after);
    }

    @Test
    void aCrashedMemberIsAbsentAfterTheDelayAndReturnsAfterTheSameDelay() {
        simulation.host(0).kill();
        assertChangeAfterDelay(5, List.of(), List.of("n1"));

        simulation.host(0).start();
        assertThat(absentFor(0)).isEmpty();
        assertChangeAfterDelay(5, List.of("n1"), List.of());
    }

    @Test
    void eachSideOfAPartitionMissesTheOtherOne() {
        List<String> largerSide = List.of("n4", "n5", "n6", "n7", "n8", "n9");

        simulation.partition(Partition.sites(3), "two sites");
        assertChangeAfterDelay(1, List.of(), largerSide);
        assertThat(absentFor(8)).containsExactly("n1", "n2", "n3");

        simulation.healPartition();
        assertChangeAfterDelay(1, largerSide, List.of());
        assertThat(absentFor(8)).isEmpty();
    }

    @Test
    void aNodeThatStartsKnowsTheEarlierCrashes() {
        simulation.host(2).kill();
        simulation.host(4).kill();
        simulation.run(DELAY);

        simulation.host(4).start();

        assertThat(absentFor(4)).containsExactly("n3");
    }

    @Test
    void recordsSpreadOnEachSideWithoutMessagesOfTheDetector() {
        simulation.host(0).kill();
        simulation.partition(Partition.sites(4), "two sites");
        simulation.run(DELAY.multipliedBy(3));
        simulation.host(8).broadcast(1, 10);
        simulation.run(DELAY);
        assertThat(hostsWithRecordOf(8)).containsExactly("n5", "n6", "n7", "n8", "n9");

        simulation.healPartition();
        simulation.host(0).start();
        simulation.run(DELAY.multipliedBy(3));

        assertThat(hostsWithRecordOf(8)).hasSize(9);
        assertThat(simulation.host(3).disk().clusterVersion())
                .isEqualTo(ClusterVersion.supportedBy(Simulation.SOFTWARE));
        assertThat(sent)
                .contains(Message.Runs.class)
                .doesNotContain(Message.Heartbeat.class, Message.Reports.class, Message.ReportIds.class);
    }

    private List<String> hostsWithRecordOf(int writer) {
        return simulation.hosts().stream()
                .filter(host ->
                        host.disk().storedUpTo(simulation.host(writer).origin()).number() > 0)
                .map(SimulatedHost::name)
                .toList();
    }
}
