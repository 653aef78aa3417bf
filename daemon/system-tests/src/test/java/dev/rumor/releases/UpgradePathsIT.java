package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The ways through an upgrade that [RollingUpgradeIT] does not take, each under load.
@Tag("upgrades")
class UpgradePathsIT extends RollingUpgrade {

    /// The cluster version before that of the last release.
    private static final String LOWER = "0.6";

    @Test
    void withoutAHoldTheUpgradedHostsCanReturnWhileOneHostIsNotUpgraded() throws IOException {
        startClusterWithServices(3);
        startClients();
        Host last = hosts.getLast();
        without(last).forEach(host -> restart(host, CURRENT));
        cluster.awaitVersion(without(last), old.version(), List.of(last));

        without(last).forEach(host -> restart(host, old));

        cluster.awaitVersion(hosts, old.version(), List.of());
        assertNothingIsLost();
    }

    @Test
    void withAHoldAllHostsCanReturn() throws IOException {
        startClusterWithServices(3);
        startClients();
        upgradeAllWithHold();

        hosts.forEach(host -> restart(host, old));

        cluster.awaitVersion(hosts, old.version(), List.of());
        assertNothingIsLost();
    }

    /// A cluster that passes through the last release from an earlier one is in the same state.
    @Test
    void aClusterThatWasHeldLowerIsUpgradedAfterItsHoldIsLifted() throws IOException {
        startCluster(3, "--max-cluster-version=" + LOWER);
        cluster.awaitVersion(hosts, LOWER, hosts);
        startClients();

        hosts.forEach(host -> restart(host, old));
        cluster.awaitVersion(hosts, old.version(), List.of());
        without(hosts.getLast()).forEach(host -> restart(host, CURRENT));

        completeUpgrade(hosts.getLast());
    }
}
