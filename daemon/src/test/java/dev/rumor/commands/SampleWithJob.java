package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.node.Rumor;
import dev.rumor.storage.log.SampleData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// The tests for each archive of format 5 or later. These archives also have grants and a job.
abstract class SampleWithJob extends SampleCluster {

    private final int format;

    SampleWithJob(int format) {
        this.format = format;
    }

    @BeforeEach
    void unpack() throws Exception {
        sample = SampleData.unpack("format-" + format, temporary);
    }

    @Test
    void theMembersHaveTheSameDataAndGrantsAndTheJobContinues() throws IOException {
        startMembersAndCompare();
        for (Rumor node : nodes.all()) {
            assertSameAccess(node);
        }
        String site = Files.readString(sample.resolve("expected/site.conf"));
        assertJobWrites(sample.resolve("web.toml"), site);
        assertJobWrites(Files.copy(sample.resolve("web.toml"), temporary.resolve("web.toml")), site);
    }

    /// The job refuses the keys of the node, so only its directory has the template and the port.
    @Test
    void theJobFollowsTheInstancesWithTheKeysInItsDirectory() throws IOException {
        Rumor node = nodes.start("n1", Map.of("tag", "zone=z0")).ready().join();
        node.set("web/port", "9090".getBytes(UTF_8)).join();
        node.register(ServiceDefinition.of("web", 8083)).join();
        await().until(() -> node.instances("web").size() == 1);

        Result refused = run(node, "apply", "--once", sample.resolve("web.toml").toString());

        assertThat(refused.code()).isOne();
        assertThat(refused.errors()).contains("web/ is not signed");
        assertThat(sample.resolve("web/site.conf")).hasContent("listen 8080;\nserver 127.0.0.1:8083;\nworkers 3;\n");
    }

    @Test
    void theBackupHasTheSameDataAndGrants() throws IOException {
        useCredentials(sample);

        assertSameAccess(restoreBackupAndCompare());
    }

    @Test
    void aNewNodeThatIsHeldAtTheLastReleaseImportsTheExportAndGrantsAccess() throws IOException {
        useCredentials(sample);
        settings.putAll(Map.of("ephemeral", "true", "max-cluster-version", "0.7"));
        Rumor node = nodes.start("held", settings).ready().join();

        print(node, "access", "grant", "new", "--allow=metrics", "--json");
        print(node, "import", "--json", sample.resolve("expected/export.jsonl").toString());

        assertThat(node.versions().cluster()).isEqualTo("0.7");
        assertThat(values(print(node, "export"))).isEqualTo(values(notExpired(expected("export.jsonl"))));
    }

    private static List<String> values(List<JsonNode> keys) {
        return keys.stream()
                .filter(key -> !key.has("while_up"))
                .map(key -> key.get("key") + " " + key.path("value") + " " + key.path("value_base64"))
                .toList();
    }

    private void assertJobWrites(Path job, String content) {
        Result applied = run(node("n1"), "apply", "--once", job.toString());
        assertThat(applied.code()).as(applied.errors()).isZero();
        assertThat(job.resolveSibling("web/site.conf")).content().isEqualTo(content);
    }

    private void assertSameAccess(Rumor node) throws IOException {
        assertSameFields(print(node, "access", "list", "--json"), expected("access.jsonl"));
        assertThat(get(node, "team", "web/port").output()).startsWith("8080");
        assertThat(get(node, "team", "early/ttl").errors()).contains("lacks the right 'get'");
        assertThat(get(node, "ci", "web/port").errors()).contains("lacks the right 'get'");
        assertThat(get(node, "former", "web/port").errors()).contains("revoked");
    }

    private Result get(Rumor node, String client, String key) {
        Path token = sample.resolve(client + ".token");
        return run(List.of("get", key, "--node=" + node.address(), "--token-file=" + token));
    }
}
