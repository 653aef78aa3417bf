package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the commands against a node whose log is smaller than their input.
class SmallLogCommandsTest {

    private final TestNodes nodes = new TestNodes();
    private Rumor node;

    @TempDir
    private Path directory;

    @BeforeEach
    void start() throws IOException {
        node = nodes.start("n1", Map.of("retain-bytes", "64KiB", "retain-hard", "128KiB"))
                .ready()
                .join();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private String run(int expectedCode, String command, String input) {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        Stdio stdio = Stdio.of(new ByteArrayInputStream(input.getBytes(UTF_8)), terminal, terminal);
        int code = RumorCommand.commandLine(stdio, Map.of("XDG_STATE_HOME", directory.toString()))
                .execute((command + " --timeout 2m --node " + node.address()).split(" "));
        assertThat(code).as(terminal.toString(UTF_8)).isEqualTo(expectedCode);
        return terminal.toString(UTF_8);
    }

    /// A file of 300 KB, whose last key has a value of this size.
    private Path keys(int lastBytes) throws IOException {
        String lines = IntStream.rangeClosed(100, 400)
                .mapToObj(
                        k -> "{\"key\":\"k" + k + "\",\"value\":\"" + "x".repeat(k < 400 ? 1_000 : lastBytes) + "\"}\n")
                .collect(Collectors.joining());
        return Files.writeString(directory.resolve("keys"), lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"import", "deploy", "set --batch"})
    void aValueThatTheLogCannotHoldIsRefusedBeforeAnyKeyIsWritten(String command) throws IOException {
        assertThat(run(1, command + " " + keys(140_000), "")).contains("--retain-hard");
        assertThat(node.list("")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy", "set --batch"})
    void anAtomicWriteIsRefusedAsAWhole(String command) throws IOException {
        assertThat(run(1, command + " " + keys(1), "")).contains("--retain-hard");
        assertThat(node.list("")).isEmpty();
        assertThat(node.rollouts()).isEmpty();
    }

    @Test
    void anImportAndLinesCanExceedTheLogInTotal() throws IOException {
        run(0, "import " + keys(120_000), "");
        assertThat(node.list("")).hasSize(301);
        run(0, "broadcast --topic " + "東".repeat(80), "x\n".repeat(2_000));
    }
}
