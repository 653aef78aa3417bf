package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.http.api.HttpTestClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Uses the options of release 0.1.
class Release01CommandsTest {

    private static final String SIMULATION = "simulate --nodes 8 --rate 20 --duration 3s --loss 20% --json";

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /// The command reads all sources before it checks a value, so the invalid fanout ends it without a node.
    @ParameterizedTest
    @ValueSource(strings = {"daemon", "cluster"})
    void meshIsAcceptedInEverySource(String command, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("rumor.properties"), "mesh=8\nfanout=99\n");
        Map<String, String> environment = Map.of("RUMOR_MESH", "8", "RUMOR_CONFIG", file.toString());
        assertThat(run(command + " --mesh 8 --ephemeral", environment))
                .startsWith("rumor: fanout in " + file + ": must be 1 to 64, not '99'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"daemon", "cluster", "simulate"})
    void meshIsNeitherInTheHelpNorInASuggestion(String command) {
        assertThat(run(command + " --help", Map.of())).contains("--fanout").doesNotContain("--mesh");
        assertThat(run(command + " --mehs", Map.of()))
                .contains("no option --mehs")
                .doesNotContain("--mesh");
    }

    @Test
    void aSimulationIgnoresMeshAndHasItsOldFields() {
        JsonNode result = HttpTestClient.json(run(SIMULATION + " --mesh 2", Map.of()));
        assertThat(result.at("/coverage_ms/t100/median").asDouble()).isPositive();
        assertThat(result.get("coverage_ms")).isEqualTo(result.get("time_to_reach_ms"));
        assertThat(result.get("pulls")).isNotNull().isEqualTo(result.get("requests"));
        assertThat(result.get("traffic"))
                .isEqualTo(HttpTestClient.json(run(SIMULATION, Map.of())).get("traffic"));
    }

    /// Returns the standard output and the standard error.
    private String run(String line, Map<String, String> environment) {
        output.reset();
        RumorCommand.commandLine(Stdio.of(InputStream.nullInputStream(), output, output), environment)
                .execute(line.split(" "));
        return output.toString(UTF_8);
    }
}
