package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.core.joran.spi.JoranException;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.storage.log.SampleData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Opens a cluster of release 0.7 that was held at the cluster version 0.6, and has an open rollout.
class HeldClusterDataTest extends SampleCluster {

    @BeforeEach
    void unpack() throws Exception {
        sample = SampleData.unpack("held-0.7", temporary);
        settings.put("forget-after", "3650d");
    }

    @Test
    void aDaemonThatStillHasTheSettingRefusesToStartAndWritesNothing() throws IOException, JoranException {
        Path data = sample.resolve("n1");
        SampleData.removeAddresses(data);
        Map<Path, String> before = files(data);

        Result refused =
                run(List.of("daemon", "--data-dir=" + data, "--listen=127.0.0.1:0", "--max-cluster-version=0.6"));
        CliTest.resetLogging();

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.errors())
                .contains("--max-cluster-version: this release needs the cluster version 0.7 or higher, not 0.6")
                .contains("remove the setting");
        assertThat(files(data)).isEqualTo(before);
        assertThat(data.resolve("node")).content().contains("format=6\n");
    }

    private static Map<Path, String> files(Path directory) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(directory)) {
            for (Path each : all.toList()) {
                files.put(each, Files.getLastModifiedTime(each) + " " + Files.readString(each, ISO_8859_1));
            }
        }
        return files;
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void afterAFullStopTheMembersHaveTheirDataAndTheRolloutContinues(int format) throws IOException {
        String version = "0." + format;
        settings.put("max-cluster-version", version);
        for (String name : NAMES) {
            start(name);
        }
        await().until(() -> nodes.all().stream()
                .allMatch(node -> TestNodes.seesCompleteCluster(node, 3)
                        && node.versions().cluster().equals(version)));

        assertSameData(node("n1"));
        JsonNode expected = expected("rollouts.jsonl").getFirst().get(0);
        for (Rumor node : nodes.all()) {
            JsonNode rollout =
                    print(node, "rollout", "list", "--json").getFirst().get(0);
            for (String field : List.of("id", "state", "started", "keys", "stage", "services", "soak_ms")) {
                assertThat(rollout.get(field)).as(field).isEqualTo(expected.get(field));
            }
            assertThat(sample.resolve("expected/rate-" + node.name() + ".txt")).hasContent(rate(node));
        }

        print(node("n1"), "rollout", "promote", "--json", expected.get("id").asString());
        await().until(() -> nodes.all().stream().allMatch(node -> rate(node).equals("staged")));
        nodes.close();
        assertThat(NAMES)
                .allSatisfy(name ->
                        assertThat(sample.resolve(name + "/node")).content().contains("format=" + format + "\n"));
    }

    private String rate(Rumor node) {
        return run(node, "get", "web/rate").output();
    }
}
