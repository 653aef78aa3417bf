package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioTest {

    /// [TraceComparisonTest] and [ReplayTest] run the seeds in between, and [SwarmIT] runs hundreds more.
    @ParameterizedTest
    @ValueSource(longs = {1, 6, 8, 9, 10, 11, 12})
    void theFirstSeedsPassAllChecks(long seed) {
        assertThat(Reproduction.failure(new ScenarioRun(Scenario.of(seed, Set.of()))))
                .isEmpty();
    }

    @Test
    void everyClusterCanHaveSecurityCopiesTrimmingAndKeys() {
        assertThat(LongStream.range(1, 100).mapToObj(seed -> Scenario.of(seed, Set.of(Feature.ORIGINALS))))
                .allMatch(scenario -> scenario.combinesSecurityCopiesAndTrimming() && scenario.usesKeys());
    }

    @Test
    void someOrdinaryClustersHaveThisCombination() {
        assertThat(LongStream.range(1, 1_000).mapToObj(seed -> Scenario.of(seed, Set.of())))
                .anyMatch(Scenario::combinesSecurityCopiesAndTrimming);
    }
}
