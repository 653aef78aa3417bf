package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A daemon joins a cluster of the other release, before the cluster version has risen.
@Tag("upgrades")
class OldClusterIT extends WithLastRelease {

    @Test
    void aNewCurrentDaemonJoinsAnOldCluster() {
        List<Host> members = startPair(old);
        cluster.awaitVersion(members, old.version(), List.of());

        Host joined = join(members, CURRENT);

        cluster.awaitVersion(List.of(joined), old.version(), members);
    }

    /// A new daemon of 0.7 states the cluster version 0.2 when it connects.
    @Test
    void aNewOldDaemonJoinsACurrentClusterThatIsHeld() {
        List<Host> members = startPair(CURRENT, "--max-cluster-version=" + old.version());
        cluster.awaitVersion(members, old.version(), members);

        Host joined = join(members, old);

        cluster.awaitVersion(members, old.version(), List.of(members.getFirst(), members.getLast(), joined));
        for (Host host : members) {
            host.daemon().stop();
            host.start(CURRENT, "--seeds", joined.address()).awaitReady();
        }
        cluster.awaitVersion(members, old.version(), List.of(joined));
    }

    private List<Host> startPair(Release release, String... options) {
        Host n1 = cluster.addHost("n1").start(release, options);
        Stream<String> seeds = Stream.of("--seeds", n1.address());
        Host n2 = cluster.addHost("n2")
                .start(release, Stream.concat(seeds, Stream.of(options)).toArray(String[]::new));
        List<Host> pair = List.of(n1.awaitReady(), n2.awaitReady());
        cluster.awaitMembers(pair);
        return pair;
    }

    /// Returns a new member that has received the earlier writes, and whose own writes have reached the others.
    private Host join(List<Host> members, Release release) {
        Host first = members.getFirst();
        cluster.use(first.release(), first, client -> client.set("before", "1"));
        String before = cluster.query(first.release(), first, client -> client.broadcast("before"));

        Host joined = cluster.addHost("joined")
                .start(release, "--seeds", first.address())
                .awaitReady();

        List<Host> all = Stream.concat(members.stream(), Stream.of(joined)).toList();
        cluster.awaitMembers(all);
        cluster.use(release, joined, client -> client.set("after", "2"));
        String after = cluster.query(release, joined, client -> client.broadcast("after"));
        awaitKeys(all, Map.of("before", "1", "after", "2"));
        awaitRecords(all, List.of(before + " before", after + " after"));
        return joined;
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
        awaitRecords(all, records);
    }

    private void awaitRecords(List<Host> hosts, List<String> records) {
        for (Host host : hosts) {
            await("records at " + host)
                    .untilAsserted(() -> assertThat(cluster.query(old, host, JavaClient::records))
                            .containsExactlyInAnyOrderElementsOf(records));
        }
    }
}
