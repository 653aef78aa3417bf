package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.detection.Property;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulations")
class SwarmIT {

    private static final int SEEDS = Integer.getInteger("swarm.seeds", 220);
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

    @Test
    void rolloutsKeepTheirGuaranteesDuringFaults() throws InterruptedException {
        Swarm swarm = new Swarm(1, 1 + SEEDS, Set.of(Feature.UNSTAGED), TRACES);

        swarm.run(2, () -> false);

        assertThat(swarm.failures().stream().map(swarm::report).toList()).isEmpty();
        assertThat(swarm.rollouts())
                .containsKeys("failed", "aborted", "superseded", "paused", "resumed", "promoted", "undone");
        assertThat(swarm.rollouts().get("completed"))
                .isGreaterThan(2 * swarm.rollouts().get("promoted"));
        assertThat(swarm.rollouts()).containsKeys("with users", "deployed", "approved");
        assertThat(swarm.situations())
                .containsKeys("several groups", "flapping non-user", "unknown host", "maintenance host", "absent host")
                .containsKeys("retry while down", "fix", "fix of a named service", "unchanged value", "undo")
                .containsKeys("approval", "deadline without approval", "deadline without a read", "unused key")
                .containsKeys("canary leaves", "restart with staged values", "non-user dies");
    }

    @Test
    void theChecksOfTheDetectorFindViolationsInRelease03() {
        Set<Property> inMesh = EnumSet.noneOf(Property.class);
        Set<Property> inTree = EnumSet.noneOf(Property.class);

        for (long seed = 1; seed <= 110; seed++) {
            Scenario scenario = Scenario.of(seed, Set.of(Feature.DETECTOR, Feature.DATAGRAMS));
            Set<Property> violated = scenario.hosts() > scenario.tree().minMembers() ? inTree : inMesh;
            ScenarioRun run = new ScenarioRun(scenario);
            run.detectorChecker().reportTo((property, text) -> violated.add(property));
            run.run();
        }

        assertThat(inMesh).contains(Property.ACCURACY, Property.COMPLETENESS, Property.STABILITY);
        assertThat(inTree).contains(Property.ACCURACY, Property.COMPLETENESS, Property.STABILITY);
    }
}
