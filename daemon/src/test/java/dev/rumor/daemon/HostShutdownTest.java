package dev.rumor.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HostShutdownTest {

    @Test
    void theStateStoppingIsAShutdown() {
        assertThat(HostShutdown.printsStopping(List.of("echo", "stopping"))).isTrue();
    }

    @Test
    void anotherStateIsARestartOfTheDaemon() {
        assertThat(HostShutdown.printsStopping(List.of("echo", "degraded"))).isFalse();
    }

    @Test
    void aMissingProgramIsARestartOfTheDaemon() {
        assertThat(HostShutdown.printsStopping(List.of("/nonexistent/systemctl")))
                .isFalse();
    }
}
