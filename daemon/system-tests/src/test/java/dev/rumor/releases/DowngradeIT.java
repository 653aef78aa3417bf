package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.TestTimeout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A host returns to the last release.
@Tag("upgrades")
class DowngradeIT extends WithLastRelease {

    private static final String[] SMALL_LOG = {"--retain-bytes=64KiB", "--retain-hard=64MiB"};

    /// The daemon is alone and its log is trimmed, so it can have the keys only from its own store.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void beforeTheRiseTheLastReleaseOpensTheDirectoryAfterAStopOrACrash(boolean hadPeer) throws Exception {
        Host host = cluster.addHost("n1");
        Map<String, String> keys = new TreeMap<>();
        changeKeys(old, host.start(old, SMALL_LOG), keys, "first");
        List<String> options = new ArrayList<>(List.of(SMALL_LOG));
        if (hadPeer) {
            raiseVersionWithSecondMember(host);
            // A node that has known another member would rise to the current version.
            options.add("--max-cluster-version=" + old.version());
        }
        host.daemon().stop();

        changeKeys(CURRENT, host.start(CURRENT, options.toArray(String[]::new)), keys, "stopped");
        cluster.run(CURRENT, host, "set", "kept", "stopped", "--message", "a reason");
        cluster.run(CURRENT, host, "schema", "set", "limit", "--format=number");
        cluster.run(CURRENT, host, "access", "grant", "monitor", "--allow=metrics");
        cluster.awaitVersion(List.of(host), old.version(), hadPeer ? List.of(host) : List.of());
        host.daemon().stop();
        changeKeys(old, host.start(old, SMALL_LOG), keys, "downgraded");
        assertThat(cluster.run(old, host, "history", "kept")).anyMatch(line -> line.contains("a reason"));
        assertThat(cluster.run(old, host, "schema", "list")).anyMatch(line -> line.contains("limit"));
        assertThat(cluster.run(old, host, "access", "list")).anyMatch(line -> line.contains("monitor"));
        host.daemon().stop();

        changeKeys(CURRENT, host.start(CURRENT, options.toArray(String[]::new)), keys, "killed");
        cluster.use(CURRENT, host, client -> client.set("only-in-the-log", "1"));
        keys.put("only-in-the-log", "1");
        host.close();
        awaitKeys(List.of(host.start(old, SMALL_LOG).awaitReady()), keys);
    }

    private void raiseVersionWithSecondMember(Host host) {
        Host second =
                cluster.addHost("n2").start(old, "--seeds", host.address()).awaitReady();
        cluster.awaitMembers(List.of(host, second));
        cluster.awaitVersion(List.of(host, second), old.version(), List.of());
        cluster.run(old, second, "leave", "--within", TestTimeout.OPTION);
        cluster.awaitMembers(List.of(host));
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
