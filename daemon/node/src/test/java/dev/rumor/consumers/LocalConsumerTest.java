package dev.rumor.consumers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.ConsumerConnection;
import dev.rumor.api.ConsumerStream;
import dev.rumor.client.ClientProcess;
import dev.rumor.client.ConsumerAck;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.SentRecord;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.protocol.RecordBatch;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.LoopQueryHost;
import dev.rumor.host.keys.MemberEntries;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.tcp.TcpHost;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.ConsumerCodec.Inquiry;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/// Consumers with a clock of their own, on the log of a real node.
class LocalConsumerTest {

    private static final byte[] PAYLOAD = "/prices".getBytes(UTF_8);
    private static final ConsumerClient CLIENT = client("web", ClientProcess.UNKNOWN);

    private final TestNodes nodes = new TestNodes();
    private final AtomicLong clock = new AtomicLong(System.currentTimeMillis());
    private final Set<String> revoked = ConcurrentHashMap.newKeySet();
    private Rumor node;
    private LocalConsumers local;
    private ConsumerAnswers answers;
    private ConsumerFindings findings;
    private ConsumerStream stream;

    private static ConsumerClient client(String name, ClientProcess process) {
        return new ConsumerClient(name, new ConsumerConnection(process, 0, false), false, Optional::empty);
    }

    @BeforeEach
    void start() throws IOException {
        node = nodes.start("n1").ready().join();
        TcpHost host = node.host().tcp();
        ConsumerFiles files = new ConsumerFiles(Optional.empty(), NOPLogger.NOP_LOGGER);
        var context = new LocalConsumer.Context(
                "n1", host, host.subscriptions(), files, new ConsumerNotes(host, files, clock::get), clock::get);
        MemberQueries queries = new MemberQueries(new LoopQueryHost(host.node(), host::send, host.loop(), null));
        var parts = new ConsumerRegistry.Parts(host, "n1", node.host().api().keys(), queries, true);
        local = onLoop(() -> {
            var registry = new ConsumerRegistry<>(
                    parts, new MemberEntries.Kind<>("test/", ConsumerEntry::decode, ConsumerEntry::encode));
            var consumers =
                    new LocalConsumers(context, registry, name -> !revoked.contains(name), NOPLogger.NOP_LOGGER);
            registry.entries().entriesChanged(List.of(), true);
            return consumers;
        });
        answers = new ConsumerAnswers(local, context, () -> 0);
        findings = new ConsumerFindings(context, local, queries);
        stream = onLoop(() -> local.open(ConsumerOptions.of("purge"), CLIENT)).join();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void onlyTheStoppedConsumerOfTheSameJobFileContinuesWithANewToken() {
        var options = new ConsumerOptions("job", TopicPatterns.of("a"), "now", Optional.empty(), "/jobs/job.toml");
        ConsumerClient renewed = client("web-2", ClientProcess.UNKNOWN);
        ConsumerStream first = onLoop(() -> local.open(options, CLIENT)).join();
        assertThat(onLoop(() -> local.open(options, renewed))).isCompletedExceptionally();

        first.close();
        await().until(() -> onLoop(answers::statuses).getFirst().state() == ConsumerStatus.State.STOPPED);
        assertThat(onLoop(() -> local.open(ConsumerOptions.of("job", "a"), renewed)))
                .isCompletedExceptionally();
        onLoop(() -> local.open(options, renewed)).join();
        assertThat(onLoop(answers::statuses).getFirst().client()).isEqualTo("web-2");
    }

    private <T> T onLoop(Supplier<T> task) {
        return node.host().tcp().onLoop(task).join();
    }

    private RecordBatch nextBatch() {
        CompletableFuture<RecordBatch> batch = new CompletableFuture<>();
        stream.next(batch::complete);
        return batch.join();
    }

    private RecordId deliver() {
        RecordId id = node.broadcast("cache", PAYLOAD).join();
        await().pollDelay(Duration.ZERO).until(() -> !nextBatch().isEmpty());
        return id;
    }

    private void acknowledge(RecordId id, Outcome outcome) {
        onLoop(() -> local.acknowledge("purge", CLIENT, List.of(ConsumerAck.of(id, outcome)), false));
    }

    private ConsumerStatus after(Duration time) {
        clock.addAndGet(time.toMillis());
        return onLoop(() -> {
            local.tick(true);
            return answers.statuses().getFirst();
        });
    }

    private Result result(RecordId id, byte[] payload) {
        Subject subject = new Subject(ApiMapper.origin(id), id.number(), "cache", SentRecord.checksum(payload), true);
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        node.host()
                .loop()
                .execute(() -> answers.answerInquiry(
                        ConsumerCodec.encode(new Inquiry(subject, List.of(), 0)), answer::complete));
        return ConsumerCodec.decodeResults(answer.join()).orElseThrow().all().getFirst();
    }

    @Test
    void itIsStuckOrBehindWhileARecordHasWaitedForAMinute() {
        assertThat(after(Duration.ofHours(1)).needsAttention()).isFalse();
        RecordId first = deliver();
        RecordId second = deliver();
        after(Duration.ZERO);
        assertThat(after(Duration.ofSeconds(59)).needsAttention()).isFalse();
        assertThat(after(Duration.ofSeconds(1)).description()).isEqualTo("stuck for 1 min");

        acknowledge(first, Outcome.HANDLED);
        assertThat(after(Duration.ZERO).description()).isEqualTo("behind by 1 min");
        assertThat(after(Duration.ZERO).lag()).hasValue(1);

        deliver();
        acknowledge(second, Outcome.HANDLED);
        assertThat(after(Duration.ZERO).state()).isEqualTo(ConsumerStatus.State.RUNNING);
    }

    @Test
    void aNewConnectionIsNoProgress() {
        deliver();
        after(Duration.ZERO);
        after(Duration.ofMinutes(1));
        stream = onLoop(() -> local.open(ConsumerOptions.of("purge"), CLIENT)).join();
        deliver();
        assertThat(after(Duration.ZERO).state()).isEqualTo(ConsumerStatus.State.STUCK);
    }

    @Test
    void aReplyIsDroppedAfterTenMinutesOrAfter256LaterOnes() {
        List<RecordId> ids = new ArrayList<>();
        for (int k = 0; k <= LocalConsumer.MAX_REPLIES; k++) {
            ids.add(node.broadcast("cache", PAYLOAD).join());
        }
        await().pollDelay(Duration.ZERO)
                .until(() -> nextBatch().records().stream()
                        .anyMatch(each -> each.id().equals(ids.getLast())));
        ids.forEach(id -> acknowledge(id, Outcome.reply("done")));

        assertThat(result(ids.get(0), PAYLOAD).reply()).isEmpty();
        assertThat(result(ids.get(1), PAYLOAD).reply()).isEqualTo("done");
        after(Duration.ofMinutes(10));
        assertThat(result(ids.getLast(), PAYLOAD))
                .extracting(Result::state, Result::reply)
                .containsExactly(State.HANDLED, "");
    }

    /// Two copies of a data directory can give one id to two records.
    @Test
    void anotherRecordWithTheSameIdIsNotHandled() {
        RecordId id = deliver();
        acknowledge(id, Outcome.HANDLED);
        assertThat(result(id, PAYLOAD).state()).isEqualTo(State.HANDLED);
        assertThat(result(id, "/other".getBytes(UTF_8)).state()).isEqualTo(State.UNKNOWN);
    }

    @Test
    void theRestOfAForgottenLogIsAGap() {
        Origin gone = new Origin("gone", 1);
        onLoop(() -> {
            local.forgotten(gone, 7);
            return true;
        });
        assertThat(nextBatch().isLast()).isTrue();
        assertThat(stream.endReason().code()).isEqualTo(ErrorCode.NOT_READY);

        stream = onLoop(() -> local.open(ConsumerOptions.of("purge"), CLIENT)).join();

        assertThat(nextBatch().isEmpty()).isTrue();
        assertThat(nextBatch().gap()).hasValue(new RecordRange(ApiMapper.id(gone, 1), 7));
    }
}
