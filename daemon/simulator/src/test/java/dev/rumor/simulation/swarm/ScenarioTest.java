package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ScenarioTest {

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
