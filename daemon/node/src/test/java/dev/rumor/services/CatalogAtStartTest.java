package dev.rumor.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogAtStartTest {

    @Test
    void aRestartedNodeWaitsForAPeerAndThenAnswersAlone(@TempDir Path directory) throws IOException {
        Map<String, String> durable = Map.of("ephemeral", "false", "data-dir", directory.toString());
        try (TestNodes nodes = new TestNodes()) {
            Rumor first = nodes.start("n1", durable);
            Rumor second = nodes.start("n2", first);
            await().until(() -> TestNodes.seesCompleteCluster(first, 2));
            await().until(() -> !first.diagnose("n2").observers().isEmpty());
            second.register(ServiceDefinition.of("web", 80)).join();
            await().until(() -> first.instances("web").size() == 1);
            first.close();
            second.close();

            long start = System.nanoTime();
            Rumor restarted = nodes.start("n1", durable);

            assertThat(restarted.instances("web")).hasSize(1);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(3));
        }
    }
}
