package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.core.joran.spi.JoranException;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import dev.rumor.storage.log.SampleData;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataCommandTest {

    private record Result(int code, String output, String errors) {}

    @TempDir
    private Path state;

    private final TestNodes nodes = new TestNodes();
    private final Map<String, String> environment = new HashMap<>();
    private Path data;

    @BeforeEach
    void useTheDefaultDirectory() throws IOException {
        data = state.toRealPath().resolve("rumor/default/n1");
        environment.putAll(Map.of("XDG_STATE_HOME", state.toString(), "RUMOR_NAME", "n1"));
    }

    @AfterEach
    void stop() throws JoranException {
        nodes.close();
        CliTest.resetLogging();
    }

    @ParameterizedTest
    @ValueSource(strings = {"accept-loss", "take-over"})
    void needsTheDirectoryOfAStoppedNode(String command) throws IOException {
        assertFails(run(command), "does not exist");
        assertFails(run(command, "--data-dir", state.toString()), "is not a data directory");
        assertThat(state).isEmptyDirectory();

        start();
        assertFails(run(command), "is already open");

        environment.put("RUMOR_EPHEMERAL", "true");
        assertThat(run(command).code).isEqualTo(2);
    }

    @Test
    void acceptLossLeavesTheFilesOfAnEarlierReleaseToTheMigration() throws Exception {
        Path old = SampleData.unpack("format-3", state).resolve("n1");

        assertThat(run("accept-loss", "--yes", "--data-dir", old.toString()))
                .isEqualTo(new Result(0, "n1 has the files of an earlier release; nothing was changed\n", ""));
        assertThat(old.resolve("keys.db")).doesNotExist();
    }

    @Test
    void newIdentitySetsOnlyTheDataOfTheNodeAside() throws IOException {
        Rumor node = start();
        set(node, "a");
        node.consume(ConsumerOptions.of("commands")).close();
        node.close();
        Files.writeString(data.resolve("cluster.secret"), "of the user");

        assertThat(run("new-identity", "n1").errors).contains("must differ");
        assertThat(run("new-identity", "../n2").errors).contains("invalid name");
        assertThat(run("new-identity", "n2").output).startsWith("n1 is now n2");

        assertThat(data.resolve("node")).content().contains("name=n2");
        assertThat(data.toFile().list((parent, name) -> !name.startsWith("former-n1-")))
                .containsExactlyInAnyOrder("node", "lock", "cluster.secret");
        assertThat(data).isDirectoryRecursivelyContaining("glob:**/former-n1-*/log-*.seg");
    }

    @Test
    void newIdentityDeletesTheCredentialsOfTheOriginalButKeepsItsKeysReadable() throws IOException {
        String secret =
                Files.writeString(state.resolve("secret"), "s3cret-".repeat(8)).toString();
        try (Rumor node =
                nodes.start("n1", Map.of("ephemeral", "false", "data-dir", data.toString(), "secret-file", secret))) {
            node.set("a", new byte[1]).join();
        }
        assertThat(data.toFile().list()).contains("identity.key", "local.token");

        run("new-identity", "n2");

        data = data.toFile().listFiles(File::isDirectory)[0].toPath();
        assertThat(data.toFile().list()).doesNotContain("identity.key", "local.token", "https.key");
        assertThat(run("take-over", "--data-dir", data.toString()).code).isZero();
        assertThat(keys(start())).containsExactly("a");
    }

    @Test
    void anIntactStoreIsNotChanged() throws IOException {
        writeKeysAndTrimTheLog();
        byte[] store = Files.readAllBytes(data.resolve("keys.db"));

        assertThat(run("accept-loss", "--yes"))
                .isEqualTo(new Result(0, "n1 has lost no keys; nothing was changed\n", ""));

        assertThat(data.resolve("keys.db")).hasBinaryContent(store);
        assertThat(data.resolve("node")).content().contains("format=8");
        assertThat(data.resolve("state")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptLossLetsTheNodeServeItsIntactKeys(boolean hasNodeNoticed) throws IOException {
        writeKeysAndTrimTheLog();
        Path store = data.resolve("keys.db");
        Files.writeString(store, Files.readString(store, ISO_8859_1).replace("value of b", "VALUE OF B"), ISO_8859_1);
        if (hasNodeNoticed) {
            try (Rumor node = start()) {
                await().untilAsserted(() -> assertThatThrownBy(() -> keys(node))
                        .isInstanceOf(RumorException.class)
                        .hasMessageContaining("rumor data accept-loss"));
            }
        }
        byte[] damaged = Files.readAllBytes(store);
        assertThat(run("accept-loss").errors).contains("use --yes to confirm");
        assertThat(store).hasBinaryContent(damaged);

        assertThat(run("accept-loss", "--yes", "--json").output).endsWith("\"changed\":true,\"keys\":2}\n");

        assertThat(run("accept-loss", "--yes").output).contains("nothing was changed");
        try (Rumor node = start()) {
            assertThat(keys(node)).containsExactly("a", "c");
            set(node, "d");
        }
        assertThat(keys(start())).containsExactly("a", "c", "d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptLossReplacesAMissingOrUnreadableStore(boolean exists) throws IOException {
        writeKeysAndTrimTheLog();
        Files.delete(data.resolve("keys.db"));
        if (exists) {
            Files.writeString(data.resolve("keys.db"), "no database".repeat(1_000));
        }

        assertThat(run("accept-loss", "--yes").output).startsWith("0 keys remain");

        Rumor node = start();
        set(node, "d");
        assertThat(keys(node)).containsExactly("d");
    }

    /// Leaves a lone node whose store has the only copy of three keys.
    private void writeKeysAndTrimTheLog() throws IOException {
        try (Rumor node = start();
                RumorClient client = connect(node)) {
            try (Rumor other = nodes.start("n2", node)) {
                await().until(() -> node.versions().cluster().equals("0.8") && TestNodes.seesCompleteCluster(other, 2));
            }
            Stream.of("a", "b", "c", "deleted").forEach(key -> set(node, key));
            client.delete("deleted");
            await().until(() -> {
                client.broadcast("", new byte[400_000]);
                return !logContains("value of");
            });
        }
    }

    private boolean logContains(String text) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            for (Path each :
                    files.filter(file -> file.toString().endsWith(".seg")).toList()) {
                if (Files.readString(each, ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException trimmed) {
            return true;
        }
    }

    private Rumor start() throws IOException {
        return nodes.start(
                "n1",
                Map.of(
                        "ephemeral",
                        "false",
                        "data-dir",
                        data.toString(),
                        "retain-bytes",
                        "64KiB",
                        "retain-hard",
                        "64MiB"));
    }

    private static RumorClient connect(Rumor node) {
        return RumorClient.connect(node.address(), TestTimeout.LIMIT);
    }

    private static void set(Rumor node, String key) {
        try (RumorClient client = connect(node)) {
            client.set(key, ("value of " + key).getBytes(UTF_8));
        }
    }

    private static List<String> keys(Rumor node) {
        try (RumorClient client = connect(node)) {
            return client.list("").stream().map(KeyValue::key).toList();
        }
    }

    private static void assertFails(Result result, String error) {
        assertThat(result.code).isOne();
        assertThat(result.output).isEmpty();
        assertThat(result.errors).contains(error).hasLineCount(1);
    }

    private Result run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = RumorCommand.commandLine(Stdio.of(new ByteArrayInputStream(new byte[0]), out, err), environment)
                .execute(Stream.concat(Stream.of("data"), Stream.of(arguments)).toArray(String[]::new));
        return new Result(code, out.toString(UTF_8), err.toString(UTF_8));
    }
}
