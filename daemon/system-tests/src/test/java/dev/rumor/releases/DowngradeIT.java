package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// A host returns to each earlier release.
@Tag("upgrades")
@ParameterizedClass
@MethodSource("dev.rumor.releases.Release#earlier")
class DowngradeIT extends EachOldRelease {

    private static final String[] SMALL_LOG = {"--retain-bytes=64KiB", "--retain-hard=64MiB"};

    /// The old daemon is alone and its log is trimmed, so it can have the keys only from the files of the downgrade.
    @Test
    void beforeTheRiseOldDaemonsOpenTheDirectoryAfterAStopOrADowngrade() throws Exception {
        Host host = cluster.addHost("n1");
        Map<String, String> keys = new TreeMap<>();
        changeKeys(old, host.start(old, SMALL_LOG), keys, "first");
        if (!old.isBefore06()) {
            raiseVersionWithSecondMember(host);
        }
        host.daemon().stop();

        changeKeys(CURRENT, startCurrent(host), keys, "stopped");
        if (!old.version().equals("0.2")) {
            cluster.run(CURRENT, host, "set", "kept", "stopped", "--message", "needs the cluster version 0.3");
        }
        if (oldHasStoreAndDeployments()) {
            cluster.run(CURRENT, host, "schema", "set", "needs-the-cluster-version-0.4", "--format=number");
        }
        if (old.hasGrants()) {
            cluster.run(CURRENT, host, "access", "grant", "needs-the-cluster-version-0.5", "--allow=metrics");
        }
        cluster.awaitVersion(List.of(host), old.version(), old.isBefore06() ? List.of() : List.of(host));
        host.daemon().stop();
        changeKeys(old, host.start(old, SMALL_LOG), keys, "downgraded");
        host.daemon().stop();

        changeKeys(CURRENT, startCurrent(host), keys, "killed");
        cluster.use(CURRENT, host, client -> client.set("only-in-the-log", "1"));
        keys.put("only-in-the-log", "1");
        String[] downgrade = {"data", "downgrade", "--data-dir", host.name()};
        Path directory = cluster.dataDirectory(host).getParent();
        try (Program refused = CURRENT.start(directory, Map.of(), List.of(downgrade))) {
            assertThat(refused.exitCode()).isOne();
            assertThat(refused.errorLines()).singleElement().asString().contains("is in use by another process");
        }
        host.close();
        if (oldHasStoreAndDeployments()) {
            awaitKeys(List.of(host.start(old, SMALL_LOG).awaitReady()), keys);
            host.close();
        } else {
            assertOldDaemonRefusesDirectoryOf(host);
        }
        assertThat(CURRENT.run(directory, downgrade))
                .singleElement()
                .asString()
                .startsWith("release " + old.version() + " can now open");
        awaitKeys(List.of(host.start(old, SMALL_LOG).awaitReady()), keys);
    }

    /// No request of a lone node needs the cluster version 0.6.
    private void raiseVersionWithSecondMember(Host host) {
        Host second =
                cluster.addHost("n2").start(old, "--seeds", host.address()).awaitReady();
        cluster.awaitMembers(List.of(host, second));
        cluster.awaitVersion(List.of(host, second), old.version(), List.of());
        cluster.run(old, second, "leave", "--within", TestTimeout.OPTION);
        cluster.awaitMembers(List.of(host));
    }

    /// A node that has known another member rises to the current version, unless it is held.
    private Host startCurrent(Host host) {
        List<String> options = new ArrayList<>(List.of(SMALL_LOG));
        if (!old.isBefore06()) {
            options.add("--max-cluster-version=" + old.version());
        }
        return host.start(CURRENT, options.toArray(String[]::new));
    }

    /// Checks the keys, changes them, and waits until the log no longer has these changes.
    private void changeKeys(Release release, Host host, Map<String, String> keys, String step) {
        awaitKeys(List.of(host.awaitReady()), keys);
        keys.keySet().removeIf(key -> key.startsWith("until-next/"));
        cluster.use(release, host, client -> {
            client.keys().keySet().stream()
                    .filter(key -> !keys.containsKey(key))
                    .forEach(client::delete);
            for (String key : List.of("kept", "added/" + step, "until-next/" + step)) {
                keys.put(key, step);
                client.set(key, step);
            }
            String marker = client.broadcast("marker");
            await("the trimmed log of " + host).until(() -> {
                client.broadcast("x".repeat(400_000));
                return client.records().stream().noneMatch(each -> each.startsWith(marker + " "));
            });
        });
    }
}
