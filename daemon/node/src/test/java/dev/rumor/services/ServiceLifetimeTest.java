package dev.rumor.services;

import static dev.rumor.client.CheckStatus.CRITICAL;
import static dev.rumor.client.CheckStatus.PASSING;
import static dev.rumor.client.CheckStatus.WARNING;
import static dev.rumor.services.ServiceClusterTest.assertFails;
import static dev.rumor.services.ServiceClusterTest.awaitStatuses;
import static dev.rumor.services.ServiceClusterTest.services;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.Catalog;
import dev.rumor.api.NodeException;
import dev.rumor.api.Services;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.ServiceLimits;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.services.registry.CheckCipher;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import dev.rumor.storage.log.SampleData;
import dev.rumor.wire.entries.RegistrationCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceLifetimeTest {

    private static final CheckDefinition TTL =
            CheckDefinition.ttl(Duration.ofHours(1)).withId("alive");
    private static final ServiceDefinition WEB = ServiceDefinition.of("web", 80).withCheck(TTL.withBody("password"));

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.close();
    }

    private Rumor startOnDisk(Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("ephemeral", "false", "data-dir", directory.toString()));
        return nodes.start("durable", all);
    }

    @Test
    void anInstanceReturnsWithARemovedMemberAndEndsWhenItLeaves() throws IOException {
        Rumor other = nodes.start("other");
        Map<String, String> seeds = Map.of("seeds", TestNodes.address(other));
        Rumor node = startOnDisk(seeds);
        await().until(() -> node.versions().cluster().equals("0.7"));
        node.register(WEB).join();
        node.updateCheck("alive", WARNING, "").join();
        awaitStatuses(other, "web", WARNING);
        StateMap map = AssembledNode.of(other).api().keys().map();
        assertThat(map.listSystem(SystemKeys.OWNED).getFirst().value())
                .asString(StandardCharsets.ISO_8859_1)
                .contains("web")
                .doesNotContain("password");

        node.close();
        AssembledNode.of(other)
                .api()
                .openEmbedded()
                .evict("durable", true, "", false)
                .join();
        await().until(() -> map.listSystem(SystemKeys.OWNED).isEmpty());
        Rumor returned = startOnDisk(seeds);
        awaitStatuses(other, "web", WARNING);
        returned.updateCheck("alive", PASSING, "").join();
        awaitStatuses(other, "web", PASSING);

        AssembledNode.of(returned)
                .api()
                .openEmbedded()
                .leave(Duration.ofMinutes(1))
                .join();
        awaitStatuses(other, "web");
    }

    @Test
    void aRestartKeepsStatesAndKnowsWhichInstancesCameFromFiles() throws IOException {
        Rumor node = startOnDisk(Map.of());
        node.register(ServiceDefinition.of("api", 1)).join();
        services(node, "admin")
                .replaceFromFiles(List.of(WEB, ServiceDefinition.of("old", 1)), List.of(TTL.withId("disk")))
                .join();
        node.updateCheck("alive", PASSING, "").join();
        node.close();

        Rumor restarted = startOnDisk(Map.of());
        services(restarted, "admin").replaceFromFiles(List.of(WEB), List.of()).join();
        awaitStatuses(restarted, "web", PASSING);
        assertThat(restarted.instances("")).map(ServiceInstance::name).containsExactly("api", "web");
        restarted.close();

        Files.writeString(directory.resolve("checks.key"), "damaged");
        assertThatThrownBy(() -> startOnDisk(Map.of())).hasMessageContaining("checks.key is damaged");
        Files.delete(directory.resolve("checks.key"));
        awaitStatuses(startOnDisk(Map.of()), "web", CRITICAL);
    }

    @Test
    void onlyAFileDefinesAScriptAndItsEntryHidesTheArguments() throws IOException {
        Rumor node = startOnDisk(Map.of("check-scripts", "true"));
        CheckDefinition script =
                CheckDefinition.script(List.of("echo", "password")).withId("c");
        ServiceDefinition web = WEB.withChecks(List.of(script));
        services(node, "admin").replaceFromFiles(List.of(web), List.of()).join();
        awaitStatuses(node, "web", PASSING);

        assertThatThrownBy(node.register(web)::join).hasMessageContaining("a request cannot register a script");
        assertThatThrownBy(node.addCheck(script.withId("d"))::join).hasMessageContaining("--check-scripts");
        assertThat(node.instances("web").toString()).doesNotContain("password");
        assertThat(AssembledNode.of(node).api().keys().map().listSystem(SystemKeys.OWNED))
                .map(entry -> new String(entry.value(), StandardCharsets.ISO_8859_1))
                .anyMatch(text -> text.contains("script"))
                .noneMatch(text -> text.contains("password"));
    }

    @Test
    void theOutputOfAScriptNeedsTheRightToRegister() throws IOException {
        Rumor node = startOnDisk(Map.of("check-scripts", "true"));
        CheckDefinition script = CheckDefinition.script(List.of("echo", "password"));
        services(node, "admin")
                .replaceFromFiles(List.of(WEB.withChecks(List.of(script))), List.of(script.withId("disk")))
                .join();
        awaitStatuses(node, "web", PASSING);

        Map.of("discover *", "", "register web", "service:web", "register *", "disk service:web")
                .forEach((rights, ids) -> assertThat(services(node, rights).local().join().checks().stream()
                                .filter(check -> check.output().contains("password"))
                                .map(CheckState::id)
                                .collect(Collectors.joining(" ")))
                        .as(rights)
                        .isEqualTo(ids));
    }

    @Test
    void theKeyOfRelease03DecryptsItsHealthCheck() throws Exception {
        Path sample = SampleData.unpack("format-3", directory);
        CheckCipher cipher = new CheckCipher(Optional.of(sample.resolve("n1")));
        // This member has a copy of the entry. Unlike n1, it does not run the check, which connects to a fixed port.
        Path copy = sample.resolve("n2");
        SampleData.removeAddresses(copy);
        Map<String, String> settings = Map.of(
                "ephemeral",
                "false",
                "data-dir",
                copy.toString(),
                "secret-file",
                sample.resolve("cluster.secret").toString(),
                "forget-after",
                "3650d");
        StateMap map = AssembledNode.of(nodes.start("n2", settings).ready().join())
                .api()
                .keys()
                .map();

        assertThat(map.listSystem(SystemKeys.OWNED))
                .filteredOn(entry -> new String(entry.value(), StandardCharsets.ISO_8859_1).contains("service:web"))
                .flatMap(entry ->
                        RegistrationCodec.decode(entry.value(), cipher::decrypt).checks())
                .singleElement()
                .satisfies(check -> assertThat(check.definition().target()).startsWith("http://"));
    }

    @Test
    void aMemberThatJoinsLaterGetsTheTagsAndFilesOfALoneNode() throws IOException {
        Rumor node = nodes.start("tagged", Map.of("tag", "zone=a"));
        Services services = services(node, "admin");
        assertThat(services.catalog().join().self().tags()).containsEntry("zone", "a");
        services.replaceFromFiles(List.of(WEB), List.of()).join();

        Rumor joined = startOnDisk(Map.of("seeds", TestNodes.address(node)));
        awaitStatuses(joined, "web", CRITICAL);
        await().until(() -> joined.catalogMembers().getLast().tags().containsKey("zone"));
    }

    @Test
    void aLoneNodeThatIsHeldBackPublishesItsFiles() throws IOException {
        Rumor node = startOnDisk(Map.of("max-cluster-version", "0.7"));

        services(node, "admin").replaceFromFiles(List.of(WEB), List.of()).join();

        awaitStatuses(node, "web", CRITICAL);
    }

    @Test
    void aFullMapRefusesNewInstancesButAcceptsStates() throws IOException {
        Rumor node = nodes.start("small", Map.of("key-capacity", "4KiB"));
        node.register(WEB).join();
        node.set("filler", new byte[3000]).join();

        assertFails(services(node, "admin").register(ServiceDefinition.of("more", 1)), ErrorCode.QUOTA, "capacity");
        node.updateCheck("alive", PASSING, "x".repeat(5000)).join();
        assertThat(node.instances("web").getFirst().checks().getFirst().output())
                .hasSize(ServiceLimits.MAX_VALUE);
    }

    @Test
    void aNodeWithoutItsClusterHasNoCatalogue() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Rumor node = nodes.start("new", Map.of("seeds", "127.0.0.1:" + silent.getLocalPort()));
            Services services = services(node, "admin");
            services.replaceFromFiles(List.of(WEB), List.of()).join();
            CompletableFuture<Catalog> catalog = services.catalog();

            assertThat(services.current()).isEmpty();
            node.close();
            assertThatThrownBy(catalog::join).hasCauseInstanceOf(NodeException.class);
        }
    }
}
