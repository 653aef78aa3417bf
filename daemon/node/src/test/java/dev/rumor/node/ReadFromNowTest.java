package dev.rumor.node;

import static dev.rumor.node.TestConsumers.MINUTE;
import static dev.rumor.node.TestConsumers.assertFails;
import static dev.rumor.node.TestConsumers.handle;
import static dev.rumor.node.TestConsumers.send;
import static dev.rumor.node.TestConsumers.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Subscription;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which records are new for a reader of a node that joins.
class ReadFromNowTest {

    private static final ConsumerOptions PURGE = ConsumerOptions.of("purge", "cache.*");

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    /// Returns the address of a stopped node with old records.
    private String stoppedSeed() throws IOException {
        Rumor seed = nodes.startDurable("seed", directory);
        IntStream.range(0, 50).forEach(k -> send(seed, "cache.pages", "old"));
        seed.close();
        return TestNodes.address(seed);
    }

    @Test
    void aSubscriberAndAConsumerOfANewNodeGetNoOldRecord() throws IOException {
        Rumor seed = nodes.start("seed");
        IntStream.range(0, 2_000).forEach(k -> seed.broadcast("cache.pages", new byte[1_000]));
        send(seed, "cache.pages", "old");

        Rumor node = nodes.start("new", seed);
        Queue<ReadEvent> events = new ConcurrentLinkedQueue<>();
        node.subscribe(ReadOptions.now(), events::add);
        try (RecordConsumer purge = nodes.start("other", seed).consume(PURGE)) {
            send(seed, "cache.pages", "new");
            assertThat(handle(purge)).isEqualTo("new");
        }
        await().until(() -> !events.isEmpty());
        assertThat(events).extracting(TestConsumers::text).containsExactly("new");
    }

    @Test
    void aClientIsRefusedUntilTheNodeHasMetMoreThanNewMembers() throws IOException {
        String address = stoppedSeed();
        Rumor other = nodes.start("other", Map.of("seeds", address));
        Rumor node = nodes.start("new", Map.of("seeds", address + "," + TestNodes.address(other)));
        await().until(() -> TestNodes.seesCompleteCluster(node, 2));
        try (RumorClient client = RumorClient.connect(node.address(), MINUTE)) {
            assertFails(
                    () -> client.subscribe(ReadOptions.now()), ErrorCode.NOT_READY, "has no answer from " + address);

            Rumor seed = nodes.startDurable("seed", directory, "listen", address);
            await().until(() -> node.status().health().synchronised());
            try (Subscription reader = client.subscribe(ReadOptions.now())) {
                send(seed, "cache.pages", "new");
                assertThat(text(reader.next())).isEqualTo("new");
            }
        }
    }

    @Test
    void anApplicationCanSubscribeBeforeItsSeedRuns() throws IOException {
        String address = stoppedSeed();
        Rumor node = nodes.start("new", Map.of("seeds", address));
        Queue<String> texts = new ConcurrentLinkedQueue<>();
        node.subscribe(record -> texts.add(record.text().orElseThrow()));
        send(node, "news", "own");
        await().until(() -> texts.contains("own"));

        send(nodes.startDurable("seed", directory, "listen", address), "news", "new");

        await().until(() -> texts.contains("new"));
        assertThat(texts).containsExactly("own", "new");
    }

    @Test
    void aSynchronisedNodeServesReadersOfflineAndReportsItsContact() throws IOException {
        Rumor seed = nodes.startDurable("seed", directory);
        String address = TestNodes.address(seed);
        Rumor first = nodes.startDurable("n1", directory, "seeds", address);
        await().until(() -> first.status().health().synchronised());
        first.close();
        send(seed, "news", "missed");
        seed.close();

        Rumor node = nodes.startDurable("n1", directory, "seeds", address);
        Queue<Boolean> ofClient = new ConcurrentLinkedQueue<>();
        Queue<Boolean> ofApplication = new ConcurrentLinkedQueue<>();
        node.subscribe(_ -> {}).onContactChange(time -> ofApplication.add(time.isPresent()));
        try (RumorClient client = RumorClient.connect(node.address(), MINUTE);
                Subscription reader = client.subscribe(ReadOptions.now())) {
            reader.onContactChange(time -> ofClient.add(time.isPresent()));
            Queue<String> texts = new ConcurrentLinkedQueue<>();
            Thread.startVirtualThread(() -> reader.forEachRemaining(event -> texts.add(text(event))));
            await().until(() -> !ofClient.isEmpty() && !ofApplication.isEmpty());

            nodes.startDurable("seed", directory, "listen", address);

            await().until(() -> texts.contains("missed") && ofClient.size() == 2 && ofApplication.size() == 2);
            assertThat(List.of(List.copyOf(ofClient), List.copyOf(ofApplication)))
                    .containsOnly(List.of(true, false));
        }
    }
}
