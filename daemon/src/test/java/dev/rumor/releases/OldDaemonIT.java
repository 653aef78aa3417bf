package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static dev.rumor.releases.Release.CURRENT_CLUSTER_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Daemons of each earlier release meet current daemons, before and after the cluster version has risen.
@Tag(Release.NEEDS_EARLIER)
@ParameterizedClass
@MethodSource("dev.rumor.releases.Release#earlier")
class OldDaemonIT {

    private static final String REFUSAL = "the cluster version is " + CURRENT_CLUSTER_VERSION;

    private static final String[] SMALL_LOG = {"--retain-bytes=64KiB", "--retain-hard=64MiB"};

    @Parameter
    private Release old;

    private SecuredCluster cluster;

    @BeforeEach
    void createSecret(@TempDir Path directory) throws IOException {
        cluster = new SecuredCluster(directory, old);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void afterTheRiseOldDaemonsAreRefusedAndChangeNothing() throws Exception {
        List<Host> members = List.of(cluster.addHost("n1"), cluster.addHost("n2"));
        Host evicted = cluster.addHost("evicted");
        Host withKeys = cluster.addHost("with-keys").start(old);
        Host empty = cluster.addHost("empty");
        riseByEvicting(evicted, members);
        cluster.use(CURRENT, members.getFirst(), client -> {
            client.set("changed", "after the rise");
            client.set("added", "after the rise");
            client.delete("deleted");
        });
        Map<String, String> keys =
                Map.of("kept", "before the rise", "changed", "after the rise", "added", "after the rise");
        awaitKeys(members, keys);
        // These writes are the newest, so they would win.
        cluster.use(old, withKeys.awaitReady(), client -> {
            client.set("own", "old daemon");
            client.set("changed", "old daemon");
            client.delete("kept");
        });
        withKeys.daemon().stop();

        List<Host> refused = List.of(evicted, withKeys, empty);
        refused.forEach(host -> host.start(old, "--seeds", Host.addresses(members)));
        for (Host host : refused) {
            members.forEach(member -> awaitLogLine(member, REFUSAL, host.name()));
            awaitLogLine(host, REFUSAL);
        }

        // When all members have stored these records, each has also received the earlier records of the other.
        members.forEach(
                host -> cluster.run(old, host, "broadcast", "last", "--wait=all", "--within", TestTimeout.OPTION));
        for (Host member : members) {
            assertThat(cluster.query(CURRENT, member, JavaClient::keys))
                    .as(member.name())
                    .isEqualTo(keys);
        }
        cluster.awaitMembers(members);
        cluster.awaitVersion(members, CURRENT_CLUSTER_VERSION, List.of());
        String before = "before the rise";
        awaitKeys(List.of(evicted.awaitReady()), Map.of("kept", before, "changed", before, "deleted", before));
        if (!old.version().equals("0.2")) {
            // Later releases serve no keys before they have reached one of their seeds.
            withKeys.awaitReady().daemon().stop();
            withKeys.start(old, "--first");
        }
        awaitKeys(List.of(withKeys.awaitReady()), Map.of("own", "old daemon", "changed", "old daemon"));

        members.getLast().daemon().stop();
        assertOldDaemonRefusesDirectoryOf(members.getLast());
        members.getLast().start(CURRENT).awaitReady();
        awaitKeys(members, keys);
    }

    /// The old member holds the version back, also while it is absent.
    private void riseByEvicting(Host oldMember, List<Host> others) {
        List<Host> all = Stream.concat(Stream.of(oldMember), others.stream()).toList();
        oldMember.start(old).awaitReady();
        others.forEach(host -> host.start(CURRENT, "--seeds", oldMember.address()));
        others.forEach(Host::awaitReady);
        cluster.awaitMembers(all);
        String value = "before the rise";
        Map<String, String> keys = Map.of("kept", value, "changed", value, "deleted", value);
        cluster.use(old, oldMember, client -> keys.forEach(client::set));
        awaitKeys(all, keys);

        oldMember.daemon().stop();
        cluster.awaitVersion(others, old.version(), List.of(oldMember));
        cluster.run(CURRENT, others.getFirst(), "evict", oldMember.name(), "--yes");
        cluster.awaitVersion(others, CURRENT_CLUSTER_VERSION, List.of());
    }

    private void assertOldDaemonRefusesDirectoryOf(Host host) throws Exception {
        Map<Path, String> before = checksums(cluster.dataDirectory(host));

        host.start(old);

        assertThat(host.daemon().exitCode()).isEqualTo(1);
        assertThat(host.log()).anyMatch(line -> line.contains("was written by a newer version of Rumor"));
        assertThat(checksums(cluster.dataDirectory(host))).isEqualTo(before);
    }

    /// Omits the file `lock`, into which each daemon writes its process id before it reads the directory.
    private static Map<Path, String> checksums(Path directory) throws Exception {
        Map<Path, String> checksums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                checksums.put(directory.relativize(file), HexFormat.of().formatHex(hash));
            }
        }
        checksums.remove(Path.of("lock"));
        return checksums;
    }

    /// The old daemon is alone and its log is trimmed, so it can have the keys only from the files of the downgrade.
    @Test
    void beforeTheRiseOldDaemonsOpenTheDirectoryAfterAStopOrADowngrade() throws Exception {
        Host host = cluster.addHost("n1");
        Map<String, String> keys = new TreeMap<>();
        changeKeys(old, host.start(old, SMALL_LOG), keys, "first");
        host.daemon().stop();

        changeKeys(CURRENT, host.start(CURRENT, SMALL_LOG), keys, "stopped");
        if (!old.version().equals("0.2")) {
            cluster.run(CURRENT, host, "set", "kept", "stopped", "--message", "needs the cluster version 0.3");
        }
        if (oldHasStoreAndDeployments()) {
            cluster.run(CURRENT, host, "schema", "set", "needs-the-cluster-version-0.4", "--format=number");
        }
        cluster.awaitVersion(List.of(host), old.version(), List.of());
        host.daemon().stop();
        changeKeys(old, host.start(old, SMALL_LOG), keys, "downgraded");
        host.daemon().stop();

        changeKeys(CURRENT, host.start(CURRENT, SMALL_LOG), keys, "killed");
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

    private boolean oldHasStoreAndDeployments() {
        return !List.of("0.2", "0.3").contains(old.version());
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
        cluster.awaitVersion(List.of(lone), "0.2", List.of());
        lone.daemon().stop();

        lone.start(CURRENT, "--seeds", n1.address()).awaitReady();

        cluster.awaitMembers(all);
        cluster.awaitVersion(List.of(lone), old.version(), List.of(n1, n2));
        if (old.version().equals("0.2")) {
            assertRolloutIsRefused(lone, "needs the cluster version 0.3");
            assertRolloutIsRefused(n1, "without rollouts");
        } else {
            if (!oldHasStoreAndDeployments()) {
                assertRolloutIsRefused(lone, "needs the cluster version 0.4", "--service=web");
                assertRolloutIsRefused(n1, "without deployments", "--service=web");
            }
            cluster.run(CURRENT, lone, "rollout", "start", "cluster", "9", "--stages=1,all", "--soak=100ms");
            awaitKeys(all, Map.of("lone", "1", "cluster", "9"));
            cluster.use(old, n1, client -> client.set("cluster", "2"));
        }
        cluster.use(CURRENT, lone, client -> client.set("joined", "3"));
        awaitKeys(all, Map.of("lone", "1", "cluster", "2", "joined", "3"));
        for (Host host : all) {
            await("records at " + host)
                    .untilAsserted(() -> assertThat(cluster.query(old, host, JavaClient::records))
                            .containsExactlyInAnyOrderElementsOf(records));
        }
    }

    private void assertRolloutIsRefused(Host host, String reason, String... options) {
        String[] arguments = Stream.concat(Stream.of("rollout", "start", "cluster", "9"), Stream.of(options))
                .toArray(String[]::new);
        Program rollout = cluster.startCommand(CURRENT, List.of(host), arguments);
        assertThat(rollout.exitCode()).isOne();
        assertThat(String.join("\n", rollout.errorLines())).contains(reason, "upgrade");
    }

    private void awaitKeys(List<Host> hosts, Map<String, String> keys) {
        for (Host host : hosts) {
            await("keys at " + host)
                    .untilAsserted(() -> assertThat(cluster.query(old, host, JavaClient::keys))
                            .isEqualTo(keys));
        }
    }

    private static void awaitLogLine(Host host, String... parts) {
        await("log of " + host)
                .untilAsserted(() ->
                        assertThat(host.log()).anyMatch(line -> Stream.of(parts).allMatch(line::contains)));
    }
}
