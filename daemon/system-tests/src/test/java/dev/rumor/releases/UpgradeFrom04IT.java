package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.acceptance.Program;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Release 0.4 has no grants, and forgets a deletion with its tombstone.
@OneAtATime
@Tag("upgrades")
class UpgradeFrom04IT extends RollingUpgrade {

    @Test
    void aSecuredClusterOf04IsUpgradedUnderLoadWithoutALostWriteOrAFalseAbsence() throws IOException {
        startClusterAndWatchAbsences("0.4", HOSTS);

        Host downgraded = upgradeAllAndDowngradeOne();
        assertAccessCommandsName(downgraded);
        completeUpgrade(downgraded);

        assertGrantWorksAt(downgraded, grant(CURRENT, hosts.getFirst(), "ci"));
    }

    /// The writers of both releases use the token `test` of the access file.
    private void assertAccessCommandsName(Host oldMember) {
        for (String command : List.of("grant ci --allow=metrics", "list", "revoke test")) {
            assertAccessIsRefused(hosts.getFirst(), command, "upgrade " + oldMember.name());
        }
        assertAccessIsRefused(oldMember, "list", "upgrade");
        awaitWrites(hosts);
    }

    private void assertAccessIsRefused(Host asked, String command, String reason) {
        Program refused = cluster.startCommand(CURRENT, List.of(asked), ("access " + command).split(" "));
        assertThat(refused.exitCode()).as(command).isOne();
        assertThat(String.join("\n", refused.errorLines())).contains(reason);
        assertThat(refused.outputLines()).isEmpty();
    }

    /// The keys fill half of their limit, so each daemon removes its tombstones as early as it may.
    @Test
    void keysThatAreDeletedDuringAnUpgradeFrom04StayDeleted() throws IOException {
        String limit = "--max-keys=12";
        startCluster("0.4", HOSTS, limit);
        cluster.awaitVersion(hosts, "0.4", List.of());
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
