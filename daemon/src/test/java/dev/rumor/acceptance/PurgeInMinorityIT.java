package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Handling;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The lost members are processes, because an embedded node always announces its end.
class PurgeInMinorityIT {

    /// With this failure timeout, no member becomes absent within the limit of the test.
    private static final String FAILURE_TIMEOUT = "5m";

    @TempDir
    private Path directory;

    @Test
    void aPurgeFailsBeforeTheLostMembersAreAbsent() throws Exception {
        try (TestNodes nodes = new TestNodes()) {
            Rumor n1 = nodes.startDurable("n1", directory, "failure-timeout", FAILURE_TIMEOUT);
            try (DaemonProcess _ = join("n2", n1);
                    DaemonProcess _ = join("n3", n1)) {
                await().until(() -> TestNodes.seesCompleteCluster(n1, 3));
            }

            Handling result = n1.purge("rows", List.of("a"), Duration.ofDays(1))
                    .get(TestTimeout.LIMIT.toSeconds(), TimeUnit.SECONDS);

            assertThat(result.unhandled())
                    .singleElement()
                    .satisfies(only -> assertThat(only.description()).contains("only 1 of 3 members"));
        }
    }

    private DaemonProcess join(String name, Rumor seed) {
        int port = DaemonProcess.freePorts(1).getFirst();
        List<Integer> seeds = List.of(seed.address().port());
        return new DaemonProcess(directory, name, port, seeds, "--failure-timeout", FAILURE_TIMEOUT).start();
    }
}
