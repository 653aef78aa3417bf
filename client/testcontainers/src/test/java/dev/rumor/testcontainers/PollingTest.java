package dev.rumor.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PollingTest {

    private static final Duration STABLE = Duration.ofMillis(200);

    @Test
    void aProblemThatReturnsBeginsTheStableTimeAgain() {
        List<Long> checks = new ArrayList<>();
        Polling.await(Duration.ofDays(1), STABLE, () -> {
            checks.add(System.nanoTime());
            return checks.size() == 2 ? Optional.of("n1 is not connected to n2") : Optional.empty();
        });
        assertThat(checks).hasSizeGreaterThan(3);
        assertThat(Duration.ofNanos(System.nanoTime() - checks.get(2))).isGreaterThanOrEqualTo(STABLE);
    }

    @Test
    void onlyAProblemExceedsTheTimeout() {
        Polling.await(Duration.ZERO, STABLE, Optional::empty);
        assertThatThrownBy(() -> Polling.await(Duration.ZERO, STABLE, () -> Optional.of("n1 is not connected to n2")))
                .hasMessageStartingWith("timed out after 0 ms: n1 is not connected to n2");
    }
}
