package dev.rumor.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.Services;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Address;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.MemberFault;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.Status;
import dev.rumor.client.Wait;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.ProtocolNode;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.TestHost;
import dev.rumor.node.TestTimeout;
import dev.rumor.node.Version;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.protocol.liveness.Timing;
import dev.rumor.requests.NodeRequests;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.storage.log.Store;
import dev.rumor.storage.log.TestDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Nodes whose disk is slow, full or broken.
class DiskProblemsTest {

    private static final ServiceDefinition WEB =
            ServiceDefinition.of("web", 80).withCheck(CheckDefinition.ttl(Duration.ofDays(1)));

    private final List<TcpHost> hosts = new ArrayList<>();
    private final Map<TcpHost, NodeRequests> apis = new HashMap<>();
    private final AtomicInteger timesPaused = new AtomicInteger();
    private SlowStore store;
    private UnaryOperator<Settings> adjust = UnaryOperator.identity();

    @AfterEach
    void closeAll() {
        hosts.forEach(each -> each.close().exceptionally(stopped -> null).join());
    }

    @Test
    void aNodeStopsWhenItsStoreFailsAndRefusesUnacknowledgedBroadcasts() throws IOException {
        TcpHost host = slowHost();
        CompletableFuture<Acknowledgement> embedded = broadcast(host, 1);
        try (RumorClient client = connect(host)) {
            CompletableFuture<?> remote = client.broadcastAsync("", List.of(new byte[1]));
            await().until(() -> host.state().join().status().waiting() == 2);
            host.post(() -> store.fail("cannot write to the disk: no space"));
            assertThatThrownBy(embedded::join).hasRootCauseMessage("cannot write to the disk: no space");
            assertThatThrownBy(remote::join).hasRootCauseMessage("cannot write to the disk: no space");
        }
        assertThatThrownBy(() -> host.ended().join()).hasRootCauseMessage("cannot write to the disk: no space");
    }

    @Test
    void aNodePausesReadingWhileItsStoreIsFarBehind() throws IOException {
        // A pause ends after a part of the failure timeout, or when the disk hangs. With a smaller log, the writer
        // would spend that time waiting for the slow member.
        var largeLog = new Settings.Retention(1L << 30, 2L << 30, Duration.ZERO, Settings.WhenFull.MAJORITY);
        adjust = settings -> settings.withFailureTimeout(Timing.MAX_TIMEOUT).withRetention(largeLog);
        TcpHost slow = slowHost();
        slow.post(() -> store.keepProgressing(slow::post));
        TcpHost fast = host(
                "fast",
                List.of(new Address("127.0.0.1", slow.address().getPort())),
                (post, loop) -> new MemoryStore(post));
        for (int k = 0; k < 60; k++) {
            broadcast(fast, 1 << 20).join();
        }
        await().until(() -> timesPaused.get() == 1);
        try (RumorClient client = connect(slow)) {
            assertThat(client.status().name())
                    .as("a client that does not write")
                    .isEqualTo("slow");
            client.broadcastAsync("", List.of(new byte[1]));
            await().until(() -> slow.state().join().status().waiting() == 1);
            CompletableFuture<Status> status = CompletableFuture.supplyAsync(client::status);
            await().during(Duration.ofMillis(300))
                    .until(() -> backlogBytes(slow) < DiskMonitor.MAX_BACKLOG_BYTES + (2 << 20));
            assertThat(status).isNotDone();

            slow.post(store::stopDelaying);
            assertThat(status.join().name()).isEqualTo("slow");
        }
        await().until(() -> slow.state().join().records() == 61);
    }

    @Test
    void aNodeWithAFullDiskServesReadsAndLaterStoresTheRecordsOfItsPeers() throws IOException {
        TestDisk disk = new TestDisk("full", 1);
        TcpHost full = host("full", List.of(), disk::openStore);
        full.ready().join();
        TcpHost peer = host(
                "peer",
                List.of(new Address("127.0.0.1", full.address().getPort())),
                (post, loop) -> new MemoryStore(post));
        broadcast(full, 1).join();
        await().until(() -> peer.state().join().records() == 1);
        // Later changes of the member list would find the full disk before the broadcast does.
        await().until(() -> full.state().join().status().members().stream()
                        .filter(each -> each.member().isActive())
                        .count()
                == 2);

        disk.fill();
        assertThatThrownBy(() -> broadcast(full, 1 << 20).join())
                .rootCause()
                .hasMessageStartingWith("the disk of this node is full: free some space in ")
                .hasMessageEndingWith("; this broadcast may still be stored when there is space");
        assertThatThrownBy(() -> broadcast(full, 1).join())
                .rootCause()
                .message()
                .matches("the disk of this node is full: free some space in [^;]*");
        for (int k = 0; k < 40; k++) {
            broadcast(peer, 1 << 20).join();
        }
        await().until(() -> backlogBytes(full) > DiskMonitor.MAX_BACKLOG_BYTES - (2 << 20));
        try (RumorClient client = connect(full)) {
            assertThat(client.read("", 1)).hasSize(1);
            assertThat(client.status().connected()).isEqualTo(1);
        }
        assertThat(backlogBytes(full)).isLessThan(DiskMonitor.MAX_BACKLOG_BYTES + (2 << 20));
        assertThat(CompletableFuture.supplyAsync(peer.view()::hasPeers, peer.loop())
                        .join())
                .isTrue();

        disk.freeSpace();
        await().until(() -> canBroadcast(full));
        await().until(() -> full.state().join().records() == 43 && backlogBytes(full) == 0);
        await().until(() -> peer.state().join().records() == 43);
    }

    @Test
    void aNodeThatStartsWithAFullDiskServesReadsAndRefusesBroadcasts() throws IOException {
        TestDisk disk = new TestDisk("full", 1);
        TcpHost before = host("full", List.of(), disk::openStore);
        broadcast(before, 1).join();
        before.close().join();

        disk.fill();
        TcpHost full = host("full", List.of(), disk::openStore);
        full.ready().join();
        assertThatThrownBy(() -> broadcast(full, 1).join()).hasMessageContaining("the disk of this node is full");
        try (RumorClient client = connect(full)) {
            assertThat(client.read("", 1)).hasSize(1);
        }
        disk.freeSpace();
        await().until(() -> canBroadcast(full));
    }

    @Test
    void aNodeStartsOnAFullDiskWithoutItsReservedSpace() throws IOException {
        TestDisk disk = new TestDisk("full", 1);
        host("full", List.of(), disk::openStore).ready().join();
        hosts.getFirst().close().join();

        disk.fillWithoutReserve();
        TcpHost full = host("full", List.of(), disk::openStore);
        for (int k = 0; k < 2; k++) {
            assertThatThrownBy(() -> broadcast(full, 1).join()).hasMessageContaining("the disk of this node is full");
        }
        full.ready().join();
        disk.freeSpace();
        await().until(() -> canBroadcast(full));
    }

    @Test
    void aNodeWithAFailingDiskNamesTheCauseAndRecovers() throws IOException {
        TestDisk disk = new TestDisk("sick", 1);
        TcpHost sick = host("sick", List.of(), disk::openStore);
        broadcast(sick, 1).join();
        disk.failAllWrites();
        assertThatThrownBy(() -> broadcast(sick, 1).join())
                .hasMessageContainingAll("the disk of this node is failing", "Input/output error");
        try (RumorClient client = connect(sick)) {
            assertThat(client.read("", 1)).hasSize(1);
            assertThat(client.status().faults()).extracting(MemberFault::cause).containsExactly("disk failing");
            disk.freeSpace();
            await().until(() -> canBroadcast(sick) && client.status().faults().isEmpty());
        }
    }

    @Test
    void reportsAndMaintenanceDoNotWaitForAHangingDisk() throws IOException {
        TcpHost host = slowHost();
        host.post(store::stopDelaying);
        Services services = apis.get(host).openEmbedded().services();
        services.register(WEB).join();
        host.post(store::startDelaying);

        try (RumorClient client = connect(host)) {
            for (CheckStatus status : List.of(CheckStatus.PASSING, CheckStatus.CRITICAL, CheckStatus.PASSING)) {
                client.updateCheck("service:web", status, "");
                assertThat(client.instances("web")).map(ServiceInstance::status).containsExactly(status);
            }
            client.maintenance("web", true, "");
            assertThat(client.instances("web")).map(ServiceInstance::status).containsExactly(CheckStatus.CRITICAL);
        } finally {
            host.post(store::stopDelaying);
        }
    }

    @Test
    void aRegistrationIsNotConfirmedWhileAnEarlierRemovalCanStillDeleteIt() throws IOException {
        TcpHost host = slowHost();
        host.post(store::stopDelaying);
        Services services = apis.get(host).openEmbedded().services();
        services.register(WEB).join();
        host.post(store::startDelaying);
        assertThat(services.deregister("web").join()).isTrue();
        await().until(() -> host.state().join().status().waiting() > 0);
        host.post(() -> host.handle(new Event.DiskChanged(true, DiskFault.FAILING, "the disk fails")));

        assertThatThrownBy(services.register(WEB)::join).hasMessageContaining("the disk");
        host.post(store::stopDelaying);
    }

    @Test
    void anInstanceThatRegistersAgainOnAFailingDiskBeginsLikeANewOne() throws IOException {
        TestDisk disk = new TestDisk("sick", 1);
        TcpHost host = host("sick", List.of(), disk::openStore);
        Services services = apis.get(host).openEmbedded().services();
        services.register(WEB).join();
        services.updateCheck("service:web", CheckStatus.PASSING, "").join();
        services.maintenance("web", true, "").join();
        await().until(() -> host.state().join().records() == 3);
        disk.failAllWrites();
        await().until(() -> !canBroadcast(host));

        services.deregister("web").join();
        assertThat(services.catalog().join().instances("web")).isEmpty();
        services.register(WEB).join();

        assertThat(services.catalog().join().instances("web"))
                .flatMap(ServiceInstance::checks)
                .map(check -> check.id() + " " + check.status())
                .containsExactly("service:web CRITICAL");
    }

    private boolean canBroadcast(TcpHost host) {
        return broadcast(host, 1).handle((range, refused) -> refused == null).join();
    }

    private static long backlogBytes(TcpHost host) {
        return host.queues().join().stream()
                .filter(each -> each.name().equals("backlog"))
                .findFirst()
                .orElseThrow()
                .size();
    }

    private CompletableFuture<Acknowledgement> broadcast(TcpHost host, int bytes) {
        return apis.get(host).openEmbedded().broadcast("", new byte[bytes], Wait.local());
    }

    private static RumorClient connect(TcpHost host) throws IOException {
        return RumorClient.connect(new Address("127.0.0.1", host.address().getPort()), TestTimeout.LIMIT);
    }

    private TcpHost slowHost() throws IOException {
        TcpHost host = host("slow", List.of(), (post, loop) -> store = new SlowStore(post));
        host.ready().join();
        return host;
    }

    private TcpHost host(String name, List<Address> seeds, BiFunction<Consumer<Event>, Executor, Store> storeFactory)
            throws IOException {
        NodeObserver observer = new NodeObserver() {
            @Override
            public void observe(Event event, List<Effect> effects) {}

            @Override
            public void readingPaused() {
                timesPaused.incrementAndGet();
            }
        };
        var options = new TcpHost.Options(
                name,
                "test",
                new Address("127.0.0.1", 0),
                null,
                seeds,
                1_024,
                Optional.empty(),
                observer,
                storeFactory,
                bound -> {
                    List<String> addresses = List.of("127.0.0.1:" + bound.getPort());
                    return new ProtocolNode(
                            adjust.apply(Settings.of(name, "test", addresses, !seeds.isEmpty(), Version.TEXT)),
                            new SplittableRandom(name.hashCode()));
                });
        AssembledNode node = TestHost.start(1 << 20, options);
        TcpHost host = node.tcp();
        apis.put(host, node.api());
        hosts.add(host);
        return host;
    }
}
