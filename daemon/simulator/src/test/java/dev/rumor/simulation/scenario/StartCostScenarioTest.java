package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.benchmark.StartBenchmark;
import dev.rumor.simulation.time.Delay;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the start of many members costs, in a mesh of 40 and in a tree of 100.
@Tag("simulations")
class StartCostScenarioTest {

    private static Delay loopDelay(boolean isOverloaded) {
        return isOverloaded ? StartBenchmark.LATE : Delay.NONE;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterARestartOfATreeEachFactArrivesAtMostTwice(boolean isOverloaded) {
        StartBenchmark.Result result = StartBenchmark.restart(SimulationOptions.of(100, 1), loopDelay(isOverloaded));

        assertThat(result.entries().facts()).isGreaterThanOrEqualTo(100);
        assertThat(result.entries().each()).isBetween(1.0, 2.0);
        assertThat(result.reports().each()).isBetween(1.0, 2.0);
    }

    /// A report can arrive on each watch, of which a member has about four.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterARestartOfAMeshEachEntryArrivesAtMostTwice(boolean isOverloaded) {
        StartBenchmark.Result result = StartBenchmark.restart(SimulationOptions.of(40, 1), loopDelay(isOverloaded));

        assertThat(result.entries().facts()).isGreaterThanOrEqualTo(40);
        assertThat(result.entries().each()).isBetween(1.0, 2.0);
        assertThat(result.reports().each()).isBetween(1.0, 5.0);
    }

    /// A join moves four links of the rings, and both ends report each change.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theMembersOfAMeshDoNotAllWatchAJoiningOne(boolean isOverloaded) {
        StartBenchmark.Result result = StartBenchmark.grow(SimulationOptions.of(40, 1), loopDelay(isOverloaded));

        assertThat(result.reports().facts()).isBetween(40, 8 * 40);
    }
}
