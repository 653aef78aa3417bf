package dev.rumor.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Ports;
import dev.rumor.OneAtATime;
import dev.rumor.client.Address;
import dev.rumor.client.KeyValue;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Subscription;
import dev.rumor.node.TestTimeout;
import dev.rumor.testcontainers.RumorContainer;
import dev.rumor.testcontainers.RumorContainerCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;

/// The promises of the module `rumor-testcontainers`. [ContainerFailureIT] uses it under load, and
/// [TestcontainersGuideIT] in another project.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("containers")
class TestcontainersIT {

    @Test
    void theGroupsOfAPartitionWorkAloneAndJoinAgain(RumorImage image) {
        List<String> networks = new ArrayList<>();
        try (RumorContainerCluster cluster = newCluster(image, 4)) {
            cluster.start();
            List<RumorClient> clients =
                    cluster.daemons().stream().map(RumorContainer::client).toList();
            assertThat(connections(cluster)).containsExactly(3, 3, 3, 3);

            cluster.partition(cluster.daemon(3), cluster.daemon(4));
            assertThat(connections(cluster)).containsExactly(1, 1, 1, 1);
            // These clients were connected before the partition.
            set(clients.get(0), "left");
            set(clients.get(2), "right");
            awaitKeys(clients.get(1), "left");
            awaitKeys(clients.get(3), "right");
            assertOnlyItsGroupIsReachable(cluster);
            networks.addAll(networks(cluster));

            // A stopped daemon can move too. It starts in a third group, and has its data.
            cluster.stop(cluster.daemon(4));
            cluster.partition(cluster.daemon(4));
            cluster.start(cluster.daemon(4));
            assertThat(connections(cluster)).containsExactly(1, 1, 0, 0);
            set(cluster.daemon(4).client(), "alone");
            assertThat(keys(cluster.daemon(4).client())).containsExactly("alone", "right");
            assertThat(keys(clients.get(0))).containsExactly("left");
            assertThat(keys(clients.get(2))).containsExactly("right");

            cluster.heal();
            assertThat(connections(cluster)).containsExactly(3, 3, 3, 3);
            cluster.daemons().forEach(each -> awaitKeys(each.client(), "alone", "left", "right"));
            networks.addAll(networks(cluster));
        }
        assertRemoved(networks);
    }

    /// Tries the advertised name, the gossip address and the published port of n3 from the container of n1. The address
    /// of n2 shows that the command can succeed.
    private static void assertOnlyItsGroupIsReachable(RumorContainerCluster cluster) {
        DaemonContainer n1 = new DaemonContainer("n1", cluster.daemon(1));
        String n2 = new DaemonContainer("n2", cluster.daemon(2))
                .gossipNetworks()
                .getFirst()
                .getIpAddress();
        assertThat(n1.rumor("status", "--node", n2, "--timeout", TestTimeout.OPTION))
                .contains("n2");

        DaemonContainer n3 = new DaemonContainer("n3", cluster.daemon(3));
        List<String> addresses = Stream.concat(
                        n3.gossipNetworks().stream().map(ContainerNetwork::getIpAddress),
                        Stream.of(
                                "n3.gossip.test",
                                n1.gateway() + ":" + n3.container().address().port()))
                .toList();
        assertThat(addresses.parallelStream()
                        .map(each -> n1.execute(List.of("status", "--node", each, "--timeout", "2s"))))
                .hasSize(3)
                .allSatisfy(result -> assertThat(result.getStderr()).containsAnyOf("cannot reach", "no answer from"));

        // The groups stay apart although the network of the clients has no filter, which would need br_netfilter.
        assertThat(n1.rumor("status", "--node", "n3", "--timeout", TestTimeout.OPTION))
                .contains("n3");
    }

    @Test
    void aDaemonKeepsItsPortsOnTheLoopbackAddress(RumorImage image) {
        try (RumorContainerCluster cluster = newCluster(image, 1)) {
            cluster.start();
            RumorContainer daemon = cluster.daemon(1);
            Address address = daemon.address();
            List<Ports.Binding> bindings = bindings(daemon);
            assertThat(bindings).extracting(Ports.Binding::getHostIp).containsExactly("127.0.0.1", "127.0.0.1");
            assertThat(daemon.client()).isSameAs(daemon.client());
            daemon.client().close();
            set(daemon.client(), "before");

            try (RumorClient application = RumorClient.connect(address, TestTimeout.LIMIT);
                    Subscription news =
                            application.subscribe(ReadOptions.start().topic("news"))) {
                cluster.stop(daemon);
                assertThatThrownBy(daemon::client).hasMessage("n1 is not running; start it first");
                cluster.start(daemon);
                assertThat(keys(daemon.client())).containsExactly("before");
                daemon.client().broadcast("news", "hello".getBytes(UTF_8));
                assertThat(((ReadEvent.Received) news.next()).record().text()).hasValue("hello");
            }
            assertThatThrownBy(() -> cluster.withEachDaemon(each -> {})).hasMessageContaining("already started");

            cluster.stop();
            cluster.start();
            assertThat(keys(daemon.client())).isEmpty();
            assertThat(bindings(daemon)).containsExactlyInAnyOrderElementsOf(bindings);
        }
    }

    /// The pom sets `TESTCONTAINERS_REUSE_ENABLE`.
    @Test
    void aReusedDaemonHasTheDataOfTheEarlierRun(RumorImage image) {
        String run = UUID.randomUUID().toString();
        try (RumorContainer first =
                        new RumorContainer(image.name()).withLabel("run", run).withReuse(true);
                RumorContainer second =
                        new RumorContainer(image.name()).withLabel("run", run).withReuse(true)) {
            first.start();
            set(first.client(), "earlier");
            second.start();
            assertThat(second.getContainerId()).isEqualTo(first.getContainerId());
            assertThat(keys(second.client())).containsExactly("earlier");
            assertThat(bindings(second)).extracting(Ports.Binding::getHostIp).containsOnly("127.0.0.1");

            Docker.run("stop", "--time=60", second.getContainerId());
            second.start();
            assertThat(keys(second.client())).containsExactly("earlier");
        }
    }

    @Test
    void aFailedStartShowsTheLogAndRemovesEverything(RumorImage image) {
        try (RumorContainerCluster cluster = newCluster(image, 2)) {
            cluster.daemon(2).withEnv("RUMOR_RETAIN_BYTES", "plenty");
            String network = cluster.daemon(1).getNetwork().getId();
            assertThatThrownBy(cluster::start).hasMessageContainingAll("n2 has exited", "plenty");
            assertThat(cluster.daemons())
                    .extracting(RumorContainer::getContainerId)
                    .containsOnlyNulls();
            assertRemoved(List.of(network));
        }
    }

    /// This strategy always notices the exit before the module does. On a busy machine, the default one can too.
    @Test
    void aFailedStartShowsTheLogIfTestcontainersNoticesTheExitFirst(RumorImage image) {
        try (RumorContainer daemon = new RumorContainer(image.name())
                .withEnv("RUMOR_RETAIN_BYTES", "plenty")
                .withStartupCheckStrategy(new OneShotStartupCheckStrategy().withTimeout(TestTimeout.LIMIT))) {
            assertThatThrownBy(daemon::start).hasMessageContainingAll("the daemon has exited", "plenty");
        }
    }

    @Test
    void aMissingImageIsNotPulled() {
        String image = "rumor:" + UUID.randomUUID();
        try (RumorContainerCluster cluster = new RumorContainerCluster(image, 2)) {
            assertThatThrownBy(cluster::start)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("run `docker build -t " + image + " .`");
        }
    }

    private static RumorContainerCluster newCluster(RumorImage image, int size) {
        return new RumorContainerCluster(image.name(), size)
                .withEachDaemon(each -> each.withStartupTimeout(TestTimeout.LIMIT));
    }

    private static void set(RumorClient client, String key) {
        client.set(key, "on".getBytes(UTF_8));
    }

    private static List<String> keys(RumorClient client) {
        return client.list("").stream().map(KeyValue::key).toList();
    }

    private static void awaitKeys(RumorClient client, String... expected) {
        await().untilAsserted(() -> assertThat(keys(client)).containsExactly(expected));
    }

    private static Stream<Integer> connections(RumorContainerCluster cluster) {
        return cluster.daemons().stream().map(each -> each.client().status().connected());
    }

    private static List<Ports.Binding> bindings(RumorContainer daemon) {
        return daemon.getCurrentContainerInfo().getNetworkSettings().getPorts().getBindings().values().stream()
                .flatMap(Stream::of)
                .toList();
    }

    private static List<String> networks(RumorContainerCluster cluster) {
        return cluster.daemons().stream()
                .flatMap(each -> each.getCurrentContainerInfo().getNetworkSettings().getNetworks().values().stream())
                .map(ContainerNetwork::getNetworkID)
                .toList();
    }

    private static void assertRemoved(List<String> networks) {
        assertThat(Docker.run("network", "ls", "--quiet", "--no-trunc").lines()).doesNotContainAnyElementsOf(networks);
    }
}
