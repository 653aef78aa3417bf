import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.rumor.testcontainers.RumorContainerCluster;
import dev.rumor.testcontainers.RumorContainer;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers
class AnnotationsTest {

    @Container
    static final RumorContainerCluster CLUSTER = new RumorContainerCluster(2);

    @Container
    final RumorContainer daemon = new RumorContainer();

    @Test
    void theExtensionStartsAClusterAndASingleDaemon() {
        assertEquals(1, CLUSTER.daemon(2).client().status().connected());
        daemon.client().set("flag", "on".getBytes());
        assertEquals("on", daemon.client().get("flag").orElseThrow().text().orElseThrow());
    }
}
