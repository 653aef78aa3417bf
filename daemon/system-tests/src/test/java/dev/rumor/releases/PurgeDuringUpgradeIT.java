package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A daemon of release 0.7 cannot say whether it has erased a value.
@Tag("upgrades")
class PurgeDuringUpgradeIT extends RollingUpgrade {

    @Test
    void aPurgeSucceedsForAllMembersOnlyAfterTheirUpgrade() throws IOException {
        startCluster(2);
        Host first = hosts.getFirst();
        upgradeDaemon(first);
        cluster.run(CURRENT, first, "set", "password", "leaked");
        cluster.run(CURRENT, first, "set", "password", "new");

        assertThat(cluster.run(CURRENT, first, "history", "password", "--purge", "--yes", "--json", "--wait=1"))
                .anyMatch(line -> line.contains("\"remains_in\":[\"member n2\"]"));

        upgradeDaemon(hosts.getLast());
        cluster.awaitVersion(hosts, Release.CURRENT_CLUSTER_VERSION, List.of());
        assertThat(cluster.run(old, first, "history", "password", "--purge", "--yes", "--json"))
                .anyMatch(line -> line.contains("\"remains_in\":[]"));
    }

    private void upgradeDaemon(Host host) {
        host.daemon().stop();
        host.start(CURRENT, "--seeds", Host.addresses(hosts)).awaitReady();
        cluster.awaitMembers(hosts);
    }
}
