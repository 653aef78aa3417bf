package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceComparisonTest {

    private final TraceComparison oneSeed = new TraceComparison(5, 6, Set.of());

    /// These seeds have keys, small members, rollouts, deployments and datagrams.
    @Test
    void aSeedGivesTheSameSimulationOnEveryJvm() throws IOException, InterruptedException {
        assertThat(new TraceComparison(2, 6, Set.of()).withThisBuild()).isEmpty();
    }

    @Test
    void aChangedOrMissingLineIsADifference() {
        List<String> lines = new ArrayList<>();
        TraceComparison.trace(5, Set.of(), lines::add);

        String last = lines.removeLast();
        assertThat(oneSeed.firstDifference(lines.iterator()).orElseThrow()).contains(last, "no more lines");

        String replaced = lines.set(10, "another event");
        assertThat(oneSeed.firstDifference(lines.iterator()).orElseThrow())
                .contains("seed 5", replaced, "another event");
    }

    /// Otherwise, the build would be compared with itself.
    @Test
    void aCheckoutWithoutABuildIsRefused(@TempDir Path checkout) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> oneSeed.withBuildIn(checkout))
                .withMessageContaining("not found");
    }
}
