import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rumor.client.KeyChange;
import dev.rumor.client.Wait;
import dev.rumor.testcontainers.RumorContainerCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

class NetworkTest {

    @Test
    void anApplicationInAContainerReachesItsDaemonDuringAPartition() throws Exception {
        // GUIDE
        try (network;
                cluster;
                shop) {
            shop.withCommand("tail");
            shop.start();
            cluster.partition(cluster.daemon(2), cluster.daemon(3));

            ExecResult set = shop.execInContainer("rumor", "set", "--timeout", "5m", "flag", "on");
            assertEquals(0, set.getExitCode(), set.getStderr());
            assertTrue(cluster.daemon(1).client().get("flag").isPresent());

            // The daemons have the network of the application in common, and must not use it.
            List<KeyChange> change = List.of(KeyChange.set("other", new byte[1]));
            Wait second = Wait.members(2, Duration.ofSeconds(5));
            List<String> missing = cluster.daemon(1).client().write(change, second).missing();
            assertEquals(List.of("n2", "n3"), missing.stream().sorted().toList());
            assertTrue(cluster.daemon(2).client().get("flag").isEmpty());
        }
    }
}
