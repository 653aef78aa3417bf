package dev.rumor.node;

import static dev.rumor.node.TestConsumers.MINUTE;
import static dev.rumor.node.TestConsumers.handle;
import static dev.rumor.node.TestConsumers.send;
import static dev.rumor.node.TestConsumers.states;
import static dev.rumor.node.TestNodes.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Handling;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a wait counts when the daemon of a program leaves the cluster, or when the sender is cut off.
class HandledRestartsTest {

    private static final ConsumerOptions PURGE = ConsumerOptions.of("purge", "cache.*");

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();
    private Rumor sender;
    private RecordConsumer local;

    @BeforeEach
    void startSender() throws IOException {
        sender = nodes.startDurable("n1", directory);
        local = sender.consume(PURGE);
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private Rumor start(String mode, String listen) throws IOException {
        Rumor node = mode.equals("ephemeral")
                ? nodes.start("n2", Map.of("seeds", address(sender), "listen", listen))
                        .ready()
                        .join()
                : nodes.startDurable(
                        "n2",
                        directory,
                        "seeds",
                        address(sender),
                        "listen",
                        listen,
                        "transient",
                        String.valueOf(mode.equals("transient")));
        await().until(() -> TestNodes.seesCompleteCluster(sender, 2));
        return node;
    }

    private Rumor start(String mode) throws IOException {
        return start(mode, "127.0.0.1:0");
    }

    private static RecordConsumer connect(Rumor node, ConsumerOptions options) {
        try (RumorClient client = RumorClient.connect(node.address(), MINUTE)) {
            return client.consume(options);
        }
    }

    /// Sends a record that the consumer of the sender handles.
    private RecordId purge() {
        RecordId id = send(sender, "cache.pages", "/prices");
        handle(local);
        return id;
    }

    private void stop(Rumor node) {
        node.close();
        await().until(() -> TestNodes.seesCompleteCluster(sender, 1));
    }

    @ParameterizedTest
    @CsvSource({"transient, false", "transient, true", "ephemeral, false", "ephemeral, true"})
    void aProgramCountsWhileItsDaemonRestarts(String mode, boolean isTemporary) throws IOException {
        Rumor node = start(mode);
        try (RecordConsumer program = connect(node, isTemporary ? PURGE.temporary() : PURGE)) {
            stop(node);
            RecordId id = purge();
            assertThat(sender.awaitHandling(id, Duration.ofMillis(100)).join().unhandled())
                    .extracting(ConsumerResult::host, ConsumerResult::description)
                    .containsExactly(tuple("n2", "unknown: its daemon has left, and may be restarting"));

            CompletableFuture<Handling> waiting = sender.awaitHandling(id, MINUTE);
            start(mode, address(node));
            assertThat(handle(program)).isEqualTo("/prices");
            assertThat(waiting.join().handledHosts()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @CsvSource({"transient, false", "transient, true", "ephemeral, false", "ephemeral, true"})
    void aHostWhoseProgramsHaveEndedCostsNoWait(String mode, boolean isTemporary) throws IOException {
        Rumor node = start(mode);
        connect(node, isTemporary ? PURGE.temporary() : PURGE).close();
        stop(node);
        assertOnlyTheSenderCounts();
    }

    @Test
    void aHostThatHasLeftOnRequestCostsNoWait() throws IOException {
        Rumor node = start("transient");
        try (RecordConsumer _ = connect(node, PURGE);
                RumorClient client = RumorClient.connect(node.address(), MINUTE)) {
            client.leave(MINUTE);
            stop(node);
            assertOnlyTheSenderCounts();
        }
    }

    @Test
    void anEmbeddedNodeThatClosesCostsNoWait() throws IOException {
        Rumor node = start("ephemeral");
        node.consume(PURGE);
        stop(node);
        assertOnlyTheSenderCounts();
    }

    private void assertOnlyTheSenderCounts() {
        assertThat(states(sender, purge())).containsExactly(State.HANDLED);
    }

    @Test
    void aHostThatReturnsWithItsDirectoryHasItsStoppedConsumersAndJobs() throws IOException {
        Rumor node = start("transient");
        connect(node, PURGE).close();
        try (TestJob job = new TestJob(node, "web", "web/")) {
            job.succeed();
        }
        stop(node);
        try (RumorClient client = TestJob.connect(sender)) {

            start("transient");
            await().untilAsserted(
                            () -> assertThat(states(sender, purge())).containsExactly(State.HANDLED, State.STOPPED));
            await().untilAsserted(() -> assertThat(client.jobs("n2"))
                    .extracting(JobStatus::state)
                    .containsExactly(ConsumerStatus.State.STOPPED));
        }
    }

    @Test
    void aConsumerOfAReturningHostBeginsWhenTheOthersCountIt() throws IOException {
        Rumor node = start("transient");
        connect(node, PURGE).close();
        stop(node);

        Rumor returning = nodes.start(
                "n2",
                Map.of(
                        "ephemeral",
                        "false",
                        "transient",
                        "true",
                        "data-dir",
                        directory.resolve("n2").toString(),
                        "seeds",
                        address(sender)));
        try (RecordConsumer _ = connect(returning, PURGE)) {
            assertThat(sender.awaitHandling(purge(), Duration.ofMillis(500))
                            .join()
                            .isHandled())
                    .isFalse();
        }
    }

    @Test
    void aNewProcessGetsAGapIfAnEphemeralDaemonHasForgottenItsConsumer() throws IOException {
        Rumor node = start("ephemeral");
        connect(node, PURGE).close();
        stop(node);
        purge();

        try (RecordConsumer program = connect(start("ephemeral"), PURGE)) {
            assertThat(handle(program)).isEqualTo("gap");
        }
    }

    @Test
    void aSenderWithoutHalfOfTheMembersSaysSoAndNamesNoOtherHost() throws IOException {
        Rumor second = start("durable");
        Rumor third = nodes.startDurable("n3", directory, "seeds", address(sender));
        await().until(() -> nodes.all().stream().allMatch(each -> TestNodes.seesCompleteCluster(each, 3)));
        third.close();
        assertThat(sender.awaitHandling(purge(), MINUTE).join().isHandled()).isTrue();

        second.close();
        Handling result = sender.awaitHandling(purge(), Duration.ofMillis(100)).join();
        assertThat(result.isHandled()).isFalse();
        assertThat(result.hosts()).isOne();
        assertThat(result.unhandled())
                .extracting(ConsumerResult::description)
                .containsExactly("unknown: n1 may lack consumers, because only 1 of 3 members have confirmed its list");
    }
}
