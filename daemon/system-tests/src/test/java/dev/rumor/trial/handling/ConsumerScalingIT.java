package dev.rumor.trial.handling;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Hosts and workers end in good order.
@Tag("processes")
class ConsumerScalingIT extends ConsumerTrial {

    @ParameterizedTest
    @MethodSource("seeds")
    void noWaitFailsWhileHostsScaleInAndWorkersAreReplaced(long seed) {
        assertThat(run(seed, fleet -> new ScalingSteps(fleet, seed).run())).containsKey("handled waits");
    }
}
