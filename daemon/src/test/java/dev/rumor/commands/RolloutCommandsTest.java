package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the commands against one real node.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolloutCommandsTest {

    private final TestNodes nodes = new TestNodes();
    private final ExecutorService background = Executors.newCachedThreadPool();
    private Rumor node;
    private RumorClient client;

    @TempDir
    private Path directory;

    @BeforeAll
    void start() throws IOException {
        node = nodes.start("n1").ready().join();
        client = RumorClient.connect(Address.parse(TestNodes.address(node)), TestTimeout.LIMIT);
    }

    @AfterAll
    void stop() {
        background.shutdownNow();
        background.close();
        client.close();
        nodes.close();
    }

    /// Returns standard output and standard error.
    private String run(int expectedCode, String command, String... more) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        String line = command + " --timeout 2m --node " + TestNodes.address(node);
        int code = RumorCommand.commandLine(Stdio.of(InputStream.nullInputStream(), text, text), Map.of())
                .execute(Stream.concat(Stream.of(line.split(" ")), Stream.of(more))
                        .toArray(String[]::new));
        assertThat(code).as(text.toString(UTF_8)).isEqualTo(expectedCode);
        return text.toString(UTF_8);
    }

    private String awaitStaged(String key) {
        return await().until(
                        () -> client.get(key, "", Duration.ZERO)
                                .map(value -> value.attributes().rollout())
                                .orElse(""),
                        id -> !id.isEmpty());
    }

    @Test
    void aRevertNamesTheOpenRolloutOfItsKey() throws Exception {
        run(0, "set undo/a older");
        run(0, "set undo/a good");
        Future<String> start = background.submit(() -> run(1, "rollout start undo/a bad --soak 1h"));
        String id = awaitStaged("undo/a");

        assertThat(run(6, "revert undo/a")).contains("rumor rollout abort " + id);
        assertThat(run(6, "revert --prefix undo/ --to " + Instant.now())).contains("rumor rollout abort " + id);
        run(0, "rollout abort " + id);
        start.get();
        assertThat(run(0, "get undo/a")).isEqualTo("good");
    }

    @Test
    void anAbortedRolloutNeverTouchesTheStableValue() throws Exception {
        run(0, "set a old");
        Future<String> start = background.submit(() -> run(1, "rollout start a new --soak 1h --message x\033[2J"));
        String id = awaitStaged("a");

        assertThat(run(0, "get a --json")).contains("\"new\"", "\"staged\":true", id);
        assertThat(run(0, "get a --json --stable")).contains("\"old\"").doesNotContain("staged");
        Path backup = Files.writeString(directory.resolve("backup"), run(0, "export a"));
        assertThat(backup).content().contains("\"old\"");
        assertThat(run(0, "import " + backup)).contains("1 unchanged");
        assertThat(run(0, "rollout status")).contains(id, "soaking", "x\\u001b[2J", "(unverified)");
        assertThat(run(0, "rollout list")).contains(id, "running", "x\\u001b[2J");
        assertThat(run(0, "rollout resume --tolerate 2 --json " + id)).contains("\"tolerate\":2");

        assertThat(run(0, "rollout resume " + id)).contains("pauses again", "--tolerate 2");
        run(0, "rollout abort " + id);
        assertThat(start.get()).contains("is known to have a gate", "rumor: rollout " + id + " aborted by ");
        assertThat(run(0, "get a")).isEqualTo("old");
        assertThat(run(6, "rollout promote " + id)).contains("ended");
    }

    @Test
    void aPromotedBatchBecomesStable() throws Exception {
        run(0, "set b/gone 1");
        String lines = "\uFEFF{'key':'b/new','value':'2'}\r\n# obsolete\r\n{'key':'b/gone','deleted':true}\r\n";
        Path batch = Files.writeString(directory.resolve("batch"), lines.replace('\'', '"'));
        Future<String> start = background.submit(() -> run(0, "rollout start --json --soak 1h --batch " + batch));

        run(0, "rollout promote " + awaitStaged("b/new"));

        assertThat(start.get().lines()).last().asString().contains("\"completed\"", "b/gone");
        assertThat(run(0, "export b/")).contains("b/new").doesNotContain("b/gone");
    }

    @Test
    void theOutputNamesWhatARolloutHasNotTested() {
        assertThat(run(0, "rollout start untested --stages 1 --soak 1ms", ""))
                .contains("all other hosts get the values", "n1 healthy: no gate has tested the values");
        assertThat(run(0, "rollout status")).contains("healthy without a gate");
    }

    @Test
    void aPlainWriteFailsTheCommand() throws Exception {
        Path file = Files.writeString(directory.resolve("value"), "line\n");
        Future<String> start = background.submit(() -> run(1, "rollout start c --soak 1h --file " + file));
        awaitStaged("c");
        assertThat(run(0, "get c")).isEqualTo("line\n");

        run(0, "set c fix");

        assertThat(start.get()).contains("superseded");
    }

    @Test
    void theCommandOfAWatcherIsAGate() throws Exception {
        Path runs = directory.resolve("runs");
        String command = "cd '" + directory + "'; cat files/k >>runs; ! grep -q X files/k";
        run(0, "set w/k 1");
        Future<String> watch = background.submit(() -> run(
                1, "watch w/ --retry --halt-on-failure 1 --write " + directory.resolve("files"), "--exec", command));
        String first = await().until(this::result, text -> text.endsWith(" ok"));
        // A failure of the stable value on another host must not prevent its return.
        client.set("rumor-watch/w/n2", first.replace("ok", "failed: x").getBytes(UTF_8));

        assertThat(run(1, "rollout start w/k X --soak 1h --show-values"))
                .contains("n1 failed", "exit code 1")
                .doesNotContain("warning", "grep");
        await().until(() -> Files.readString(runs).matches("1X+1") && result().equals(first));

        Future<String> aborted = background.submit(() -> run(1, "rollout start w/k 2 --soak 1h"));
        await().until(() -> Files.readString(runs).endsWith("12"));
        client.abortRollout(awaitStaged("w/k"));
        await().until(() -> Files.readString(runs).endsWith("121"));
        assertThat(aborted.get()).contains("aborted");

        run(0, "rollout start w/k 3 --soak 1ms");
        assertThat(runs).content().endsWith("1213");

        // The repeated failures of a stable value must not fail the rollout that replaces it.
        run(0, "set w/k X");
        await().until(() -> result().contains("failed"));
        run(0, "rollout start w/k 4 --soak 1ms");

        Future<String> deserted = background.submit(() -> run(1, "rollout start w/k 5 --soak 1h"));
        await().until(() -> Files.readString(runs).endsWith("5"));
        watch.cancel(true);
        assertThat(deserted.get()).contains("n1 failed");
    }

    /// The rollout deletes the only stable key, and its new key crashes the program.
    @Test
    void theStableFilesStayIfAStagedValueHasCrashedTheProgram(@TempDir Path home) throws Exception {
        String command = "cd '" + home + "'; [ -e down ] && { echo $(ls files) >>failures; exit 1; };"
                + " [ ! -e files/new ] || : >down; : >started";
        run(0, "set crash/old 1");
        CountDownLatch ended = new CountDownLatch(1);
        Future<String> watch = background.submit(() -> {
            try {
                return run(1, "watch crash/ --retry --write " + home.resolve("files"), "--exec", command);
            } finally {
                ended.countDown();
            }
        });
        await().until(() -> Files.exists(home.resolve("started")));
        Path batch = Files.writeString(home.resolve("batch"), """
                {"key":"crash/old","deleted":true}
                {"key":"crash/new","value":"2"}
                """);
        Future<String> start = background.submit(() -> run(1, "rollout start --soak 1h --batch " + batch));
        await().until(() -> Files.exists(home.resolve("down")));

        client.abortRollout(awaitStaged("crash/new"));

        assertThat(start.get()).contains("aborted");
        Path failures = home.resolve("failures");
        await("a retry")
                .until(() ->
                        Files.exists(failures) && Files.readAllLines(failures).size() > 1);
        assertThat(home.resolve("files/old")).hasContent("1");
        assertThat(home.resolve("files/new")).doesNotExist();
        Files.delete(home.resolve("started"));
        Files.delete(home.resolve("down"));
        await("a successful retry").until(() -> Files.exists(home.resolve("started")));
        watch.cancel(true);
        ended.await(); // the watcher must not write while the directory is deleted
    }

    private String result() {
        return client.get("rumor-watch/w/n1").flatMap(KeyValue::text).orElse("");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | start                       | needs KEY or --batch
            2 | start k v --file f          | cannot be combined
            2 | start k --batch f           | cannot be combined
            2 | start k v --stages 1,,all   | is not a stage
            2 | start k v --soak 5          | is not a duration
            2 | start k v --tolerate many   | must be a number
            1 | start k v --stages tag:none | selects no member
            1 | abort unknown               | rumor rollout list
            2 | start k                     | standard input is empty
            1 | start k v --stages all,1    | cannot follow
            0 | start --help                | 10%
            """)
    void theCommandExplainsItsInput(int code, String arguments, String text) {
        assertThat(run(code, "rollout " + arguments)).contains(text);
    }

    @Test
    void theCommandsShowWhoHasControlledARollout() {
        String id = client.startRollout(RolloutPlan.of(List.of(KeyChange.set("audited", new byte[1])))
                        .soak(Duration.ofHours(1)))
                .id();
        assertThat(run(0, "rollout promote --json " + id)).contains("\"actions\":[{\"action\":\"promote\"");
        assertThat(run(0, "rollout list")).containsPattern(id + " +completed");
        assertThat(run(0, "rollout status --json " + id)).contains("\"undone\":false");
        run(0, "rollout undo " + id);

        assertThat(run(0, "rollout list")).containsPattern(id + " +undone");
        assertThat(run(0, "rollout status --follow " + id)).contains(id + " was undone afterwards");
        assertThat(run(0, "rollout status --json " + id)).contains("\"state\":\"completed\"", "\"undone\":true");
        assertThat(run(0, "rollout status " + id))
                .containsPattern("\nstate +completed.*, and then undone\n")
                .containsPattern("\npromoted +20.*\nundone +20");
        for (String command : List.of("list", "status " + id, "status --follow " + id)) {
            assertThat(run(0, "rollout " + command + " --json")).contains("{\"action\":\"undo\"");
        }
        assertThat(client.rollout(id).actions()).isEqualTo(node.rollout(id).actions());
    }
}
