package dev.rumor.node;

import static dev.rumor.node.TestConsumers.MINUTE;
import static dev.rumor.node.TestConsumers.assertFails;
import static dev.rumor.node.TestConsumers.awaitKnown;
import static dev.rumor.node.TestConsumers.handle;
import static dev.rumor.node.TestConsumers.send;
import static dev.rumor.node.TestConsumers.states;
import static dev.rumor.node.TestConsumers.status;
import static dev.rumor.node.TestConsumers.text;
import static dev.rumor.node.TestNodes.address;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Temporary consumers of clients. `LocalConsumerTest` has the rules that need a clock.
class TemporaryConsumersTest {

    private static final ConsumerOptions CACHE =
            ConsumerOptions.of("cache", "cache.*").temporary();

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();
    private final List<RecordConsumer> workers = new ArrayList<>();

    @AfterEach
    void closeAll() {
        workers.forEach(RecordConsumer::close);
        nodes.close();
    }

    private RecordConsumer work(Rumor node, ConsumerOptions options) {
        try (RumorClient client = RumorClient.connect(node.address(), MINUTE)) {
            workers.add(client.consume(options));
            return workers.getLast();
        }
    }

    private static CompletableFuture<Handling> broadcast(Rumor node) {
        return node.broadcastHandled("cache.pages", "/prices".getBytes(UTF_8), MINUTE);
    }

    @Test
    void eachProcessGetsTheRecordsFromItsStartOnAndTheWaitCountsAll() throws IOException {
        Rumor node = nodes.start("n1");
        RecordConsumer first = work(node, CACHE);
        send(node, "cache.pages", "before the second");
        RecordConsumer second = work(node, CACHE);
        assertThat(status(node).description()).isEqualTo("running (2 processes)");

        CompletableFuture<Handling> waiting = broadcast(node);
        assertThat(List.of(handle(first), handle(first))).containsExactly("before the second", "/prices");
        ReadEvent event = second.next();
        assertThat(text(event)).isEqualTo("/prices");
        assertThat(states(node, ((ReadEvent.Received) event).record().id())).containsExactly(State.WAITING);

        second.acknowledge(event, Outcome.failed("broken"));
        assertThat(waiting.join().consumers())
                .extracting(ConsumerResult::description)
                .containsExactly("failed: broken");
    }

    @Test
    void theEndOfAProcessFailsNoWait() throws IOException {
        Rumor sender = nodes.start("n1");
        Rumor other = nodes.start("n2", sender);
        RecordConsumer staying = work(sender, CACHE);
        List<RecordConsumer> ending = List.of(work(sender, CACHE), work(other, CACHE));
        awaitKnown(sender, 2);

        CompletableFuture<Handling> waiting = broadcast(sender);
        handle(staying);
        ending.forEach(RecordConsumer::close);

        assertThat(waiting.join().isHandled()).isTrue();
        assertThat(waiting.join().hosts()).isOne();
        awaitKnown(sender, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailureOutlastsItsProcessAndARestartButFailsNoLaterWait(boolean isRetrying) throws IOException {
        Rumor sender = nodes.start("n1");
        Rumor node = nodes.startDurable("n2", directory, "seeds", address(sender));
        RecordConsumer good = work(sender, CACHE);
        RecordConsumer bad = work(node, CACHE);
        awaitKnown(sender, 2);
        RecordId id = send(sender, "cache.pages", "/prices");
        RecordId other = send(sender, "news", "unread");
        handle(good);
        handle(bad, isRetrying ? Outcome.retrying("broken") : Outcome.failed("broken"));

        bad.close();
        awaitKnown(sender, 1);
        node.close();
        nodes.startDurable("n2", directory, "seeds", address(sender), "listen", address(node));

        await().untilAsserted(() -> assertThat(sender.handling(id).join().consumers())
                .map(each -> each.host() + " " + each.description())
                .containsExactly("n1 handled", "n2 failed: broken"));
        assertThat(states(sender, other)).isEmpty();
        CompletableFuture<Handling> waiting = broadcast(sender);
        handle(good);
        assertThat(waiting.join().isHandled()).isTrue();
    }

    @Test
    void theFailureOfAnEndedProcessReplacesTheSuccessOfTheOthers() throws IOException {
        Rumor node = nodes.start("n1");
        RecordConsumer good = work(node, CACHE);
        RecordConsumer bad = work(node, CACHE);
        RecordId id = send(node, "cache.pages", "/prices");
        handle(good);
        handle(bad, Outcome.failed("broken"));
        bad.close();

        // The wait ends only after that process has ended.
        CompletableFuture<Handling> waiting = broadcast(node);
        handle(good);
        assertThat(waiting.join().isHandled()).isTrue();
        assertThat(states(node, id)).containsExactly(State.FAILED);
        assertThat(states(node, waiting.join().id())).containsExactly(State.HANDLED);
    }

    @Test
    void theRemovalOfAConsumerDoesNotHandleItsWaitingRecords() throws IOException {
        Rumor node = nodes.start("n1");
        RecordConsumer slow = work(node, ConsumerOptions.of("slow", "cache.*"));
        RecordId id = send(node, "cache.pages", "waiting");
        slow.next();

        node.removeConsumer("slow", "").join();

        assertThat(states(node, id)).containsExactly(State.REMOVED);
        assertThat(states(node, send(node, "cache.pages", "later"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "truncated", "changed"})
    void aDamagedFileOfEndedConsumersStopsNoNodeAndIsReplaced(String damage) throws IOException {
        Rumor node = nodes.startDurable("n1", directory);
        failAndRemove(node);
        node.close();
        Path file = directory.resolve("n1/consumers/ended");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        int length = switch (damage) {
            case "empty" -> 0;
            case "truncated" -> bytes.length / 2;
            default -> bytes.length;
        };
        Files.write(file, Arrays.copyOf(bytes, length));

        node = nodes.startDurable("n1", directory);
        RecordId id = failAndRemove(node);
        node.close();

        assertThat(states(nodes.startDurable("n1", directory), id)).containsExactly(State.FAILED);
    }

    private RecordId failAndRemove(Rumor node) {
        RecordConsumer consumer = work(node, ConsumerOptions.of("index", "cache.*"));
        RecordId id = send(node, "cache.pages", "/prices");
        handle(consumer, Outcome.failed("broken"));
        consumer.close();
        node.removeConsumer("index", "").join();
        return id;
    }

    @Test
    void theRecordsOfAnExpiredConsumerStayLost() throws IOException {
        Rumor node = nodes.start("n1");
        RecordConsumer slow = work(node, ConsumerOptions.of("slow", "cache.*").expiry(Duration.ofSeconds(1)));
        RecordId handled = send(node, "cache.pages", "handled");
        handle(slow);
        RecordId id = send(node, "cache.pages", "dropped");
        slow.next();
        slow.close();
        awaitKnown(node, 0);

        await().untilAsserted(() -> assertThat(states(node, id)).containsExactly(State.LOST));
        assertThat(states(node, handled)).isEmpty();
    }

    @Test
    void replacingOneOfSeveralWorkersWritesNoRecord() throws IOException {
        Rumor node = nodes.start("n1");
        RecordConsumer first = work(node, CACHE);
        work(node, CACHE);
        long before = node.status().records();

        first.close();
        work(node, CACHE);
        CompletableFuture<Handling> waiting = broadcast(node);
        workers.subList(1, 3).forEach(TestConsumers::handle);

        // The wait ends only after the first worker has ended.
        assertThat(waiting.join().isHandled()).isTrue();
        assertThat(node.status().records()).isEqualTo(before + 1);
    }

    @Test
    void itSurvivesARestartOfItsDaemon() throws IOException {
        Rumor sender = nodes.start("n1");
        Rumor node = nodes.startDurable("n2", directory, "seeds", address(sender));
        RecordConsumer worker = work(node, CACHE);
        send(sender, "cache.pages", "unacknowledged");
        worker.next();

        node.close();
        CompletableFuture<Handling> waiting = broadcast(sender);
        nodes.startDurable("n2", directory, "seeds", address(sender), "listen", address(node));

        assertThat(List.of(handle(worker), handle(worker))).containsExactly("unacknowledged", "/prices");
        assertThat(waiting.join().isHandled()).isTrue();
    }

    @Test
    void aNameIsEitherDurableOrTemporary() throws IOException {
        Rumor node = nodes.start("n1");
        work(node, CACHE);
        work(node, ConsumerOptions.of("audit"));
        assertFails(() -> work(node, ConsumerOptions.of("cache")), ErrorCode.INVALID, "'cache' is temporary");
        assertFails(() -> work(node, ConsumerOptions.of("audit").temporary()), ErrorCode.INVALID, "'audit' is durable");
    }

    @Test
    void oneClientCanHaveAllThatADaemonHolds() throws IOException {
        Rumor node = nodes.start("n1");
        for (int k = 0; k < ConsumerOptions.MAX_TEMPORARY; k++) {
            workers.add(node.consume(
                    ConsumerOptions.of("cache-" + k % 200, "cache.*").temporary()));
        }
        assertFails(() -> node.consume(CACHE), ErrorCode.QUOTA, "has 512 temporary consumers, which is the limit");

        CompletableFuture<Handling> waiting = broadcast(node);
        workers.forEach(TestConsumers::handle);
        assertThat(waiting.join().isHandled()).isTrue();
        assertThat(Handling.handledProcesses(waiting.join().consumers())).isEqualTo(ConsumerOptions.MAX_TEMPORARY);
        assertThat(waiting.join().consumers()).hasSize(200);
        work(node, ConsumerOptions.of("durable"));
    }
}
