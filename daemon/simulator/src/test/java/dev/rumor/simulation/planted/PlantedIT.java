package dev.rumor.simulation.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.swarm.Swarm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// To save time, this test runs only one seed for each bug. Run `daemon/simulator/src/test/swarm --planted` to
/// find the seeds again.
@Tag("planted")
class PlantedIT {

    private static final Path DAEMON = Path.of("..");

    static List<PlantedBug> bugs() {
        return PlantedBug.all();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("bugs")
    @Execution(ExecutionMode.CONCURRENT)
    void theSwarmFindsAPlantedBug(PlantedBug bug) throws IOException {
        assertThat(Swarm.findViolation(bug.seed(), bug.needsRollouts(), bug.scenario()))
                .as("without the bug")
                .isNull();
        assertThat(new PatchedCore(bug, DAEMON).findViolation(bug.seed()))
                .as(bug.description())
                .isNotNull();
    }
}
