package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.keys.JobFleet;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Deployments of keys that only some jobs need. The checker of the [JobFleet] limits the size of each wave.
class RolloutWavesScenarioTest {

    private static final Duration SOAK = Duration.ofSeconds(30);

    /// `-Drumor.waves.hosts=1000` measures a larger cluster.
    private static final int MANY = Integer.getInteger("rumor.waves.hosts", 100);

    private Simulation simulation;
    private JobFleet fleet;

    private void start(int hosts, long seed, IntFunction<List<String>> needs) {
        simulation = new Simulation(SimulationOptions.of(hosts, seed));
        fleet = new JobFleet(simulation, needs, _ -> false);
    }

    private RolloutProgress end() {
        return fleet.status().orElseThrow();
    }

    @Test
    void aKeyThatNobodyNeedsAddsFewWavesToALargeDeployment() {
        start(MANY, 1, _ -> List.of("a"));
        fleet.deploy(SOAK, "a", "unneeded");
        Duration time = fleet.awaitEnd();
        System.out.println("a deployment to " + MANY + " hosts with a key that nobody needs takes " + time);
        assertThat(end().phase()).isEqualTo(Phase.COMPLETED);
        assertThat(end().coverage()).containsExactly(Coverage.TESTED, Coverage.UNUSED);
        assertThat(time).isLessThan(SOAK.multipliedBy(3).plusSeconds(MANY <= 100 ? 35 : 70));
    }

    @Test
    void aKeyThatNobodyNeedsTakesNoSoakTime() {
        start(20, 1, _ -> List.of());
        fleet.deploy(SOAK, "unneeded");
        assertThat(fleet.awaitEnd()).isLessThan(Duration.ofSeconds(5));
        assertThat(end().phase()).isEqualTo(Phase.COMPLETED);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aBadValueOfTheLastHostsReachesOneOfThem(long seed) {
        start(9, seed, host -> host >= 5 ? List.of("a", JobFleet.BAD) : List.of("a"));
        fleet.deploy(Duration.ofSeconds(3), "a", JobFleet.BAD, "unneeded");
        fleet.awaitEnd();
        assertThat(end().phase()).isEqualTo(Phase.FAILED);
        assertThat(fleet.reachedUsers(JobFleet.BAD)).isEqualTo(1);
    }

    @Test
    void theDeadlineLeavesTimeToSoakOneKeyForEachHost() {
        start(6, 1, host -> List.of("k" + host));
        fleet.deploy(Duration.ofMinutes(9), "k0", "k1", "k2", "k3", "k4", "k5");
        simulation.run(Duration.ofSeconds(1));
        assertThat(end().deployment().deadline()).isGreaterThan(Duration.ofMinutes(6 * 9 + 30));
    }

    @Test
    void hostsWithStoppedJobsDelayNoWave() {
        simulation = new Simulation(SimulationOptions.of(9, 1));
        fleet = new JobFleet(simulation, host -> host == 8 ? List.of("a") : List.of(), host -> host % 3 == 1);
        fleet.deploy(Duration.ofSeconds(3), "a", "unneeded");
        assertThat(fleet.awaitEnd()).isLessThan(Duration.ofSeconds(10));
        assertThat(end().coverage()).containsExactly(Coverage.TESTED, Coverage.UNKNOWN);
    }

    /// A crash of a host that shows the values may fail the deployment, but no fault may widen a wave.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void restartsAndStallsDuringTheWaves(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        start(12, seed, host -> host % 4 == 3 ? List.of("a", "rare") : List.of("a"));
        fleet.deploy(Duration.ofSeconds(3), "a", "rare", "unneeded");
        boolean crashes = seed % 4 == 0;
        for (int faults = 0; faults < 6; faults++) {
            simulation.run(Duration.ofMillis(1_000 + random.nextInt(4_000)));
            SimulatedHost host = simulation.host(random.nextBoolean() ? 0 : random.nextInt(12));
            if (random.nextBoolean()) {
                simulation.stall(simulation.host(0), simulation.host(1 + random.nextInt(11)), Duration.ofSeconds(2));
            } else {
                restart(host, crashes);
            }
        }
        fleet.awaitEnd();
        if (!crashes) {
            assertThat(end().phase()).as(end().reason().text()).isEqualTo(Phase.COMPLETED);
            assertThat(end().coverage()).containsExactly(Coverage.TESTED, Coverage.TESTED, Coverage.UNUSED);
        }
    }

    private void restart(SimulatedHost host, boolean crashes) {
        if (crashes) {
            host.kill();
        } else {
            host.stop();
        }
        while (host.isUp()) {
            simulation.run(Duration.ofMillis(10));
        }
        host.start();
    }
}
