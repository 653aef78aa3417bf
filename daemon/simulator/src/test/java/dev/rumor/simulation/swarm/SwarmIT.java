package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulations")
class SwarmIT {

    private static final int SEEDS = Integer.getInteger("swarm.seeds", Sample.orFull(72, 220));
    private static final Path TRACES = Path.of("target/swarm");

    @Test
    void clustersConvergeAfterRandomFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1, 1 + SEEDS, Set.of(), TRACES);
        swarm.run(2, () -> false);
        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.completed()).isEqualTo(SEEDS);
        assertThat(swarm.checks()).isGreaterThan(1_000L * SEEDS);
        assertThat(swarm.recordsRead()).isGreaterThan(100L * SEEDS);
    }

    @Test
    void clustersConvergeAfterUpgradesDuringFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1_001, 1_001 + SEEDS / 2, Set.of(Feature.UNIFORM, Feature.DATAGRAMS), TRACES);
        swarm.run(2, () -> false);
        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.completed()).isEqualTo(SEEDS / 2);
    }

    @Test
    void deepTreesConvergeAfterRandomFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1, 1 + SEEDS / 10, Set.of(Feature.MESH, Feature.DATAGRAMS), TRACES);
        swarm.run(2, () -> false);
        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.completed()).isEqualTo(SEEDS / 10);
    }

    /// [RolloutStatesTest] covers the states that these seeds can miss.
    @Test
    void rolloutsKeepTheirGuaranteesDuringFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1, 1 + SEEDS, Set.of(Feature.UNSTAGED), TRACES);

        swarm.run(2, () -> false);

        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.rollouts().get("completed"))
                .isGreaterThan(2 * swarm.rollouts().getOrDefault("promoted", 0L));
    }

    /// Continues [TraceComparisonTest]. Seed 1 has services.
    @Test
    void moreSeedsGiveTheSameSimulationOnEveryJvm() throws IOException, InterruptedException {
        assertThat(new TraceComparison(1, Sample.orFull(2, 13), Set.of()).withThisBuild())
                .isEmpty();
    }
}
