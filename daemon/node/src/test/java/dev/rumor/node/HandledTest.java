package dev.rumor.node;

import static dev.rumor.node.TestConsumers.MINUTE;
import static dev.rumor.node.TestConsumers.assertFails;
import static dev.rumor.node.TestConsumers.awaitKnown;
import static dev.rumor.node.TestConsumers.handle;
import static dev.rumor.node.TestConsumers.send;
import static dev.rumor.node.TestConsumers.states;
import static dev.rumor.node.TestConsumers.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.client.Handling;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The states and results of consumers, as other members see them.
class HandledTest {

    private static final ConsumerOptions PURGE = ConsumerOptions.of("purge", "cache.*");

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private static CompletableFuture<Handling> broadcast(Rumor node, Duration within) {
        return node.broadcastHandled("cache.pages", "/prices".getBytes(UTF_8), within);
    }

    @Test
    void aBroadcastWaitsForEachMatchingConsumerAndReturnsTheReplies() throws IOException {
        List<Rumor> all = nodes.startThree();
        try (RecordConsumer local = all.get(0).consume(PURGE);
                RecordConsumer remote = all.get(1).consume(PURGE);
                RecordConsumer _ = all.get(2).consume(ConsumerOptions.of("other", "news"))) {
            awaitKnown(all.get(0), 3);
            CompletableFuture<Handling> waiting = broadcast(all.get(0), MINUTE);
            handle(local);
            ReadEvent event = remote.next();
            RecordId id = ((ReadEvent.Received) event).record().id();
            assertThat(states(all.get(0), id)).containsExactly(State.HANDLED, State.WAITING);
            assertThat(waiting).isNotDone();

            remote.acknowledge(event, Outcome.reply("3 pages"));

            assertThat(waiting.join().isHandled()).isTrue();
            assertThat(waiting.join().consumers())
                    .extracting(ConsumerResult::host, ConsumerResult::reply)
                    .containsExactly(tuple("n1", Optional.empty()), tuple("n2", Optional.of("3 pages")));
        }
    }

    @Test
    void withoutAConsumerTheRecordIsStoredAndNotHandled() throws IOException {
        Rumor node = nodes.start("n1");
        Handling result = broadcast(node, Duration.ofHours(1)).join();
        assertThat(result.isHandled()).isFalse();
        assertThat(result.consumers()).isEmpty();
        assertThat(node.receipts(result.id()).stored()).isEqualTo(1);
    }

    @Test
    void failedSkippedAndRemovedEndTheWaitAndAreNotHandled() throws IOException {
        List<Rumor> all = nodes.startThree();
        all.get(2).consume(PURGE).close();
        try (RecordConsumer first = all.get(0).consume(PURGE);
                RecordConsumer second = all.get(1).consume(PURGE)) {
            awaitKnown(all.get(0), 3);
            CompletableFuture<Handling> waiting = broadcast(all.get(0), Duration.ofHours(1));
            handle(first, Outcome.failed("exit code 1"));
            handle(second, Outcome.skipped("too old"));
            assertThat(all.get(1).removeConsumer("purge", "n3").join()).containsExactly("n3");

            assertThat(waiting.join().consumers())
                    .extracting(ConsumerResult::description)
                    .containsExactly("failed: exit code 1", "skipped: too old", "removed");
            assertThat(waiting.join().handledHosts()).isZero();
            assertThat(states(all.get(2), waiting.join().id()))
                    .containsExactly(State.FAILED, State.SKIPPED, State.REMOVED);
        }
    }

    @Test
    void aFailureOutlastsLaterRecordsAndARestart() throws IOException {
        Rumor node = nodes.startDurable("n1", directory);
        RecordId failed;
        try (RecordConsumer purge = node.consume(PURGE)) {
            failed = send(node, "cache.pages", "one");
            send(node, "cache.pages", "two");
            handle(purge, Outcome.failed("broken"));
            handle(purge);
        }
        node.close();
        Rumor restarted = nodes.startDurable("n1", directory);
        assertThat(states(restarted, failed)).containsExactly(State.FAILED);
        assertThat(status(restarted).lastFailure().orElseThrow().id()).isEqualTo(failed);
    }

    @Test
    void aTimeoutSaysWhyAndTheDoctorAgrees() throws IOException {
        Rumor first = nodes.start("n1");
        Rumor second = nodes.start("n2", first);
        second.consume(PURGE).close();
        try (RecordConsumer failing = first.consume(PURGE)) {
            awaitKnown(first, 2);
            send(first, "cache.pages", "earlier");
            handle(failing, Outcome.retrying("exit code 1"));

            await().untilAsserted(() -> assertThat(
                            broadcast(first, Duration.ofMillis(300)).join().consumers())
                    .extracting(ConsumerResult::description)
                    .satisfiesExactly(
                            one -> assertThat(one).isEqualTo("failing: exit code 1"),
                            other -> assertThat(other).startsWith("stopped for ")));
            await().untilAsserted(() -> assertThat(first.doctor().findings())
                    .filteredOn(each -> each.kind().equals("consumer"))
                    .extracting(Finding::remedy)
                    .containsExactlyInAnyOrder(
                            "run 'rumor consumers --host n1', and read the log of its program",
                            "start its program, or run 'rumor consumers remove purge --host n2'"));
            await().until(() -> first.host().api().consumers().counts().failing() == 1);
            await().until(() -> second.host().api().consumers().counts().stopped() == 1);
        }
    }

    @Test
    void anAbsentHostIsNamedOnlyIfItHasAConsumerOfTheTopic() throws IOException {
        Rumor first = nodes.start("n1");
        Rumor second = nodes.startDurable("n2", directory, "seeds", TestNodes.address(first));
        second.consume(PURGE).close();
        awaitKnown(first, 1);
        second.close();

        try (RecordConsumer news = first.consume(ConsumerOptions.of("news", "news"))) {
            CompletableFuture<Handling> waiting = first.broadcastHandled("news", new byte[0], MINUTE);
            handle(news);
            assertThat(waiting.join().isHandled()).isTrue();
        }
        Handling late = broadcast(first, Duration.ofMillis(1)).join();
        assertThat(late.consumers())
                .extracting(ConsumerResult::host, ConsumerResult::state)
                .containsExactly(tuple("n2", State.UNKNOWN));
        assertThat(first.consumers("n2").join()).extracting(ConsumerStatus::lag).containsExactly(OptionalLong.empty());
        assertFails(() -> first.removeConsumer("purge", "*").join(), ErrorCode.OUTCOME_UNKNOWN, "can remain on n2");

        try (RecordConsumer purge = nodes.startDurable("n2", directory, "seeds", TestNodes.address(first))
                .consume(PURGE)) {
            assertThat(handle(purge)).isEqualTo("/prices");
            await().until(() -> first.handling(late.id()).join().isHandled());
        }
    }

    @Test
    void theConsumersOfAMemberThatHasLeftAreGone() throws IOException {
        Rumor first = nodes.start("n1");
        Rumor second = nodes.start("n2", first);
        second.consume(PURGE).close();
        awaitKnown(first, 1);
        CompletableFuture<Handling> waiting = broadcast(first, Duration.ofHours(1));
        await().until(() -> status(second).lag().orElseThrow() == 1);
        second.close();
        assertThat(waiting.join().consumers()).extracting(ConsumerResult::state).containsExactly(State.REMOVED);
        awaitKnown(first, 0);
    }

    @Test
    void theStatusOmitsLaterConsumersAndWritesOfKeys() throws IOException {
        Rumor node = nodes.start("n1");
        RecordId id = send(node, "cache.pages", "one");
        node.consume(PURGE).close();
        try (RecordConsumer replay = node.consume(ConsumerOptions.of("replay").from("start"))) {
            assertThat(handle(replay)).isEqualTo("one");
        }
        assertThat(states(node, id)).isEmpty();
        assertThat(states(node, node.set("key", new byte[0]).join())).isEmpty();
        assertFails(() -> states(node, new RecordId("n9~000001", 1)), ErrorCode.NOT_KNOWN, "does not have the record");
    }

    @Test
    void theNumberOfWaitingBroadcastsHasALimit() throws IOException {
        Rumor node = nodes.start("n1");
        node.consume(PURGE).close();
        List<CompletableFuture<Handling>> waiting = IntStream.range(0, 1_024)
                .mapToObj(_ -> broadcast(node, Duration.ofHours(1)))
                .toList();

        assertFails(() -> broadcast(node, MINUTE).join(), ErrorCode.OVERLOADED, "the limit is 1024");

        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        await().until(() -> status(node).lag().orElseThrow() == 1_024);
        node.removeConsumer("purge", "").join();
        waiting.forEach(CompletableFuture::join);
        await().ignoreExceptions()
                .until(() -> broadcast(node, MINUTE).join().consumers().isEmpty());
    }

    // --- rights

    /// @param rights by the name of each client
    private Map<String, RumorClient> startSecured(Map<String, String> rights) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        List<String> access = new ArrayList<>();
        for (String name : rights.keySet()) {
            Token token = Token.generate(
                    name, Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
            Files.writeString(directory.resolve(name), token.encode());
            access.addAll(List.of(name + " " + rights.get(name), name + " token " + token.id()));
        }
        Rumor node = nodes.start(
                "n1",
                Map.of(
                        "secret-file",
                        secret.toString(),
                        "access-file",
                        Files.write(directory.resolve("access"), access).toString()));
        Map<String, RumorClient> clients = new HashMap<>();
        rights.keySet()
                .forEach(name -> clients.put(
                        name,
                        RumorClient.connect(
                                node.address(),
                                new ConnectOptions(MINUTE, Credentials.token(directory.resolve(name))))));
        return clients;
    }

    @Test
    void itNeedsOnlyReadAndBelongsToItsClient() throws IOException {
        Map<String, RumorClient> clients = startSecured(Map.of(
                "web",
                "read cache.*",
                "pages",
                "read cache.pages",
                "shop",
                "write cache.*",
                "news",
                "read news",
                "ops",
                "admin"));
        try (RecordConsumer purge = clients.get("web").consume(PURGE)) {
            assertFails(
                    () -> clients.get("pages").consume(ConsumerOptions.of("wide", "cache.*")),
                    ErrorCode.DENIED,
                    "lacks the right 'read' for 'cache.*'");
            assertFails(() -> clients.get("ops").consume(PURGE), ErrorCode.DENIED, "belongs to the client 'web'");
            assertFails(() -> clients.get("pages").removeConsumer("purge", ""), ErrorCode.DENIED, "only an admin");

            CompletableFuture<Handling> waiting = CompletableFuture.supplyAsync(
                    () -> clients.get("shop").broadcastHandled("cache.pages", new byte[0], MINUTE),
                    Thread::startVirtualThread);
            handle(purge, Outcome.reply("private"));
            RecordId id = waiting.join().id();
            assertThat(waiting.join().isHandled()).isTrue();
            assertThat(waiting.join().consumers().getFirst().reply()).isEmpty();
            assertThat(clients.get("pages").handling(id).consumers().getFirst().reply())
                    .hasValue("private");
            assertFails(() -> clients.get("news").handling(id), ErrorCode.DENIED, "neither read nor write");
            assertThat(clients.get("news").consumers("*")).isEmpty();
            assertThat(clients.get("shop").consumers("*")).hasSize(1);
            assertThat(clients.get("ops").removeConsumer("purge", "*")).containsExactly("n1");
        } finally {
            clients.values().forEach(RumorClient::close);
        }
    }

    @Test
    void aReaderGetsThePartOfItsPatternsThatItMayRead() throws IOException {
        Map<String, RumorClient> clients =
                startSecured(Map.of("pages", "read cache.pages read news read other", "ops", "admin"));
        try (RumorClient ops = clients.get("ops");
                RumorClient pages = clients.get("pages")) {
            for (String topic : List.of("cache.pages", "cache.images", "news", "other", "cache.*")) {
                ops.broadcast(topic, topic.getBytes(UTF_8));
            }
            assertThat(pages.read(ReadOptions.start().topics(TopicPatterns.of("cache.*", "news")))
                            .map(TestConsumers::text))
                    .containsExactly("cache.pages", "news");
            assertThat(ops.read(ReadOptions.start().topic("cache.*")).map(TestConsumers::text))
                    .containsExactly("cache.*");
            assertFails(
                    () -> pages.read(ReadOptions.start().topics(TopicPatterns.of("orders.*", "news")))
                            .count(),
                    ErrorCode.DENIED,
                    "for 'orders.*'");
        }
    }
}
