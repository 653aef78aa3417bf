package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorException;
import dev.rumor.node.TestTimeout;
import dev.rumor.testcontainers.RumorContainer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testcontainers.containers.Network;

/// Causes failures in a cluster of five containers while clients broadcast, for example by killing a container
/// or dropping packets. Afterwards all daemons must have all acknowledged records. The tests print the time that
/// this takes. They share a cluster until one of them fails.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OneAtATime
@Tag("containers")
class ContainerFailureIT {

    private static final Duration PARTITION = Duration.ofMinutes(1);

    private ContainerCluster cluster;
    private boolean isRecovered;

    @BeforeEach
    void startCluster(RumorImage image) {
        if (!isRecovered) {
            removeAll();
            cluster = new ContainerCluster(image, 5, 5);
        }
        isRecovered = false;
        cluster.startClients(cluster.daemons());
        cluster.awaitAcknowledged(100);
    }

    @AfterEach
    void stopClients() {
        cluster.stopClients();
    }

    @AfterAll
    void removeAll() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /// Waits until the cluster has recovered. Otherwise the next test starts a new cluster.
    private void awaitRecovery(String after, long since) {
        cluster.stopClients();
        cluster.awaitCommitted(after, since);
        isRecovered = true;
    }

    @Test
    void aClientOnAnotherHostCannotRemoveMembersWithoutEncryption() {
        String n1 = cluster.daemon(1).gossipNetworks().getFirst().getIpAddress();
        assertThatThrownBy(() -> cluster.daemon(2).rumor("leave", "--node", n1))
                .hasMessageContaining("only programs on its host can remove members");
    }

    @Test
    void aPausedDaemonIsReportedAsMissingAndCatchesUp() {
        DaemonContainer n3 = cluster.daemon(3);
        n3.pause();
        cluster.awaitMissing(n3, cluster.daemon(1));
        cluster.awaitAcknowledged(500);
        long start = System.nanoTime();
        n3.unpause();
        awaitRecovery("one daemon was paused", start);
    }

    @Test
    void aKilledDaemonCatchesUpAfterItsRestart() {
        cluster.daemon(2).kill();
        cluster.awaitAcknowledged(500);
        long start = System.nanoTime();
        cluster.containers().start(cluster.daemon(2).container());
        awaitRecovery("a killed daemon was restarted", start);
    }

    /// Waits for the other daemons before the kill, because records that only n4 has stored are lost with its
    /// volume.
    @Test
    void aKilledDaemonThatLostItsVolumeReceivesAllRecords() {
        DaemonContainer n4 = cluster.daemon(4);
        cluster.stopClients();
        cluster.awaitCommitted("the last broadcast");
        n4.kill();
        cluster.startClients(cluster.others(n4));
        cluster.awaitAcknowledged(500);
        long start = System.nanoTime();
        n4.container().stop();
        cluster.containers().start(n4.container());
        awaitRecovery("a killed daemon was restarted without its volume", start);
        cluster.startClients(List.of(n4));
        cluster.awaitAcknowledged(20);
        awaitRecovery("its next broadcast", System.nanoTime());
    }

    @Test
    void aDaemonWithANewAddressCatchesUp() {
        DaemonContainer n5 = cluster.daemon(5);
        String network = cluster.daemon(1).gossipNetworks().getFirst().getNetworkID();
        String address = n5.addressIn(network);
        cluster.containers().partition(n5.container());
        cluster.awaitAcknowledged(500);
        // This container can take the address that is now free.
        String otherContainer = Docker.run("run", "--detach", "--network", network, RumorImage.DEBIAN, "sleep", "600");
        try {
            long start = System.nanoTime();
            cluster.containers().heal();
            assertThat(n5.addressIn(network)).isNotEqualTo(address);
            awaitRecovery("a new address", start);
        } finally {
            Docker.run("rm", "--force", "--volumes", otherContainer);
        }
    }

    @Test
    void noRecordIsLostWhenPacketsAreLost() {
        PacketFilter.require();
        cluster.daemons().forEach(each -> new PacketFilter(each).dropRandomly(0.2));
        try {
            cluster.awaitAcknowledged(1_000);
            cluster.stopClients();
            cluster.awaitEqualRecords("the last broadcast, with 20 % packet loss", cluster.daemons());
        } finally {
            cluster.daemons().forEach(each -> new PacketFilter(each).clear());
        }
        awaitRecovery("the packet loss ended", System.nanoTime());
    }

    /// The daemons receive the records over other members.
    @Test
    void recordsReachAllDaemonsDespiteBlockedConnections() {
        PacketFilter.require();
        List<PacketFilter> filters = List.of(new PacketFilter(cluster.daemon(2)), new PacketFilter(cluster.daemon(5)));
        filters.get(0).dropFrom(cluster.daemon(1));
        filters.get(1).dropFrom(cluster.daemon(4));
        try {
            cluster.awaitAcknowledged(1_000);
            cluster.stopClients();
            cluster.awaitEqualRecords("the last broadcast, with n1 to n2 and n4 to n5 blocked", cluster.daemons());
        } finally {
            filters.forEach(PacketFilter::clear);
        }
        awaitRecovery("the connections were restored", System.nanoTime());
    }

    /// While one daemon is disconnected for a minute, clients write the same keys on both sides.
    @Test
    void allDaemonsHaveEqualKeysAfterAPartition() {
        DaemonContainer n1 = cluster.daemon(1);
        DaemonContainer n5 = cluster.daemon(5);
        cluster.stopClients();
        n1.rumor("set", "--wait", "all", "--within", "1m", "shared", "before");
        Set<String> lost = new ConcurrentSkipListSet<>();
        try (KeyWatch watch = n1.client().watch("", "")) {
            Thread.ofVirtual()
                    .start(() -> watch.forEachRemaining(event -> {
                        if (event instanceof KeyEvent.Conflict(KeyValue value, KeyValue winner)) {
                            lost.add(value.key());
                        }
                    }));
            long end = System.nanoTime() + PARTITION.toNanos();
            cluster.containers().partition(n5.container());
            int writes = 0;
            for (; writes == 0 || System.nanoTime() < end; writes++) {
                n1.rumor("set", "shared", "connected " + writes);
                n5.rumor("set", "shared", "disconnected " + writes);
                n5.rumor("set", "n5/" + writes, "value");
            }
            int size = writes + 1;
            long start = System.nanoTime();
            cluster.containers().heal();
            await("equal keys").until(() -> {
                List<List<KeyValue>> maps =
                        cluster.daemons().stream().map(ContainerFailureIT::keys).toList();
                return maps.getFirst().size() == size
                        && maps.stream().distinct().count() == 1;
            });
            System.out.printf(
                    Locale.ROOT,
                    "five containers had equal keys %.2f s after one of them was connected again%n",
                    (System.nanoTime() - start) / 1e9);
            await("the conflict is reported").until(() -> lost.equals(Set.of("shared")));
        }
        awaitRecovery("one daemon was disconnected", System.nanoTime());
    }

    private static List<KeyValue> keys(DaemonContainer daemon) {
        try {
            return daemon.client().list("");
        } catch (RumorException unreachable) {
            return List.of();
        }
    }

    /// The sixth daemon is in another network. It is connected to the others only through proxies on this host.
    @Test
    void aDaemonWithHighLatencyCanJoinAndBroadcast(RumorImage image) {
        Duration delay = Duration.ofMillis(100);
        // The daemon advertises its proxy, so the proxy needs the port before the daemon starts.
        String published = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();
        try (Network remoteNetwork = Network.newNetwork()) {
            try (RumorContainer container = new RumorContainer(image.name());
                    DelayingProxy toRemote = new DelayingProxy(published, delay);
                    DelayingProxy toCluster =
                            new DelayingProxy(cluster.daemon(1).address(), delay)) {
                container
                        .withNetwork(remoteNetwork)
                        .withStartupTimeout(TestTimeout.LIMIT)
                        .withEnv("RUMOR_NAME", "far")
                        .withEnv("RUMOR_SEEDS", DaemonContainer.gateway(remoteNetwork) + ":" + toCluster.port())
                        .withEnv("RUMOR_ADVERTISE", cluster.daemon(1).gateway() + ":" + toRemote.port())
                        .setPortBindings(List.of(published + ":" + Address.DEFAULT_PORT));
                DaemonContainer remote = new DaemonContainer("far", container);
                long start = System.nanoTime();
                cluster.add(remote);
                cluster.startClients(List.of(remote));
                cluster.awaitAcknowledged(1_000);
                cluster.stopClients();
                cluster.awaitCommitted("a daemon with a latency of 100 ms joined", start);
                start = System.nanoTime();
                assertThat(cluster.broadcast(remote, "--wait", "all", "--within", "30s")
                                .getExitCode())
                        .isZero();
                System.out.printf(
                        Locale.ROOT,
                        "a daemon with a latency of 100 ms received all receipts within %.2f s%n",
                        (System.nanoTime() - start) / 1e9);
                assertThat(remote.rumor("leave")).contains("far has left");
                cluster.remove(remote);
            }
        }
        awaitRecovery("it left", System.nanoTime());
    }

    @Test
    void daemonsCanBeRestartedOneByOneUnderLoad() {
        long start = System.nanoTime();
        for (DaemonContainer each : cluster.daemons()) {
            cluster.containers().stop(each.container());
            assertThat(each.state().getExitCodeLong())
                    .as("exit code of " + each)
                    .isZero();
            cluster.containers().start(each.container());
            assertThat(each.status().connected()).isEqualTo(4);
        }
        System.out.printf(
                Locale.ROOT,
                "five containers restarted one after the other in %.2f s%n",
                (System.nanoTime() - start) / 1e9);
        awaitRecovery("the last of five restarts", System.nanoTime());
    }
}
