package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each host misses a deletion while it is stopped for its upgrade.
@Tag("upgrades")
class DeletionsDuringUpgradeIT extends RollingUpgrade {

    /// The keys fill half of their limit, so each daemon removes its tombstones as early as it may.
    @Test
    void keysThatAreDeletedDuringAnUpgradeStayDeleted() throws IOException {
        String limit = "--max-keys=12";
        startCluster(HOSTS, limit);
        cluster.awaitVersion(hosts, old.version(), List.of());
        Map<String, String> expected = new TreeMap<>();
        hosts.forEach(host -> expected.put(host.name(), "deleted while this host is stopped"));
        IntStream.range(0, 6).forEach(k -> expected.put("kept/" + k, "value"));
        cluster.use(old, hosts.getFirst(), client -> expected.forEach(client::set));
        awaitKeys(expected);

        for (Host host : hosts) {
            host.daemon().stop();
            cluster.use(old, without(host).getLast(), client -> client.delete(host.name()));
            expected.remove(host.name());
            host.start(CURRENT, "--seeds", Host.addresses(hosts), limit);
            host.awaitReady();
            cluster.awaitMembers(hosts);
            awaitKeys(expected);
        }

        cluster.awaitVersion(hosts, Release.CURRENT_CLUSTER_VERSION, List.of());
        awaitKeys(expected);
        assertNoWarningAboutDeletions();
    }

    private void awaitKeys(Map<String, String> expected) {
        hosts.forEach(host -> await("the keys of " + host)
                .untilAsserted(() ->
                        assertThat(cluster.query(old, host, JavaClient::keys)).isEqualTo(expected)));
    }
}
