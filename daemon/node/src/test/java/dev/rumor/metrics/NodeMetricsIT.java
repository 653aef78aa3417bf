package dev.rumor.metrics;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.keys.replica.OwnedEntries;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestJob;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.state.entry.Lifetime;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the metrics of an embedded node in the registry of an application.
class NodeMetricsIT {

    /// Far more than all other messages of a test.
    private static final int RECORD_BYTES = 1_000_000;

    private static final Duration BRIEFLY = Duration.ofMillis(50);

    private final TestNodes nodes = new TestNodes();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final NodeMetrics metrics = new NodeMetrics();

    @AfterEach
    void closeNodes() {
        nodes.close();
    }

    @Test
    void allMetersHaveValuesAfterTheStart(@TempDir Path directory) throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of("ephemeral", "false", "data-dir", directory.toString()), metrics);
        nodes.start("n2", node);
        node.broadcast("news", new byte[1_000]).join();
        await().untilAsserted(() -> {
            assertThat(gauge("rumor.records")).isEqualTo(1);
            assertThat(gauge("rumor.members", "state", "active")).isEqualTo(2);
            assertThat(gauge("rumor.links", "state", "connected")).isEqualTo(1);
            assertThat(gauge("rumor.queue", "queue", "log")).isGreaterThan(1_000);
            assertThat(gauge("rumor.queue", "queue", "peers")).isEqualTo(1);
            assertThat(gauge("rumor.disk")).isGreaterThan(1_000);
            assertThat(gauge("rumor.node.info", "node", "n1")).isEqualTo(1);
            assertThat(counter("rumor.records.broadcast")).isEqualTo(1);
        });
        List<Meter.Id> unknown = registry.getMeters().stream()
                .filter(meter -> meter.measure().iterator().hasNext()
                        && Double.isNaN(meter.measure().iterator().next().getValue()))
                .map(Meter::getId)
                .toList();
        assertThat(unknown).isEmpty();
    }

    @Test
    void theKeysAreShownWithTheirLimits() throws IOException {
        metrics.bindTo(registry);
        Rumor node =
                nodes.start("n1", Map.of("max-keys", "10", "max-keys-bytes", "4MiB", "key-capacity", "2MiB"), metrics);
        node.set("k", new byte[1_000]).join();
        await().until(() -> gauge("rumor.keys") == 1);
        assertThat(gauge("rumor.keys.limit")).isEqualTo(10);
        assertThat(gauge("rumor.keys.size")).isEqualTo(1_401);
        assertThat(gauge("rumor.keys.size.limit")).isEqualTo(4 << 20);
        assertThat(gauge("rumor.keys.memory")).isEqualTo(1_141);
        assertThat(gauge("rumor.keys.memory.limit")).isEqualTo(2 << 20);
        assertThat(gauge("rumor.keys.too.small")).isZero();
    }

    @Test
    void broadcastsAndWritesOfKeysAreCountedSeparately() throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of(), metrics);
        node.broadcast("news", new byte[1]).join();
        node.set("a", new byte[1]).join();
        node.set("b", new byte[1]).join();
        node.delete("a").join();
        // A check is an internal record, and counts as neither.
        node.addCheck(CheckDefinition.ttl(Duration.ofMinutes(1)).withId("job")).join();
        await().until(() -> counter("rumor.records.broadcast") >= 5);
        await().until(() -> gauge("rumor.records") >= 5);
        assertThat(counter("rumor.broadcasts")).isEqualTo(1);
        assertThat(counter("rumor.key.writes")).isEqualTo(3);
        assertThat(gauge("rumor.keys")).as("the key b and the check").isEqualTo(2);
    }

    @Test
    void onlyPresentMembersWithHttpForOtherHostsAreScrapable(@TempDir Path directory) throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of(), metrics);
        AssembledNode.of(nodes.start("n2", node).ready().join()).setDetail(Details.HTTP, "127.0.0.1:7500");
        AssembledNode.of(nodes.start("n3", node).ready().join()).setDetail(Details.HTTP, "[::1]:7500");
        // An ephemeral node would leave the cluster when it is closed.
        Rumor durable = nodes.start(
                "n4", Map.of("seeds", TestNodes.address(node), "ephemeral", "false", "data-dir", directory.toString()));
        AssembledNode.of(durable.ready().join()).setDetail(Details.HTTP, "0.0.0.0:7500");
        await().until(() -> AssembledNode.of(node).tcp().state().join().status().members().stream()
                        .filter(each -> each.member().details().has(Details.HTTP))
                        .count()
                == 3);
        await().until(() -> gauge("rumor.members.scrapable") == 1);
        durable.close();
        await().until(() -> gauge("rumor.links", "state", "absent") == 1);
        assertThat(gauge("rumor.members.scrapable")).isZero();
        await().untilAsserted(
                        () -> assertThat(registry.find("rumor.member.absent").gauges())
                                .extracting(each -> each.getId().getTag("member") + "=" + each.value())
                                .containsExactlyInAnyOrder("n1=0.0", "n4=1.0"));
    }

    @Test
    void waitsForMembersCountIfTheyAreNotReached(@TempDir Path directory) throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of(), metrics);
        Rumor durable = nodes.start(
                "n2", Map.of("seeds", TestNodes.address(node), "ephemeral", "false", "data-dir", directory.toString()));
        await().until(() -> TestNodes.seesCompleteCluster(node, 2));
        node.broadcast("", new byte[1], Wait.all(TestTimeout.LIMIT)).join();
        durable.close();
        OwnedEntries entries = AssembledNode.of(node).api().keys().owned();
        entries.write("n1", Map.of("test", Optional.of(new byte[1])), false, Lifetime.WHILE_UP, Wait.all(BRIEFLY))
                .join();
        assertThat(failedWaits()).as("the node's own wait does not count").containsExactly(0, 0, 0);

        node.broadcast("", new byte[1], Wait.all(BRIEFLY)).join();
        node.write(List.of(KeyChange.set("k", new byte[1])), Wait.majority(BRIEFLY))
                .join();
        try (RumorClient client = TestJob.connect(node)) {
            client.broadcast("", new byte[1], Wait.members(2, BRIEFLY));
        }
        assertThat(failedWaits()).containsExactly(3, 0, 0);
    }

    @Test
    void waitsForConsumersCountIfTheRecordIsNotHandled() throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of(), metrics);
        try (RecordConsumer purge = node.consume(ConsumerOptions.of("purge", "cache"));
                RumorClient client = TestJob.connect(node)) {
            RecordId id = node.broadcast("cache", new byte[1]).join();
            assertThat(client.handling(id).isHandled()).isFalse();
            assertThat(failedWaits()).as("a question is no wait").containsExactly(0, 0, 0);
            client.awaitHandling(id, BRIEFLY);
            node.broadcastHandled("unread", new byte[1], BRIEFLY).join();
            purge.acknowledge(purge.next(), Outcome.HANDLED);
            purge.flush();
            assertThat(client.awaitHandling(id, TestTimeout.LIMIT).isHandled()).isTrue();
        }
        assertThat(failedWaits()).containsExactly(0, 2, 0);
    }

    @Test
    void waitsForJobsCountIfTheChangeIsNotApplied() throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of(), metrics);
        try (TestJob job = new TestJob(node, "nginx", "web/");
                RumorClient client = TestJob.connect(node)) {
            job.succeed();
            RecordId good = TestJob.set(node, "web/a", "good");
            assertThat(node.awaitHandling(good, TestTimeout.LIMIT).join().isHandled())
                    .isTrue();
            job.hang();
            RecordId late = TestJob.set(node, "web/a", "late");
            client.awaitJobs(List.of("web/a"), BRIEFLY);
            node.awaitHandling(late, BRIEFLY).join();
        }
        assertThat(failedWaits()).containsExactly(0, 0, 2);
    }

    private List<Integer> failedWaits() {
        return Stream.of("members", "consumers", "jobs")
                .map(kind -> (int) counter("rumor.waits.failed", "kind", kind))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"zone=a, zone=b, 1", "zone=a, canary, 1", "zone=a, zone=a, 0"})
    void recordsAreCountedIfTheyCrossZones(String ownTag, String otherTag, int crossings) throws IOException {
        exchangeRecords(ownTag, otherTag);
        // On a slow machine, a node can request a record that is still in transit, and then gets it twice.
        Map.of("out", 1, "in", 2)
                .forEach((direction, records) -> await().untilAsserted(() -> {
                    int transferred = (int) frameBytes(direction) / RECORD_BYTES;
                    assertThat(transferred).isGreaterThanOrEqualTo(records);
                    assertThat((int) counter("rumor.cross.zone", "direction", direction) / RECORD_BYTES)
                            .isEqualTo(crossings * transferred);
                }));
    }

    private double frameBytes(String direction) {
        return registry.get("rumor.frame").tag("direction", direction).functionCounters().stream()
                .mapToDouble(FunctionCounter::count)
                .sum();
    }

    @Test
    void noBytesCrossZonesInAClusterWithoutZones() throws IOException {
        exchangeRecords("canary", "canary");
        assertThat(counter("rumor.cross.zone", "direction", "out")).isZero();
        assertThat(counter("rumor.cross.zone", "direction", "in")).isZero();
    }

    /// The measured node sends one record, and receives two.
    private void exchangeRecords(String ownTag, String otherTag) throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of("tag", ownTag), metrics);
        Rumor other = nodes.start("n2", Map.of("tag", otherTag, "seeds", TestNodes.address(node)));
        await().until(() -> TestNodes.seesCompleteCluster(node, 2) && TestNodes.seesCompleteCluster(other, 2));
        await().until(() -> zonesAt(node).equals(List.of(zoneOf(ownTag), zoneOf(otherTag))));
        for (Rumor origin : List.of(node, other, other)) {
            Wait all = Wait.all(Duration.ofMinutes(1));
            assertThat(origin.broadcast("", new byte[RECORD_BYTES], all).join().reached())
                    .isTrue();
        }
    }

    private static String zoneOf(String tag) {
        return tag.startsWith("zone=") ? tag.substring("zone=".length()) : "";
    }

    private static List<String> zonesAt(Rumor node) {
        return AssembledNode.of(node).tcp().state().join().status().members().stream()
                .map(Status.MemberStatus::member)
                .sorted(Comparator.comparing(Member::name))
                .map(Member::zone)
                .toList();
    }

    @Test
    void refusedConnectionsAreCounted() throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of(), metrics);
        try (Socket socket = new Socket(node.address().host(), node.address().port())) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
            await().until(() -> counter("rumor.drops", "reason", "unexpected_http") == 1);
        }
    }

    @Test
    void aRegistryCanBeBoundLaterAndRemainsOpenWhenTheNodeEnds() throws IOException {
        Rumor node = nodes.start("n1", Map.of(), metrics);
        node.broadcast("", new byte[1]).join();
        metrics.bindTo(registry);
        await().until(() -> gauge("rumor.records") == 1);
        node.close();
        assertThat(registry.isClosed()).isFalse();
        assertThat(counter("rumor.records.broadcast")).isEqualTo(1);
    }

    private double gauge(String name, String... tags) {
        return registry.get(name).tags(tags).gauge().value();
    }

    private double counter(String name, String... tags) {
        return registry.get(name).tags(tags).functionCounter().count();
    }
}
