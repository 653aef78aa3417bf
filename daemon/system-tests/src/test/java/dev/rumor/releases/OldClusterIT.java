package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A current daemon joins a cluster of the last release.
@Tag("upgrades")
class OldClusterIT extends WithLastRelease {

    @Test
    void aLoneCurrentNodeLaterJoinsAnOldCluster() {
        Host lone = cluster.addHost("lone").start(CURRENT);
        Host n1 = cluster.addHost("n1").start(old);
        Host n2 = cluster.addHost("n2").start(old, "--seeds", n1.address());
        List<Host> all = List.of(lone.awaitReady(), n1.awaitReady(), n2.awaitReady());
        cluster.use(CURRENT, lone, client -> {
            client.set("lone", "1");
            client.set("deleted", "1");
            client.delete("deleted");
        });
        cluster.use(old, n1, client -> client.set("cluster", "2"));
        List<String> records = List.of(
                cluster.query(CURRENT, lone, client -> client.broadcast("first")) + " first",
                cluster.query(old, n2, client -> client.broadcast("second")) + " second");
        cluster.awaitMembers(List.of(n1, n2));
        cluster.awaitVersion(List.of(lone), old.version(), List.of());
        lone.daemon().stop();

        lone.start(CURRENT, "--seeds", n1.address()).awaitReady();

        cluster.awaitMembers(all);
        cluster.awaitVersion(List.of(lone), old.version(), List.of(n1, n2));
        cluster.run(CURRENT, lone, "rollout", "start", "cluster", "9", "--stages=1,all", "--soak=100ms");
        awaitKeys(all, Map.of("lone", "1", "cluster", "9"));
        cluster.use(old, n1, client -> client.set("cluster", "2"));
        cluster.use(CURRENT, lone, client -> client.set("joined", "3"));
        awaitKeys(all, Map.of("lone", "1", "cluster", "2", "joined", "3"));
        for (Host host : all) {
            await("records at " + host)
                    .untilAsserted(() -> assertThat(cluster.query(old, host, JavaClient::records))
                            .containsExactlyInAnyOrderElementsOf(records));
        }
    }
}
