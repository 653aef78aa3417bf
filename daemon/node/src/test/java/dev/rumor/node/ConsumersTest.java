package dev.rumor.node;

import static dev.rumor.node.TestConsumers.MINUTE;
import static dev.rumor.node.TestConsumers.assertFails;
import static dev.rumor.node.TestConsumers.awaitKnown;
import static dev.rumor.node.TestConsumers.handle;
import static dev.rumor.node.TestConsumers.send;
import static dev.rumor.node.TestConsumers.states;
import static dev.rumor.node.TestConsumers.status;
import static dev.rumor.node.TestConsumers.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The life of a consumer on one node, for the application and for a client.
class ConsumersTest {

    private static final ConsumerOptions PURGE = ConsumerOptions.of("purge", "cache.*");

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private static RecordConsumer consume(Rumor node, ConsumerOptions options, boolean isRemote) {
        if (!isRemote) {
            return node.consume(options);
        }
        try (RumorClient client = RumorClient.connect(node.address(), MINUTE)) {
            return client.consume(options);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itContinuesAfterItsLastAcknowledgedRecord(boolean isRemote) throws IOException {
        Rumor node = nodes.startDurable("n1", directory);
        send(node, "cache.pages", "before its start");
        try (RecordConsumer purge = consume(node, PURGE, isRemote)) {
            send(node, "cache.pages", "one");
            send(node, "news", "other topic");
            send(node, "cache.images", "two");
            assertThat(handle(purge)).isEqualTo("one");
            assertThat(text(purge.next())).isEqualTo("two");
        }
        send(node, "cache.pages", "three");
        node.close();

        try (RecordConsumer purge = consume(nodes.startDurable("n1", directory), PURGE, isRemote)) {
            assertThat(List.of(handle(purge), handle(purge))).containsExactly("two", "three");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void moreRecordsThanItsWindowArriveInOrderAmongWritesOfKeys(boolean isRemote) throws IOException {
        Rumor node = nodes.start("n1");
        consume(node, PURGE, isRemote).close();
        int count = 100_000;
        for (int k = 0; k < count; k++) {
            node.broadcast("cache.pages", String.valueOf(k).getBytes(UTF_8));
            if (k % 500 == 0) {
                node.set("key", new byte[1]);
            }
        }
        await().until(() -> status(node).lag().orElseThrow() == count);

        try (RecordConsumer purge = consume(node, PURGE, isRemote)) {
            for (int k = 0; k < count; k++) {
                ReadEvent event = purge.next();
                assertThat(text(event)).isEqualTo(String.valueOf(k));
                purge.acknowledge(event);
            }
            assertThat(purge.flush()).isTrue();
            assertThat(status(node).lag()).hasValue(0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewerConnectionEndsTheOlderOneEvenIfThatHasRecordsLeft(boolean isRemote) throws IOException {
        Rumor node = nodes.start("n1");
        consume(node, PURGE, isRemote).close();
        send(node, "cache.pages", "one");
        send(node, "cache.pages", "two");
        try (RecordConsumer older = consume(node, PURGE, isRemote)) {
            ReadEvent one = older.next();
            try (RecordConsumer newer = consume(node, PURGE, isRemote)) {
                older.acknowledge(one);
                assertThat(older.flush()).isFalse();
                assertFails(older::hasNext, ErrorCode.CONDITION_FAILED, "a newer connection has taken over");
                assertThat(handle(newer)).isEqualTo("one");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovalEndsItsConnectionAndOutlastsARestart(boolean isRemote) throws IOException {
        Rumor node = nodes.startDurable("n1", directory);
        try (RecordConsumer purge = consume(node, PURGE, isRemote)) {
            assertThat(node.removeConsumer("purge", "").join()).containsExactly("n1");
            assertFails(purge::hasNext, ErrorCode.CONDITION_FAILED, "the consumer 'purge' was removed");
        }
        assertThat(node.removeConsumer("purge", "").join()).isEmpty();
        node.close();
        assertThat(nodes.startDurable("n1", directory).consumers("*").join()).isEmpty();
        assertThat(directory.resolve("n1/consumers")).isEmptyDirectory();
    }

    /// A load balancer would give a second connection to another daemon.
    @Test
    void aClientNeedsOnlyOneConnection() throws IOException {
        Rumor node = nodes.start("n1");
        try (ServerSocket balancer = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            // The first connection is that of the client itself.
            Thread.startVirtualThread(() -> IntStream.range(0, 2).forEach(_ -> forward(balancer, node)));
            try (RumorClient client =
                            RumorClient.connect(Address.parse("127.0.0.1:" + balancer.getLocalPort()), MINUTE);
                    RecordConsumer purge = client.consume(PURGE)) {
                RecordId id = send(node, "cache.pages", "one");
                handle(purge);
                assertThat(states(node, id)).containsExactly(State.HANDLED);
            }
        }
    }

    private static void forward(ServerSocket balancer, Rumor node) {
        try {
            Socket client = balancer.accept();
            Socket daemon = new Socket(node.address().host(), node.address().port());
            Thread.startVirtualThread(() -> copy(client, daemon));
            Thread.startVirtualThread(() -> copy(daemon, client));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction has ended.
        }
    }

    @Test
    void aRecordCannotBeLeftOut() throws IOException {
        Rumor node = nodes.start("n1");
        try (RecordConsumer purge = node.consume(PURGE)) {
            RecordId first = send(node, "cache.pages", "one");
            send(node, "cache.pages", "two");
            purge.next();
            ReadEvent second = purge.next();
            assertThatThrownBy(() -> purge.acknowledge(second))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("acknowledge " + first);
        }
    }

    @Test
    void itExpiresOnlyWhileItIsStopped() throws IOException {
        Rumor node = nodes.start("n1");
        Duration expiry = Duration.ofSeconds(1);
        try (RecordConsumer _ = node.consume(PURGE.expiry(expiry))) {
            node.consume(ConsumerOptions.of("stopped").expiry(expiry)).close();
            awaitKnown(node, 1);
            assertThat(status(node).name()).isEqualTo("purge");
        }
    }

    @Test
    void otherTopicsDoNotMakeEarlierRecordsHandled() throws IOException {
        Rumor node = nodes.start("n1");
        RecordId news;
        try (RecordConsumer purge = node.consume(PURGE)) {
            news = send(node, "news", "passed");
            send(node, "cache.pages", "one");
            handle(purge);
        }
        send(node, "cache.pages", "two");
        try (RecordConsumer purge = node.consume(ConsumerOptions.of("purge", "cache.*", "news"))) {
            assertThat(handle(purge)).isEqualTo("two");
            assertThat(status(node).topics()).containsExactly("cache.*", "news");
            assertThat(states(node, news)).containsExactly(State.UNKNOWN);
        }
    }

    @Test
    void aDamagedFileCausesRepeatsAndNoLoss() throws IOException {
        Rumor node = nodes.startDurable("n1", directory);
        try (RecordConsumer purge = node.consume(PURGE)) {
            send(node, "cache.pages", "one");
            handle(purge);
        }
        send(node, "cache.pages", "two");
        node.close();
        try (Stream<Path> files = Files.list(directory.resolve("n1/consumers"))) {
            Path file = files.findAny().orElseThrow();
            byte[] content = Files.readAllBytes(file);
            content[content.length / 2] ^= 1;
            Files.write(file, content);
        }

        try (RecordConsumer purge = nodes.startDurable("n1", directory).consume(PURGE)) {
            assertThat(List.of(handle(purge), handle(purge))).containsExactly("one", "two");
        }
    }

    @Test
    void aDiskThatCannotSaveDoesNotStopItButRefusesANewOne() throws IOException {
        Rumor node = nodes.startDurable("n1", directory);
        try (RecordConsumer purge = node.consume(PURGE)) {
            purge.flush();
            Files.move(directory.resolve("n1/consumers"), directory.resolve("intact"));
            Files.createFile(directory.resolve("n1/consumers"));
            RecordId id = send(node, "cache.pages", "one");
            purge.acknowledge(purge.next());

            assertThat(purge.flush()).isFalse();
            assertThat(states(node, id)).containsExactly(State.HANDLED);
            assertFails(() -> node.consume(ConsumerOptions.of("new")), ErrorCode.NOT_READY, "cannot save the consumer");
            for (int k = 0; k < 2; k++) {
                assertFails(
                        () -> node.consume(ConsumerOptions.of("purge", "cache.*", "news")),
                        ErrorCode.NOT_READY,
                        "cannot save the consumer");
            }
        }
        node.close();
        Files.delete(directory.resolve("n1/consumers"));
        Files.move(directory.resolve("intact"), directory.resolve("n1/consumers"));
        try (RecordConsumer purge = nodes.startDurable("n1", directory).consume(PURGE)) {
            assertThat(handle(purge)).isEqualTo("one");
        }
    }

    @Test
    void aClientContinuesWithoutLossWhenAnEphemeralDaemonHasForgottenIt() throws IOException {
        Rumor seed = nodes.start("seed");
        Rumor node = nodes.start("n1", seed);
        try (RecordConsumer purge = consume(node, PURGE, true)) {
            send(seed, "cache.pages", "one");
            send(seed, "cache.pages", "two");
            handle(purge);
            assertThat(text(purge.next())).isEqualTo("two");
            node.close();
            send(seed, "cache.pages", "three");
            nodes.start("n1", Map.of("seeds", TestNodes.address(seed), "listen", TestNodes.address(node)));

            assertThat(List.of(handle(purge), handle(purge))).containsExactly("two", "three");
        }
    }

    @Test
    void theNumberOfConsumersAndTheirNamesHaveLimits() throws IOException {
        Rumor node = nodes.start("n1");
        for (int k = 0; k < ConsumerOptions.MAX_PER_CLIENT; k++) {
            node.consume(ConsumerOptions.of("c" + k)).close();
        }
        assertFails(() -> node.consume(PURGE), ErrorCode.QUOTA, "has 64 consumers on this node, which is the limit");
        for (String name : List.of("", "..", "a/b", "a".repeat(65))) {
            assertThatThrownBy(() -> ConsumerOptions.of(name)).hasMessageContaining("must be 1 to 64 of");
        }
        assertThatThrownBy(() -> Outcome.reply("ä".repeat(513)))
                .hasMessage("the reply has 1026 bytes, and the limit is 1024");
        assertThat(Outcome.failed("x".repeat(999)).text()).hasSize(200);
    }

    @Test
    void handlingWritesNoRecord() throws IOException {
        Rumor node = nodes.startDurable("n1", directory);
        try (RecordConsumer purge = node.consume(PURGE)) {
            long before = node.status().records();
            send(node, "cache.pages", "one");
            handle(purge, Outcome.failed("broken"));
            node.consume(PURGE).close();
            assertThat(node.status().records()).isEqualTo(before + 1);
        }
    }

    @Test
    void anAcknowledgementOfAnEarlierConnectionIsIgnored() throws IOException {
        Rumor node = nodes.start("n1");
        try (RecordConsumer earlier = node.consume(PURGE)) {
            send(node, "cache.pages", "one");
            send(node, "cache.pages", "two");
            earlier.next();
            ReadEvent late = earlier.next();
            try (RecordConsumer purge = node.consume(PURGE)) {
                ReadEvent one = purge.next();
                purge.next();
                purge.acknowledge(late);
                purge.acknowledge(one);
                purge.flush();
                assertThat(status(node).lag()).hasValue(1);
            }
        }
    }

    @Test
    void aNodeThatLeavesForgetsItsConsumers() throws IOException {
        Rumor seed = nodes.start("seed");
        Rumor node = nodes.startDurable("n1", directory, "seeds", TestNodes.address(seed));
        node.consume(PURGE).close();
        await().until(() -> TestNodes.seesCompleteCluster(node, 2));
        try (RumorClient client = RumorClient.connect(node.address(), MINUTE)) {
            client.leave(MINUTE);
        }
        node.close();
        assertThat(directory.resolve("n1/consumers")).isEmptyDirectory();
    }

    // --- the log

    private static void rewriteKey(Rumor node, int mebibytes) {
        for (int k = 0; k < 8 * mebibytes; k++) {
            node.set("list", new byte[128 << 10]).join();
        }
    }

    private static boolean hasTrimmed(Rumor node, RecordId id) {
        try (RumorClient client = RumorClient.connect(node.address(), MINUTE);
                Stream<ReceivedRecord> records = client.read(null, 0)) {
            return records.noneMatch(each -> each.id().equals(id));
        }
    }

    @Test
    void theLogKeepsItsRecordsUpToHalfwayAndThenItGetsAGap() throws IOException {
        Rumor node = nodes.startDurable("n1", directory, "retain-bytes", "4MiB", "retain-hard", "20MiB");
        node.consume(PURGE).close();
        send(node, "cache.pages", "kept");
        rewriteKey(node, 8);
        try (RecordConsumer purge = node.consume(PURGE)) {
            assertThat(handle(purge)).isEqualTo("kept");
        }

        RecordId lost = send(node, "cache.pages", "lost");
        rewriteKey(node, 24);
        await().until(() -> hasTrimmed(node, lost));
        RecordId later = send(node, "cache.pages", "later");
        // While the log is above halfway, another trim can overtake the reader and cause a second gap.
        await().until(() -> node.status().bytes() <= 12 << 20);
        try (RecordConsumer purge = node.consume(PURGE)) {
            assertThat(List.of(handle(purge), handle(purge))).containsExactly("gap", "later");
            assertThat(states(node, later)).containsExactly(State.HANDLED);
            assertThat(status(node).lastFailure().orElseThrow().reason()).isEqualTo("records were lost in a gap");
        }
    }

    @Test
    void aStoppedConsumerWithoutWorkKeepsNothingAndGetsNoGap() throws IOException {
        Rumor node = nodes.startDurable("n1", directory, "retain-bytes", "1MiB", "retain-hard", "64MiB");
        node.consume(PURGE).close();
        RecordId other = send(node, "news", "not for it");
        rewriteKey(node, 4);

        await().until(() -> hasTrimmed(node, other));
        assertThat(status(node).needsAttention()).isFalse();
        send(node, "cache.pages", "one");
        try (RecordConsumer purge = node.consume(PURGE)) {
            assertThat(handle(purge)).isEqualTo("one");
        }
    }

    @Test
    void theLimitOfAgeAppliesToItsRecords() throws IOException {
        Rumor node = nodes.startDurable("n1", directory, "retain-for", "1s");
        node.consume(PURGE).close();
        RecordId old = send(node, "cache.pages", "old");
        await().until(() -> hasTrimmed(node, old));
        try (RecordConsumer purge = node.consume(PURGE)) {
            assertThat(handle(purge)).isEqualTo("gap");
        }
    }

    @Test
    void aPurgeAppliesToItsRecords() throws IOException {
        Rumor node = nodes.startDurable("n1", directory);
        node.consume(PURGE).close();
        RecordId earlier = send(node, "cache.pages", "earlier");
        node.set("password", new byte[] {1}).join();
        node.set("password", new byte[] {2}).join();
        node.purgeHistory("password", true).join();
        await().until(() -> hasTrimmed(node, earlier));
        try (RecordConsumer purge = node.consume(PURGE)) {
            assertThat(handle(purge)).isEqualTo("gap");
        }
    }

    @Test
    void aSlowConsumerCanAcknowledgeAllThatFollowsTheRecordsOfOthers() throws IOException {
        Rumor node = nodes.startDurable("n1", directory, "retain-bytes", "1MiB", "retain-hard", "6MiB");
        Rumor writer = nodes.start("n2", node);
        try (RecordConsumer purge = node.consume(PURGE)) {
            RecordId other = send(writer, "news", "not for it");
            await().until(() -> !hasTrimmed(node, other));
            RecordId second = send(writer, "news", "not for it");
            // The consumer does not read, so only the count of its backlog passes these records.
            await().until(() -> {
                rewriteKey(writer, 1);
                return hasTrimmed(node, second);
            });
            RecordId last = send(writer, "cache.pages", "last");

            await().until(() -> handle(purge).equals("last"));
            assertThat(states(node, last)).containsExactly(State.HANDLED);
        }
    }
}
