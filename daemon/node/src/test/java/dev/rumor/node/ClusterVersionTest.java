package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Versions;
import dev.rumor.client.internal.ClusterResults;
import dev.rumor.host.NodeObserver;
import dev.rumor.metrics.NodeMetrics;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.state.entry.SystemKeys;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("promises")
class ClusterVersionTest {

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.close();
    }

    private Rumor startOnDisk(Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("ephemeral", "false", "data-dir", directory.toString(), "max-payload", "8MiB"));
        return nodes.start("durable", all).ready().join();
    }

    private String nodeFile() throws IOException {
        return Files.readString(directory.resolve("node"));
    }

    private static List<String> labels(SimpleMeterRegistry registry, String gauge, String label) {
        return registry.find(gauge).gauges().stream()
                .map(each -> each.getId().getTag(label))
                .toList();
    }

    @Test
    void aNodeThatHasNotHandledItsFirstEventAnswersWithItsVersions() throws IOException {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Versions> answer;
        try {
            Rumor node = nodes.start("starting", Map.of("max-cluster-version", "0.7"), new NodeObserver() {
                @Override
                public void observe(Event event, List<Effect> effects) {
                    asked.join();
                }
            });
            answer = node.host().api().openEmbedded().versions();
        } finally {
            asked.complete(null);
        }
        assertThat(answer.join()).extracting(Versions::cluster).isEqualTo("0.7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2", "0.6"})
    void aLimitBelowTheLowestVersionIsRefusedBeforeAnythingIsWritten(String limit) {
        assertThatThrownBy(() -> startOnDisk(Map.of("max-cluster-version", limit)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(
                        "max-cluster-version", "needs the cluster version 0.7 or higher, not " + limit, "remove");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aSettingHoldsTheVersionBackUntilItIsRemoved() throws IOException {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        NodeMetrics metrics = new NodeMetrics();
        metrics.bindTo(registry);
        Rumor other = nodes.start("other", Map.of("max-payload", "8MiB"), metrics);
        Rumor held = startOnDisk(Map.of("seeds", TestNodes.address(other), "max-cluster-version", "0.7"));
        await().until(() ->
                labels(registry, "rumor.cluster.version.blocker", "member").equals(List.of("durable")));
        try (RumorClient client = RumorClient.connect(other.address(), TestTimeout.LIMIT)) {
            assertThat(client.versions())
                    .returns(Version.TEXT, Versions::daemon)
                    .returns("0.7", Versions::cluster)
                    .returns(List.of("durable"), Versions::heldBackBy);
        }
        held.close();
        assertThat(nodeFile()).contains("format=7\n");

        Rumor released = startOnDisk(Map.of("seeds", TestNodes.address(other)));
        await().until(() -> released.versions().cluster().equals("0.8"));
        await().until(() -> labels(registry, "rumor.cluster.version", "version").equals(List.of("0.8")));
        await().until(() ->
                labels(registry, "rumor.cluster.version.blocker", "member").isEmpty());
        released.close();
        assertThat(nodeFile()).contains("format=8\nname=durable\n");
    }

    @Test
    void aClusterThatIsHeldKeepsItsVersionAndFormatWhenAMemberJoins() throws IOException {
        Rumor other = nodes.start("other");
        String seed = TestNodes.address(other);
        Rumor held = startOnDisk(Map.of("seeds", seed, "max-cluster-version", "0.7", "tag", "zone=a"));
        await().until(() -> other.versions().equals(ClusterResults.versions(Version.TEXT, "0.7", List.of("durable"))));
        await().until(() ->
                other.catalogMembers().stream().anyMatch(each -> each.tags().equals(Map.of("zone", "a"))));
        Rumor joined = nodes.start("joined", other);
        await().until(() -> TestNodes.seesCompleteCluster(joined, 3));
        assertThat(joined.versions().cluster()).isEqualTo("0.7");

        held.close();
        await().until(() -> other.host().tcp().state().join().status().members().stream()
                .anyMatch(each -> each.member().details().has(Details.STOPPED)));
        assertThat(nodeFile()).contains("format=7\n");

        Rumor released = startOnDisk(Map.of("seeds", seed));
        await().until(() -> Stream.of(other, joined, released)
                .allMatch(each -> each.versions().cluster().equals("0.8")));
        released.close();
        assertThat(nodeFile()).contains("format=8\n");
    }

    @Test
    void aLoneNodeJoinsAClusterThatIsHeld() throws IOException {
        Rumor lone = startOnDisk(Map.of());
        lone.set("large", new byte[8 << 20]).join();
        lone.close();
        Rumor held = nodes.start("held", Map.of("max-cluster-version", "0.7", "max-payload", "8MiB"));

        Rumor joined = startOnDisk(Map.of("seeds", TestNodes.address(held)));

        await().until(() -> held.get("large").isPresent());
        assertThat(joined.versions()).isEqualTo(ClusterResults.versions(Version.TEXT, "0.7", List.of("held")));
    }

    @Test
    void aLoneNodeKeepsTheLowestVersionWithAllFeatures() throws IOException {
        Rumor node = startOnDisk(Map.of());
        assertThat(nodeFile()).endsWith("format=7\nname=durable\ncluster-version=0.7\n");
        node.set("large", new byte[8 << 20]).join();
        node.register(ServiceDefinition.of("large", 80).withTags(List.of("t".repeat(3_000))))
                .join();
        assertThat(node.versions().cluster()).isEqualTo("0.7");
        node.close();

        assertThat(nodeFile()).endsWith("format=7\nname=durable\ncluster-version=0.7\n");
        assertThat(directory.resolve("state")).doesNotExist();
        assertThat(startOnDisk(Map.of()).get("large")).isPresent();
    }

    @Test
    void aLimitDoesNotLowerTheSavedVersion() throws IOException {
        try (Rumor node = startOnDisk(Map.of())) {
            awaitVersion("0.8", node, nodes.start("other", node));
        }

        assertThat(startOnDisk(Map.of("max-cluster-version", "0.7")).versions().cluster())
                .isEqualTo("0.8");
        assertThat(nodeFile()).endsWith("format=8\nname=durable\ncluster-version=0.8\n");
    }

    @Test
    void aNewClusterRisesWhenItsNodesHaveReachedTheirSeeds() throws IOException {
        // The first node never gets an answer from its seed, so only the second one can raise the version.
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Rumor first = nodes.start("first", Map.of("seeds", "127.0.0.1:" + silent.getLocalPort()));
            Rumor second = nodes.start("second", first);
            await().until(() -> Stream.of(first, second)
                    .allMatch(each -> each.versions().cluster().equals("0.8")));
        }
    }

    /// Accepts connections, and never answers.
    private static ServerSocket silentSeed() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static void awaitVersion(String version, Rumor... members) {
        await().until(() ->
                Stream.of(members).allMatch(each -> each.versions().cluster().equals(version)));
    }

    @Test
    void aFoundedClusterIgnoresASilentSeedWithinItsLimitAndAfterRestarts() throws IOException {
        try (ServerSocket silent = silentSeed()) {
            String dead = "127.0.0.1:" + silent.getLocalPort();
            Rumor first = startOnDisk(Map.of("seeds", dead, "first", "true", "max-cluster-version", "0.7"));
            assertThat(first.versions().cluster()).isEqualTo("0.7");
            try (Rumor second = nodes.start("second", Map.of("seeds", dead + "," + first.address()))) {
                await().until(() -> Stream.of(first, second).allMatch(each -> TestNodes.seesCompleteCluster(each, 2)));
                awaitVersion("0.7", first, second);
                assertThat(first.status().awaitedSeeds()).isEmpty();
            }
            first.close();
            // After the first restart, no saved entry shows that the cluster was held back.
            startOnDisk(Map.of("seeds", dead)).close();
            Rumor restarted = startOnDisk(Map.of("seeds", dead));
            awaitVersion("0.8", restarted, nodes.start("third", Map.of("seeds", dead + "," + restarted.address())));
        }
    }

    @Test
    void aClientCannotWriteASystemKey() throws IOException {
        Rumor node = nodes.start("n1");
        assertThatThrownBy(() -> node.set(SystemKeys.of("s"), new byte[1]).join())
                .hasMessageContaining("the key contains a control character");
    }
}
