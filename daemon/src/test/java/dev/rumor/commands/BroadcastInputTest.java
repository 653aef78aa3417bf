package dev.rumor.commands;

import static dev.rumor.commands.RunningCommand.run;
import static dev.rumor.commands.RunningCommand.start;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.ContinuedWait;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.commands.RunningCommand.Result;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `broadcast` with each kind of wait against a real node, which restarts.
class BroadcastInputTest {

    private final TestNodes nodes = new TestNodes();
    private final String address = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();

    @TempDir
    private Path directory;

    private Rumor node;

    @BeforeEach
    void startWithAConsumer() throws IOException {
        startNode();
        try (RumorClient client = RumorClient.connect(node.address(), TestTimeout.LIMIT)) {
            client.consume(ConsumerOptions.of("c", "t")).close();
        }
    }

    private void startNode() throws IOException {
        node = nodes.startDurable("n1", directory, "listen", address);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private String handleOne() {
        return run(node, "tail --consumer c --topic t --limit 1").out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "all --within 2m", "handled --within 2m"})
    void aPipeSurvivesRestartsAndRepeatsNoLine(String wait) throws IOException {
        PipedOutputStream pipe = new PipedOutputStream();
        String[] words = ("broadcast --topic t --wait " + wait).split(" ");
        try (RunningCommand sender = new RunningCommand(node, new PipedInputStream(pipe), words)) {
            write(pipe, "one\n");
            awaitResult(sender, wait, 1);

            node.close();
            startNode();
            write(pipe, "two\n");
            awaitResult(sender, wait, 2);

            node.close();
            write(pipe, "three\n");
            sender.awaitErr("trying again for 2 min");
            startNode();
            awaitResult(sender, wait, 3);

            pipe.close();
            assertThat(sender.result().code()).isZero();
        }
        assertThat(run(node, "read").out()).isEqualTo("one\ntwo\nthree\n");
    }

    private static void write(PipedOutputStream pipe, String line) throws IOException {
        pipe.write(line.getBytes(UTF_8));
        pipe.flush();
    }

    /// A line that is handled prints its id and its result.
    private void awaitResult(RunningCommand sender, String wait, int line) {
        handleOne();
        int printed = wait.startsWith("handled") ? 2 * line : line;
        await().untilAsserted(() -> assertThat(sender.out()).hasLineCount(printed));
    }

    @Test
    void theWaitForARecordContinuesAfterARestart() throws IOException {
        try (RunningCommand sender = start(node, "broadcast --topic t --wait handled --within 5m x")) {
            sender.awaitOut("\n");
            node.close();
            sender.awaitErr("trying again");
            startNode();
            assertThat(handleOne()).isEqualTo("x\n");
            assertThat(sender.result().out()).contains("handled on 1 of 1 hosts");
            assertThat(sender.result().code()).isZero();
        }
        assertThat(run(node, "read").out()).isEqualTo("x\n");
    }

    @Test
    void aContinuedWaitDoesNotForgetAHostThatHasGone(@TempDir Path other) throws IOException {
        Rumor second = nodes.startDurable("n2", other, "seeds", address);
        try (RumorClient client = RumorClient.connect(second.address(), TestTimeout.LIMIT)) {
            client.consume(ConsumerOptions.of("c", "t")).close();
        }
        await().until(() -> run(node, "consumers").out().contains("n2"));
        second.close();

        try (var daemon =
                new ReconnectingClient(() -> RumorClient.connect(node.address(), TestTimeout.LIMIT), _ -> {})) {
            RecordId id = daemon.current().broadcast("t", new byte[1]);
            handleOne();
            AtomicBoolean isFirst = new AtomicBoolean(true);
            List<ConsumerResult> results =
                    ContinuedWait.run(daemon, TestTimeout.LIMIT, Duration.ZERO, (client, time) -> {
                        if (isFirst.getAndSet(false)) {
                            assertThat(run(node, "evict n2 --yes --force").code())
                                    .isZero();
                            node.close();
                            assertThatCode(this::startNode).doesNotThrowAnyException();
                        }
                        return client.awaitHandling(id, time).consumers();
                    });

            assertThat(results)
                    .extracting(each -> each.host() + " " + each.state())
                    .containsExactly("n1 HANDLED", "n2 UNKNOWN");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--wait all", "--wait handled", "--wait all --file /dev/null", "--whole"})
    void anEmptyInputIsNoMessage(String options) {
        Result result = run(node, "broadcast --topic t " + options);
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).startsWith("rumor: the input is empty, so nothing was broadcast");
    }
}
