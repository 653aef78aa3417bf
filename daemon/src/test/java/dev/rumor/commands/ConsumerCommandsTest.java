package dev.rumor.commands;

import static dev.rumor.commands.RunningCommand.run;
import static dev.rumor.commands.RunningCommand.start;
import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.ClientProgram;
import dev.rumor.commands.RunningCommand.Result;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `tail`, `broadcast`, `status` and `consumers` against two real nodes. Each case has its own topics and names.
class ConsumerCommandsTest {

    private static final TestNodes NODES = new TestNodes();

    private static Rumor n1;
    private static Rumor n2;

    @TempDir
    private Path home;

    @BeforeAll
    static void startNodes() throws IOException {
        n1 = NODES.start("n1", Map.of("max-payload", "32KiB")).ready().join();
        n2 = NODES.start("n2", n1).ready().join();
        await().until(() -> NODES.all().stream().allMatch(each -> TestNodes.seesCompleteCluster(each, 2)));
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    private static String broadcast(String topic, String text) {
        return n1.broadcast(topic, text.getBytes(UTF_8)).join().toString();
    }

    /// Creates a stopped consumer of the topic with the same name, and waits until n1 knows it.
    private static void create(Rumor node, String name) {
        try (RumorClient client = RumorClient.connect(node.address(), Duration.ofMinutes(2))) {
            client.consume(ConsumerOptions.of(name, name)).close();
        }
        // The node has written the consumer before this record.
        assertThat(run(node, "broadcast --wait all --within 2m created").code()).isZero();
    }

    private static void awaitStatus(String id, String text) {
        await().untilAsserted(() -> assertThat(run(n1, "status " + id).out()).contains(text));
    }

    @Test
    void withoutSecurityAHandlerThatTrustsAKeyDoesNotStart() {
        for (String reader : List.of("tail", "tail --consumer signed")) {
            Result result = run(n1, reader + " --exec true --origin n1 --origin key:" + "A".repeat(43));
            assertThat(result.err()).contains("runs without security, so no record has a signature");
            assertThat(result.code()).isEqualTo(1);
        }
        assertThat(run(n1, "consumers").out()).doesNotContain("signed");
        assertThat(run(n1, "members n2 --json").out()).doesNotContain("key");
    }

    @Test
    void readersTakeSeveralTopicsAndPatterns() {
        Stream.of("p.a", "p.b", "q", "r", "p*b").forEach(topic -> broadcast(topic, topic));
        assertThat(run(n1, "read --topic p.*")).isEqualTo(new Result(0, "p.a\np.b\n", ""));
        assertThat(run(n1, "tail --from start --limit 3 --topic p.* --topic r"))
                .isEqualTo(new Result(0, "p.a\np.b\nr\n", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        read --topic a*b --topic c               | * is allowed only at the end
        read --topic a.*.b                       | * is allowed only at the end
        tail --topic a.*.b                       | * is allowed only at the end
        tail --consumer a --topic a*b            | * is allowed only at the end
        tail --consumer a/b                      | the name of a consumer must be
        tail --consumer a --node 127.0.0.1:1     | must name only one
        tail --consumer a --expire 1ms           | --expire: the expiry of a consumer must be 1 s
        tail --expire 1h                         | --expire needs --consumer
        tail --temporary                         | --temporary needs --consumer
        tail --consumer a --temporary --expire 1h | --expire
        tail --consumer a --temporary --stops-after-program | needs --temporary and --exec
        tail --consumer a --exec true --stops-after-program | needs --temporary and --exec
        apply jobs --stops-after-program         | --stops-after-program needs --temporary
        tail --origin n1                         | --origin needs --exec
        tail --exec true --origin a*b            | --origin: an origin is the name of a member
        tail --exec true --origin key:*          | --origin: a key has 43 characters
        tail --exec true --reply                 | --reply needs --consumer
        tail --exec true --json                  | --json cannot be combined with --exec
        tail --exec=                             | --exec: the command is empty
        schema delete a --wait handled           | --wait handled applies only to broadcasts and to changes of keys
        broadcast --whole text                   | TEXT and --whole cannot be combined
        members n1 --follow                      | NAME and --follow cannot be combined
        consumers remove                         | remove needs NAME
        consumers delete a                       | must be remove
        """)
    void invalidOptionsAreNamed(String command, String message) {
        Result result = run(n1, command);
        assertThat(result.err()).contains(message);
        assertThat(result.code()).isEqualTo(2);
    }

    @Test
    void aWholeInputIsOneRecordUpToTheLimit() {
        String[] command = "broadcast --whole --topic whole".split(" ");
        String text = "\ufeffa\r\n\nb\n";
        assertThat(new RunningCommand(n1, text.getBytes(UTF_8), command)
                        .result()
                        .out())
                .hasLineCount(1);
        Result tooLarge = new RunningCommand(n1, new byte[32_769], command).result();
        assertThat(tooLarge.err()).contains("the input has more than 32,768 bytes");
        assertThat(tooLarge.code()).isEqualTo(1);
        assertThat(run(n1, "read --json --topic whole").out().lines())
                .map(line -> json(line).get("payload").asString())
                .containsExactly(text);
    }

    @Test
    void aConsumerContinuesAfterItsLastPrintedRecord() {
        Stream.of("a", "b", "c").forEach(text -> broadcast("print", text));
        String tail = "tail --consumer print --topic print --from start --expire 1h --limit ";
        assertThat(run(n1, tail + 2)).isEqualTo(new Result(0, "a\nb\n", ""));
        assertThat(run(n2, "consumers").out())
                .containsPattern("^HOST +NAME +TOPICS +STATE +LAG +LAST FAILURE\n")
                .containsPattern("\nn1 +print +print +(stopped for .*|running) +1\n");
        assertThat(run(n1, tail + 1)).isEqualTo(new Result(0, "c\n", ""));
    }

    @Test
    void theSenderSeesTheRepliesToEachLine() {
        create(n2, "ask");
        RunningCommand tail =
                start(n2, "tail --consumer ask --topic ask --limit 2 --reply --exec", "cat; printf '\\n\\033x\\n'");
        Result result = new RunningCommand(
                        n1, "a\nb\n".getBytes(UTF_8), "broadcast --topic ask --wait handled --within 2m".split(" "))
                .result();
        String each = "ID\nhandled on 1 of 1 hosts\nreplies:\n  n2  ask  %s\n  n2  ask  \\u001bx\n";
        assertThat(result.out().replaceAll("n1~.*", "ID")).isEqualTo(each.formatted("a") + each.formatted("b"));
        assertThat(result.code()).isZero();
        assertThat(tail.result()).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void aFailedRecordIsNotHandled() {
        create(n1, "fail");
        create(n2, "fail");
        start(n1, "tail --consumer fail --topic fail --limit 1 --exec true");
        start(n2, "tail --consumer fail --topic fail --limit 1 --attempts 1 --exec false");
        Result result = run(n1, "broadcast --topic fail --wait handled --within 2m x");
        assertThat(result.out()).endsWith("\nhandled on 1 of 2 hosts\n  n2  fail  failed: exit code 1\n");
        assertThat(result.code()).isEqualTo(4);

        Result status =
                run(n1, "status --json " + result.out().lines().findFirst().orElseThrow());
        assertThat(json(status.out()).at("/handling/consumers/1/state").asString())
                .isEqualTo("failed");
        assertThat(status.code()).isZero();
        assertThat(run(n1, "consumers --host n2").out()).containsPattern("n2 +fail .*Z exit code 1\n");
    }

    @Test
    void aRecordWithoutAConsumerIsStoredButNotHandled() {
        Result result = run(n1, "broadcast --topic nobody --wait handled --json x");
        assertThat(result.err())
                .isEqualTo("rumor: stored " + json(result.out()).get("id").asString() + "\n"
                        + "rumor: not handled: no consumer reads this topic; the record is stored\n");
        assertThat(result.code()).isEqualTo(4);
        for (String id : List.of(
                json(result.out()).get("id").asString(),
                n1.set("k", new byte[0]).join().toString())) {
            Result status = run(n1, "status --json " + id);
            assertThat(status.out() + status.err()).contains("stored").doesNotContain("handl", "unknown");
        }
    }

    @Test
    void theIdComesFirstAndStatusContinuesTheWait() {
        create(n2, "later");
        String id;
        try (RunningCommand sender = start(n1, "broadcast --topic later --wait handled --within 1h x")) {
            sender.awaitOut("\n");
            id = sender.out().strip();
        }
        Result early = run(n1, "status --wait handled --within 100ms " + id);
        assertThat(early.out()).contains("handled on 0 of 1 hosts");
        assertThat(early.code()).isEqualTo(4);

        RunningCommand status = start(n1, "status --wait handled --within 2m " + id);
        assertThat(run(n2, "tail --consumer later --topic later --limit 1").out())
                .isEqualTo("x\n");
        assertThat(status.result().out()).contains("handled on 1 of 1 hosts");
        assertThat(status.result().code()).isZero();
    }

    @Test
    void aStoppedConsumerDelaysNoLineForTheOthers() {
        create(n1, "lines");
        create(n2, "lines");
        RunningCommand sender = new RunningCommand(
                n1, "a\nb\nc\n".getBytes(UTF_8), "broadcast --topic lines --wait handled --within 1h".split(" "));
        assertThat(run(n1, "tail --consumer lines --topic lines --limit 3").out())
                .isEqualTo("a\nb\nc\n");
        assertThat(sender.out()).doesNotContain("handled");

        run(n2, "tail --consumer lines --topic lines --limit 3");
        assertThat(sender.result().out().replaceAll("n1~.*", "ID"))
                .isEqualTo("ID\nhandled on 2 of 2 hosts\n".repeat(3));
    }

    @Test
    void aFailureIsAFindingUntilItIsDismissed() {
        create(n2, "flaky");
        broadcast("flaky", "bad");
        broadcast("flaky", "good");
        run(n2, "tail --consumer flaky --topic flaky --limit 2 --attempts 1 --exec", "grep -q good");
        await().untilAsserted(
                        () -> assertThat(run(n1, "doctor").out()).contains("'flaky' has failed or lost 1 record"));

        Result dismissed = run(n1, "consumers dismiss flaky --host n2");
        assertThat(dismissed.out()).contains("flaky", "n2");
        assertThat(dismissed.code()).isZero();
        await().untilAsserted(() -> assertThat(run(n1, "doctor").out()).doesNotContain("'flaky' has failed"));
    }

    @Test
    void temporaryConsumersShareAName() {
        String tail = "tail --consumer shared --temporary --topic shared --limit 1";
        List<RunningCommand> workers = List.of(start(n2, tail), start(n2, tail));
        await().untilAsserted(() -> assertThat(run(n1, "consumers").out()).contains("running (2 processes)"));
        Result result = run(n1, "broadcast --topic shared --wait handled --within 2m x");
        assertThat(result.out()).endsWith("\nhandled on 1 of 1 hosts (2 processes)\n");
        assertThat(workers).extracting(RunningCommand::result).containsOnly(new Result(0, "x\n", ""));
        await().untilAsserted(() -> assertThat(run(n1, "consumers").out()).doesNotContain("shared"));
    }

    @Test
    void aRepeatingHandlerEndsWhenItsConsumerIsRemoved() {
        create(n2, "gone");
        RunningCommand tail = start(n2, "tail --consumer gone --topic gone --exec false");
        awaitStatus(broadcast("gone", ""), "handled on 0 of 1 hosts\n  n2  gone  failing: exit code 1\n");
        assertThat(run(n1, "consumers remove gone").code()).isEqualTo(1);
        assertThat(run(n1, "consumers remove gone --host *")).isEqualTo(new Result(0, "removed gone on n2\n", ""));
        assertThat(tail.result().err()).contains("removed");
        assertThat(tail.result().code()).isEqualTo(1);
    }

    @Test
    void aRepeatingHandlerEndsWhenANewerOneTakesOver() {
        create(n1, "twice");
        RunningCommand older = start(n1, "tail --consumer twice --topic twice --exec false");
        broadcast("twice", "x");
        older.awaitErr("next attempt");
        assertThat(run(n1, "tail --consumer twice --topic twice --limit 1").out())
                .isEqualTo("x\n");
        assertThat(older.result().err()).contains("newer connection");
        assertThat(older.result().code()).isEqualTo(1);
    }

    @Test
    void aProcessThatTakesOverWaitsForTheRunningCommand() throws IOException {
        create(n1, "busy");
        String tail = "tail --consumer busy --topic busy --exec";
        String command = "cd '" + home + "'; cat >>steps; until [ -e go ]; do sleep 0.1; done; printf . >>steps";
        RunningCommand older = start(n1, tail, command);
        String first = broadcast("busy", "a");
        broadcast("busy", "b");
        await().untilAsserted(() -> assertThat(home.resolve("steps")).hasContent("a"));

        RunningCommand newer = start(n1, tail.replace("--exec", "--limit 1 --exec"), command);
        newer.awaitErr("waiting for the command of an earlier process");
        Files.createFile(home.resolve("go"));

        assertThat(older.result().err()).contains("newer connection");
        assertThat(older.result().code()).isEqualTo(1);
        assertThat(newer.result().code()).isZero();
        assertThat(home.resolve("steps")).hasContent("a.b.");
        awaitStatus(first, "handled on 1 of 1 hosts");
    }

    @Test
    void aCommandThatASecondSignalHasStoppedHasUsedItsAttempt() throws Exception {
        create(n1, "signal");
        broadcast("signal", "first");
        String second = broadcast("signal", "second");

        Result result = stopInSecondRecord("signal", "--consumer", "signal");

        assertThat(result.code()).isZero();
        awaitStatus(second, "n1  signal  failed: interrupted");
    }

    @Test
    void withoutAConsumerTheCursorFollowsTheLastHandledRecord() throws Exception {
        broadcast("cursor", "first");
        broadcast("cursor", "second");
        String cursor = stopInSecondRecord("cursor", "--from", "start")
                .err()
                .replaceFirst("(?s).*to continue from here, use --from ", "");
        assertThat(run(n1, "read --topic cursor --after " + cursor.strip()).out())
                .isEqualTo("second\n");
    }

    /// The stopped command exits with 0, which must not count as a success.
    private Result stopInSecondRecord(String topic, String... options) throws Exception {
        String command = "[ $(cat) = first ] || { trap 'exit 0' TERM; echo $RUMOR_NODE >node; sleep 600 & wait; }";
        List<String> line = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "--sun-misc-unsafe-memory-access=allow",
                "--class-path=" + System.getProperty("java.class.path"),
                ClientProgram.class.getName()));
        line.addAll(List.of("tail", "--node=" + n1.address(), "--topic", topic, "--attempts=1", "--exec", command));
        line.addAll(List.of(options));
        Process tail = new ProcessBuilder(line).directory(home.toFile()).start();
        try {
            await().untilAsserted(() ->
                    assertThat(home.resolve("node")).hasContent(n1.address().toString()));
            tail.toHandle().destroy();
            assertThat(tail.errorReader().readLine()).contains("waiting up to 45 s");
            tail.toHandle().destroy();
            return new Result(
                    tail.waitFor(),
                    new String(tail.getInputStream().readAllBytes(), UTF_8),
                    new String(tail.getErrorStream().readAllBytes(), UTF_8));
        } finally {
            tail.destroyForcibly();
        }
    }
}
