package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Adds ten daemons to a cluster while clients broadcast, and evicts one.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("clusters")
class ClusterSizeIT {

    @Test
    void aClusterGrowsFromFiveToFifteenAndEvictsOne(RumorImage image) {
        try (ContainerCluster cluster = new ContainerCluster(image, 15, 5)) {
            cluster.startClients(List.of(cluster.daemon(1), cluster.daemon(2)));
            cluster.awaitAcknowledged(500);
            long start = System.nanoTime();
            cluster.startRemainingDaemons();
            cluster.stopClients();
            cluster.awaitCommitted("ten daemons joined five at the same time", start);

            DaemonContainer lost = cluster.daemon(15);
            DaemonContainer n1 = cluster.daemon(1);
            cluster.remove(lost);
            cluster.startClients(List.of(n1, cluster.daemon(14)));
            cluster.awaitAcknowledged(200);
            cluster.stopClients();
            cluster.awaitMissing(lost, n1);

            start = System.nanoTime();
            assertThat(n1.rumor("evict", "n15", "--yes")).contains("n15 was evicted");
            cluster.awaitCommitted("a lost daemon was evicted", start);
        }
    }
}
