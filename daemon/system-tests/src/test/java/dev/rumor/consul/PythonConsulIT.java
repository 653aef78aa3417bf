package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `python_client.py`, which contains the assertions.
@Tag("discovery")
class PythonConsulIT {

    /// Another Python on the PATH does not see the packages of Debian.
    private static final String PYTHON = "/usr/bin/python3";

    @Test
    void keysServicesAndEventsReachAnotherNode(@TempDir Path directory) throws IOException {
        if (!Boolean.parseBoolean(System.getenv("CI"))) {
            assumeThat(ClientProcess.start(directory, PYTHON, "-c", "import consul")
                            .program()
                            .exitCode())
                    .as("the package python3-consul is not installed")
                    .isZero();
        }
        Path script = Checkout.ROOT.resolve("daemon/system-tests/src/test/resources/dev/rumor/consul/python_client.py");
        try (AgentCluster cluster = new AgentCluster(directory);
                ClientProcess python = ClientProcess.start(
                        directory,
                        PYTHON,
                        script.toString(),
                        String.valueOf(cluster.address(0).port()),
                        String.valueOf(cluster.address(2).port()))) {
            assertThat(python.result().lines()).containsExactly("keys", "services", "events");
        }
    }
}
