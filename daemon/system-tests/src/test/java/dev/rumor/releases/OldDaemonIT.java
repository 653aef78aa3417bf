package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static dev.rumor.releases.Release.CURRENT_CLUSTER_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.TestTimeout;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Daemons of the last release meet current daemons after the cluster version has risen.
@Tag("upgrades")
class OldDaemonIT extends WithLastRelease {

    private static final String REFUSAL = "the cluster version is " + CURRENT_CLUSTER_VERSION;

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
        // A daemon serves no keys before it has reached one of its seeds.
        withKeys.awaitReady().daemon().stop();
        withKeys.start(old, "--first");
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

    private static void awaitLogLine(Host host, String... parts) {
        await("log of " + host)
                .untilAsserted(() ->
                        assertThat(host.log()).anyMatch(line -> Stream.of(parts).allMatch(line::contains)));
    }
}
