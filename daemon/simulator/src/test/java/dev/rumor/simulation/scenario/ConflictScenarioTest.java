package dev.rumor.simulation.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.StateEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ConflictScenarioTest {

    /// The members compare their maps every 30 s, so these partitions end at each phase of that period.
    static IntStream partitionSeconds() {
        return IntStream.range(0, 30);
    }

    @ParameterizedTest
    @MethodSource("partitionSeconds")
    void eachNodeReportsTheLostWriteOnceAfterAPartition(int seconds) {
        TestCluster cluster = new TestCluster(SimulationOptions.of(5, seconds));
        cluster.simulation.useKeys(new Limits(100_000, 1 << 30, 1 << 20));
        List<SimulatedHost> reporters = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void keysChanged(SimulatedHost host, List<StateEvent> events) {
                events.stream().filter(StateEvent.Conflict.class::isInstance).forEach(_ -> reporters.add(host));
            }
        });
        cluster.simulation.start();
        cluster.run(10);
        cluster.isolate(4);
        cluster.host(0).write(List.of(Draft.put("shared", "connected".getBytes(UTF_8))));
        cluster.host(4).write(List.of(Draft.put("shared", "disconnected".getBytes(UTF_8))));
        cluster.simulation.run(Duration.ofMillis(1_300 + 1_000L * seconds));

        cluster.simulation.healPartition();
        cluster.run(30);

        assertThat(reporters).containsExactlyInAnyOrderElementsOf(cluster.simulation.hosts());
    }
}
