package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.http.api.HttpTestClient;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.storage.log.SampleData;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Runs nodes and commands on an archive of [SampleData], and compares their output with its directory `expected`.
abstract class SampleCluster {
    static final List<String> NAMES = List.of("n1", "n2", "n3");

    @TempDir
    Path temporary;

    final HttpTestClient http = new HttpTestClient();
    final TestNodes nodes = new TestNodes(http::start);
    final Map<String, String> settings = new HashMap<>(Map.of("ephemeral", "false"));
    final List<String> credentials = new ArrayList<>();
    Path sample;

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    /// For format 4 and later.
    void startMembersAndCompare() throws IOException {
        useCredentials(sample);
        settings.putAll(Map.of("forget-after", "3650d", "retain-bytes", "256KiB", "retain-hard", "8MiB"));
        for (String name : NAMES) {
            settings.put("tag", "zone=z" + NAMES.indexOf(name));
            assertSameFields(print(start(name), "read", "--json", "--topic=kept"), expected("read.jsonl"));
        }
        assertSameKeysServicesAndRollouts();
        for (Rumor node : nodes.all()) {
            assertSameFields(print(node, "schema", "list", "--json"), expected("schemas.jsonl"));
        }
    }

    /// For the samples of release 0.7 without security, whose files in `expected` have the same names.
    void assertSameData(Rumor node) throws IOException {
        assertSameFields(print(node, "read", "--json", "--topic=kept"), expected("read.jsonl"));
        assertSameFields(print(node, "export"), expected("export.jsonl"));
        await().untilAsserted(
                        () -> assertSameFields(print(node, "service", "list", "--json"), expected("services.jsonl")));
        assertSameHistory(node);
    }

    Rumor restoreBackupAndCompare() throws IOException {
        String backup = sample.resolve("keys.backup").toString();
        Result restored = run(List.of("restore", backup, "--name=new", "--data-dir=" + sample.resolve("new")));
        assertThat(restored.code).as(restored.errors).isZero();

        Rumor node = start("new");

        List<JsonNode> keys = notExpired(expected("export.jsonl")).stream()
                .filter(key -> !key.has("while_up"))
                .toList();
        assertSameFields(print(node, "export"), keys);
        assertSameFields(print(node, "schema", "list", "--json"), expected("schemas.jsonl"));
        assertSameFields(print(node, "rollout", "list", "--json"), expected("rollouts.jsonl"));
        assertThat(print(node, "service", "list", "--json").getFirst().findValuesAsString("id"))
                .containsExactly("ledger");
        assertSameHistory(node);
        return node;
    }

    void assertSameKeysServicesAndRollouts() throws IOException {
        await().until(() -> nodes.all().stream()
                .allMatch(node -> TestNodes.seesCompleteCluster(node, 3)
                        && node.versions().cluster().equals("0.8")));
        for (Rumor node : nodes.all()) {
            await().untilAsserted(() -> assertSameFields(print(node, "export"), notExpired(expected("export.jsonl"))));
            await().untilAsserted(() -> assertSameFields(
                    withoutCheckOutput(print(node, "service", "list", "--json")),
                    withoutCheckOutput(expected("services.jsonl"))));
            assertSameFields(print(node, "rollout", "list", "--json"), expected("rollouts.jsonl"));
        }
        assertSameHistory(node("n1"));
    }

    void assertSameHistory(Rumor node) throws IOException {
        for (String prefix : List.of("early", "late")) {
            assertSameFields(
                    print(node, "history", "--json", "--prefix", prefix + "/"),
                    expected("history-" + prefix + ".jsonl"));
        }
    }

    private static List<JsonNode> withoutCheckOutput(List<JsonNode> lines) {
        lines.forEach(line -> line.findParents("output").forEach(check -> ((ObjectNode) check).remove("output")));
        return lines;
    }

    static List<JsonNode> notExpired(List<JsonNode> keys) {
        return keys.stream()
                .filter(key -> !key.has("expires")
                        || Instant.parse(key.get("expires").asString()).isAfter(Instant.now()))
                .toList();
    }

    /// Later releases can add fields.
    static void assertSameFields(List<JsonNode> actual, List<JsonNode> expected) {
        assertThat(actual).hasSameSizeAs(expected);
        for (int k = 0; k < expected.size(); k++) {
            removeNewFields(actual.get(k), expected.get(k));
            assertThat(actual.get(k)).isEqualTo(expected.get(k));
        }
    }

    private static void removeNewFields(JsonNode actual, JsonNode expected) {
        if (actual instanceof ObjectNode object) {
            object.retain(expected.properties().stream().map(Map.Entry::getKey).toList());
            object.properties().forEach(field -> removeNewFields(field.getValue(), expected.get(field.getKey())));
        } else if (actual.isArray()) {
            for (int k = 0; k < actual.size(); k++) {
                removeNewFields(actual.get(k), expected.path(k));
            }
        }
    }

    // --- nodes and commands

    void useCredentials(Path directory) {
        settings.put("secret-file", directory.resolve("cluster.secret").toString());
        settings.put("access-file", directory.resolve("access").toString());
        credentials.addAll(
                List.of("--token-file", directory.resolve("ops.token").toString()));
    }

    /// Starts a member, with the members that run already as its seeds.
    Rumor start(String name) throws IOException {
        SampleData.removeAddresses(sample.resolve(name));
        Map<String, String> own = new HashMap<>(settings);
        own.put("data-dir", sample.resolve(name).toString());
        if (!nodes.all().isEmpty()) {
            own.put("seeds", nodes.all().stream().map(TestNodes::address).collect(Collectors.joining(",")));
        }
        return nodes.start(name, own).ready().join();
    }

    Rumor node(String name) {
        return nodes.all().stream()
                .filter(node -> node.name().equals(name))
                .findAny()
                .orElseThrow();
    }

    record Result(int code, String output, String errors) {}

    Result run(Rumor node, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--node", TestNodes.address(node)));
        arguments.addAll(credentials);
        return run(arguments);
    }

    Result run(List<String> arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Stdio stdio = Stdio.of(new ByteArrayInputStream(new byte[0]), out, err);
        int code = RumorCommand.commandLine(stdio, Map.of("XDG_STATE_HOME", temporary.toString()))
                .execute(arguments.toArray(String[]::new));
        return new Result(code, out.toString(UTF_8), err.toString(UTF_8));
    }

    List<JsonNode> print(Rumor node, String... command) {
        Result result = run(node, command);
        assertThat(result.code).as(result.errors).isZero();
        return lines(result.output);
    }

    List<JsonNode> expected(String file) throws IOException {
        return lines(Files.readString(sample.resolve("expected").resolve(file)));
    }

    static List<JsonNode> lines(String text) {
        return text.lines().map(HttpTestClient::json).toList();
    }
}
