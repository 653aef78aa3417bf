package dev.rumor.trial.handling;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Hosts and programs restart, crash, and are evicted.
@Tag("processes")
class ConsumerChurnIT extends ConsumerTrial {

    @ParameterizedTest
    @MethodSource("seeds")
    void aWaitSucceedsOnlyIfEachRunningProgramHasActed(long seed) {
        assertThat(run(seed, fleet -> new ChurnSteps(fleet, seed).run()))
                .containsKeys("handled waits", "unhandled waits", "gaps", "findings of failures", "findings of losses");
    }
}
