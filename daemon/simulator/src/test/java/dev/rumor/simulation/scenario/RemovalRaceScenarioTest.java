package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.ROOMY;
import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.entry.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A member is removed just after the start, at the moment of its verdict, or by a single node.
class RemovalRaceScenarioTest {

    private KeyCluster cluster;

    @Test
    void theFirstNodeRemainsSynchronisedIfItLeavesAtOnce() {
        cluster = new KeyCluster(SimulationOptions.of(2, 1).joining(), ROOMY);
        SimulatedHost first = cluster.host(0);
        first.start();
        cluster.run(1);
        cluster.host(1).start();
        cluster.runUntil(() -> first.status().members().size() == 2);
        first.leave(Duration.ofSeconds(5));
        cluster.runUntil(() -> !first.isUp());

        cluster.cutOff(0);
        first.start();
        cluster.run(10);

        assertThat(first.replica().isReady()).isTrue();
    }

    /// A minority can remove an ephemeral member. With security, the other members do not believe it.
    @Test
    void whileUpValuesReturnAfterARemovalWasUndone() {
        SimulationOptions options = SimulationOptions.of(5, 1)
                .withSettings(each -> each.withForgetAfter(each.name().equals("n5"), Duration.ofSeconds(15)));
        cluster = KeyCluster.secured(options, ROOMY);
        Origin ephemeral = cluster.host(4).origin();
        cluster.write(4, put("key", "value").with(Lifetime.WHILE_UP));
        cluster.cutOff(0);
        cluster.run(60);
        assertThat(cluster.map(0).find("key").isTombstone()).isTrue();

        cluster.reconnect(0);
        cluster.simulation.breakLink(cluster.host(0), cluster.host(4));
        cluster.run(60);

        assertThat(cluster.host(4).origin()).isEqualTo(ephemeral);
        cluster.assertAllHave("key", "value");
    }

    /// Returns the times at which the first host saves the absence of the last one.
    ///
    /// @param evictedAt in nanoseconds since the start
    private List<Long> losePowerAndEvict(long evictedAt) {
        cluster = KeyCluster.started(3, ROOMY);
        Simulation simulation = cluster.simulation;
        List<Long> times = new ArrayList<>();
        cluster.onEffect(0, effect -> effect instanceof Effect.SaveEntry(Absence _), () -> times.add(simulation.now()));
        simulation.scheduleAfter(
                Duration.ofNanos(evictedAt - simulation.now()),
                () -> cluster.host(0).evict(cluster.host(2), true));
        cluster.host(2).powerOff();
        cluster.run(20);
        return times;
    }

    @Test
    void aMemberCanBeRemovedAtTheMomentOfItsVerdict() {
        long verdict = losePowerAndEvict(Duration.ofHours(1).toNanos()).getFirst();

        assertThat(losePowerAndEvict(verdict)).isEmpty();

        assertThat(TestCluster.members(cluster.host(0))).containsExactly("n1", "n2");
    }
}
