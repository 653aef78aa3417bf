package dev.rumor.broadcasts.consumers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.ConsumerConnection;
import dev.rumor.api.ConsumerStream;
import dev.rumor.api.RecordBatch;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.SentRecord;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.LoopQueryHost;
import dev.rumor.keys.replica.MemberEntries;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.tcp.TcpHost;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.SavedProcess;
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
    private static final ConsumerClient CLIENT = client("web", new ClientProcess(1, "", false));

    private final TestNodes nodes = new TestNodes();
    private final AtomicLong clock = new AtomicLong(System.currentTimeMillis());
    private final Set<String> revoked = ConcurrentHashMap.newKeySet();
    private final AtomicLong storedUpTo = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong hurries = new AtomicLong();
    private Rumor node;
    private LocalConsumers local;
    private ConsumerAnswers answers;
    private ConsumerFindings findings;
    private ConsumerStream stream;

    private static ConsumerClient client(String name, ClientProcess process) {
        return new ConsumerClient(name, "", new ConsumerConnection(process, 0, false), false, Optional::empty);
    }

    @BeforeEach
    void start() throws IOException {
        node = nodes.start("n1").ready().join();
        TcpHost host = AssembledNode.of(node).tcp();
        ConsumerFiles files = new ConsumerFiles(Optional.empty(), NOPLogger.NOP_LOGGER);
        var context = new LocalConsumer.Context(
                "n1",
                host,
                host.subscriptions(),
                files,
                new ConsumerNotes(host, files, clock::get),
                clock::get,
                () -> clock.get() * 1_000_000);
        MemberQueries queries = new MemberQueries(new LoopQueryHost(host.node(), host::send, host.loop(), null));
        var parts = new ConsumerRegistry.Parts(
                host,
                "n1",
                AssembledNode.of(node).api().keys(),
                queries,
                AssembledNode.of(node).api().leases(),
                true);
        local = onLoop(() -> {
            var registry = new ConsumerRegistry<>(
                    parts,
                    new MemberEntries.Kind<>(
                            "test/", ConsumerEntry::decode, ConsumerEntry::encode, ConsumerEntry::unknown));
            var consumers =
                    new LocalConsumers(context, registry, name -> !revoked.contains(name), NOPLogger.NOP_LOGGER);
            registry.entries().entriesChanged(List.of(), true);
            return consumers;
        });
        answers = new ConsumerAnswers(
                local,
                context,
                () -> 0,
                origin -> Math.min(storedUpTo.get(), host.node().stored(origin)),
                hurries::incrementAndGet);
        findings = new ConsumerFindings(context, local, queries);
        stream = onLoop(() -> local.open(ConsumerOptions.of("purge"), CLIENT)).join();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void onlyTheStoppedConsumerOfTheSameJobFileContinuesWithANewToken() {
        var options = ConsumerOptions.of("job", "a").file("/jobs/job.toml");
        ConsumerClient renewed = client("web-2", new ClientProcess(3, "", false));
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
        return AssembledNode.of(node).tcp().onLoop(task).join();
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
        Subject subject =
                new Subject(ApiMapper.origin(id), List.of(id.number()), "cache", SentRecord.checksum(payload), true);
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        AssembledNode.of(node)
                .tcp()
                .loop()
                .execute(() -> answers.answerInquiry(
                        ConsumerCodec.encode(new Inquiry(subject, List.of(), 0)), answer::complete));
        return ConsumerCodec.decodeResults(answer.join()).orElseThrow().all().getFirst();
    }

    @Test
    void theQuestionOfAWaitEndsTheDelayOfTheDiskAndIsAnsweredWhenTheRecordIsStored() {
        RecordId id = deliver();
        acknowledge(id, Outcome.HANDLED);
        storedUpTo.set(0);
        Subject subject =
                new Subject(ApiMapper.origin(id), List.of(id.number()), "cache", SentRecord.checksum(PAYLOAD), true);
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        onLoop(() -> {
            answers.answerInquiry(ConsumerCodec.encode(new Inquiry(subject, List.of(), 60_000)), answer::complete);
            return null;
        });
        assertThat(hurries).hasPositiveValue();
        assertThat(answer).isNotDone();

        storedUpTo.set(Long.MAX_VALUE);
        onLoop(() -> {
            answers.resultsChanged();
            return null;
        });
        Result result =
                ConsumerCodec.decodeResults(answer.join()).orElseThrow().all().getFirst();
        assertThat(result.state()).isEqualTo(State.HANDLED);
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
    void repliesStayForTenMinutesAfterTheLastQuestion() {
        List<RecordId> ids = new ArrayList<>();
        for (int k = 0; k < 1_000; k++) {
            ids.add(node.broadcast("cache", PAYLOAD).join());
        }
        await().pollDelay(Duration.ZERO)
                .until(() -> nextBatch().records().stream()
                        .anyMatch(each -> each.id().equals(ids.getLast())));
        ids.forEach(id -> acknowledge(id, Outcome.reply("done")));
        for (RecordId each : ids.subList(0, 3)) {
            after(Duration.ofMinutes(9));
            assertThat(result(each, PAYLOAD).reply()).isEqualTo("done");
        }
        after(Duration.ofMinutes(10));
        assertThat(result(ids.getLast(), PAYLOAD))
                .extracting(Result::state, Result::reply)
                .containsExactly(State.HANDLED, "");
    }

    @Test
    void repliesBeyondTheShareOfAConsumerAreDroppedDownTo256() {
        Replies replies = new Replies(clock::get);
        Origin origin = new Origin("n1", 1);
        for (int k = 0; k <= Replies.MIN_KEPT; k++) {
            replies.add(origin, k, k, "done");
        }
        replies.tick(0);
        assertThat(List.of(replies.find(origin, 0), replies.find(origin, 1))).containsExactly("", "done");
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

    // --- failures

    private List<String> problems() {
        return onLoop(findings::all).stream().map(Finding::message).toList();
    }

    @Test
    void aFailureIsAFindingForADayEvenIfLaterRecordsSucceed() {
        acknowledge(deliver(), Outcome.failed("broken"));
        acknowledge(deliver(), Outcome.HANDLED);
        assertThat(after(Duration.ofHours(23)).needsAttention()).isFalse();
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("the consumer 'purge' has failed or lost 1 record");
        after(Duration.ofHours(1));
        assertThat(problems()).isEmpty();
    }

    @Test
    void aRecordThatHasFailedUntilItWasSkippedIsAFailure() {
        acknowledge(deliver(), Outcome.skipped("of another origin"));
        assertThat(problems()).isEmpty();
        RecordId id = deliver();
        acknowledge(id, Outcome.retrying("broken"));
        acknowledge(id, Outcome.skipped("too old"));
        assertThat(after(Duration.ZERO).state()).isEqualTo(ConsumerStatus.State.FAILING);
        assertThat(problems()).anyMatch(each -> each.contains("has failed or lost 1 record"));
    }

    @Test
    void twoProcessesOfADurableConsumerAreAFinding() {
        ConsumerClient first = client("web", ClientProcess.create("", false));
        open(ConsumerOptions.of("one"), first);
        open(ConsumerOptions.of("one"), first);
        assertThat(problems()).isEmpty();
        open(ConsumerOptions.of("one"), client("web", ClientProcess.create("", false)));
        assertThat(onLoop(findings::all))
                .extracting(Finding::remedy)
                .singleElement()
                .asString()
                .contains("--temporary");
    }

    // --- attempts

    private static final ConsumerClient OTHER_CONNECTION = client("web", new ClientProcess(1, "", false));

    private ConsumerClient connect(long number) {
        var client = new ConsumerClient(
                "web",
                "",
                new ConsumerConnection(new ClientProcess(1, "", false), number, false),
                false,
                Optional::empty);
        stream = open(ConsumerOptions.of("purge"), client);
        return client;
    }

    private static Attempt attempt(RecordId id, long runner, long number) {
        return new Attempt(new RecordRange(id, id.number()), runner, number, Optional.empty());
    }

    private Attempt.Answer store(ConsumerClient client, Attempt attempt) {
        return onLoop(() -> local.attempt("purge", client, attempt)).join();
    }

    private void awaitRecord() {
        await().pollDelay(Duration.ZERO).until(() -> !nextBatch().isEmpty());
    }

    @Test
    void aNewRunnerLearnsTheNumberAndTheAgeOfTheLastAttempt() {
        ConsumerClient first = connect(1);
        RecordId id = deliver();
        assertThat(store(first, attempt(id, 1, 1)).state()).isEqualTo(Attempt.State.SAVED);
        assertThat(store(first, attempt(id, 1, 1)).state()).as("repeated").isEqualTo(Attempt.State.SAVED);
        store(OTHER_CONNECTION, attempt(id, 1, 1).ended(Outcome.retrying("broken")));

        ConsumerClient second = connect(2);
        awaitRecord();

        assertThat(after(Duration.ofSeconds(3)).description()).isEqualTo("failing: broken");
        assertThat(store(second, attempt(id, 2, 1)))
                .isEqualTo(new Attempt.Answer(Attempt.State.OUTDATED, 1, "broken", Duration.ofSeconds(3)));
        assertThat(store(second, attempt(id, 2, 2)).state()).isEqualTo(Attempt.State.SAVED);
        assertThat(store(OTHER_CONNECTION, attempt(id, 1, 1).ended(Outcome.HANDLED))
                        .state())
                .isEqualTo(Attempt.State.UNKNOWN);
        assertThat(result(id, PAYLOAD).state()).isEqualTo(State.FAILING);
    }

    @Test
    void anAttemptFailsAfterTenSecondsOfSilenceInWhichTheNodeIsReady() {
        ConsumerClient first = connect(1);
        RecordId id = deliver();
        store(first, attempt(id, 1, 1));
        ConsumerClient second = connect(2);
        awaitRecord();

        pass(100, false);
        pass(10, true);
        store(OTHER_CONNECTION, attempt(id, 1, 1));
        pass(10, true);
        assertThat(store(second, attempt(id, 2, 1)).state()).isEqualTo(Attempt.State.BUSY);

        assertThat(after(Duration.ZERO).description()).startsWith("failing: interrupted");
        assertThat(store(second, attempt(id, 2, 1)).state()).isEqualTo(Attempt.State.OUTDATED);
        assertThat(problems()).anyMatch(each -> each.contains("is failing"));
    }

    @Test
    void theResultOfACommandCountsAfterATakeOverWhetherOrNotTheRecordWasDeliveredAgain() {
        for (boolean isDelivered : List.of(true, false)) {
            ConsumerClient first = connect(1);
            RecordId id = deliver();
            store(first, attempt(id, 1, 1));
            ConsumerClient second = connect(2);
            if (isDelivered) {
                awaitRecord();
            }

            store(OTHER_CONNECTION, attempt(id, 1, 1).ended(Outcome.reply("done")));

            assertThat(result(id, PAYLOAD))
                    .extracting(Result::state, Result::reply)
                    .containsExactly(State.HANDLED, "done");
            assertThat(store(second, attempt(id, 2, 1)).state()).isEqualTo(Attempt.State.DONE);
        }
    }

    @Test
    void aSuccessorThatSkipsTheRecordStillWaitsForItsCommand() {
        ConsumerClient first = connect(1);
        RecordId id = deliver();
        store(first, attempt(id, 1, 1));
        ConsumerClient second = connect(2);
        awaitRecord();
        acknowledge(id, Outcome.skipped("too old"));
        RecordId next = deliver();

        assertThat(store(second, attempt(next, 2, 1)).state()).isEqualTo(Attempt.State.BUSY);
        store(OTHER_CONNECTION, attempt(id, 1, 1).ended(Outcome.HANDLED));
        assertThat(store(second, attempt(next, 2, 1)).state()).isEqualTo(Attempt.State.SAVED);
    }

    // --- changes

    private ConsumerStream open(ConsumerOptions options, ConsumerClient client) {
        return onLoop(() -> local.open(options, client)).join();
    }

    private void close(ConsumerStream closed) {
        close(closed, true);
    }

    private void close(ConsumerStream closed, boolean isByProgram) {
        if (isByProgram) {
            closed.closedByProgram();
        } else {
            closed.close();
        }
        onLoop(() -> true);
    }

    private void awaitGap() {
        await().pollDelay(Duration.ZERO).until(() -> nextBatch().gap().isPresent());
    }

    @Test
    void aNewTokenContinuesAStoppedConsumerOfARevokedOne() {
        ConsumerClient renewed = client("web-2", new ClientProcess(3, "", false));
        RecordId waiting = deliver();
        close(stream);
        assertThat(onLoop(() -> local.open(ConsumerOptions.of("purge"), renewed)))
                .isCompletedExceptionally();

        revoked.add("web");
        assertThat(onLoop(() -> local.open(ConsumerOptions.of("purge", "other"), renewed)))
                .isCompletedExceptionally();
        stream = open(ConsumerOptions.of("purge"), renewed);
        await().pollDelay(Duration.ZERO)
                .until(() -> nextBatch().records().stream()
                        .anyMatch(each -> each.id().equals(waiting)));
    }

    @Test
    void otherTopicsTurnWaitingRecordsIntoAGap() {
        deliver();
        stream = open(ConsumerOptions.of("purge", "cahce"), CLIENT);
        awaitGap();
    }

    @Test
    void aMissingJobFileKeepsAConsumerThatHasWaitingRecords() {
        var options = ConsumerOptions.of("purge").file("/jobs/purge.toml");
        stream = open(options, CLIENT);
        deliver();
        close(stream);
        var files = new JobFiles("/jobs", List.of());
        onLoop(() -> local.retain("web", files, ClientProcess.create("pod", false)))
                .join();
        assertThat(after(Duration.ZERO).lag()).hasValue(1);
    }

    @Test
    void theProgramOfAnExpiredConsumerGetsAGap() {
        ConsumerOptions options = ConsumerOptions.of("purge").expiry(Duration.ofHours(1));
        close(open(options, CLIENT));
        clock.addAndGet(Duration.ofHours(1).toMillis());
        await().until(() -> pass(1, true).isEmpty());
        stream = open(options, CLIENT);
        awaitGap();
    }

    @Test
    void theRestOfAClosedLogIsAGap() {
        Origin gone = new Origin("gone", 1);
        onLoop(() -> {
            local.closed(new Removal(gone, Removal.Reason.LEFT, clock.get(), 7));
            return true;
        });
        after(Duration.ZERO);
        awaitGap();
    }

    // --- temporary consumers

    /// Returns the names of the consumers that remain.
    private List<String> pass(int seconds, boolean isReady) {
        return onLoop(() -> {
            for (int k = 0; k < seconds; k++) {
                local.tick(isReady);
            }
            return local.all().stream().map(each -> each.name).toList();
        });
    }

    private ConsumerStream startTemporary(ClientProcess process) {
        return open(ConsumerOptions.of("cache").temporary(), client("web", process));
    }

    @Test
    void itEndsTwoSecondsAfterItsProgramHasClosedIt() {
        close(startTemporary(ClientProcess.create("", true)));
        assertThat(pass(2, true)).contains("cache");
        assertThat(pass(1, true)).doesNotContain("cache");
        assertThat(problems()).isEmpty();
    }

    @Test
    void aSilentProcessIsUnknownAndKeepsAWaitOpen() {
        stream = startTemporary(new ClientProcess(5, "", true, 4711, ClientProcess.Lease.NONE));
        RecordId id = deliver();
        assertThat(pass(600, true)).contains("cache");

        var record = new ConsumerCodec.Subject(ApiMapper.requireOrigin(id), List.of(id.number()), "cache", 0, false);
        ConsumerCodec.Result result = onLoop(() -> local.all().iterator().next().result(record));
        assertThat(result.description()).isEqualTo("unknown: process 4711 has been silent for 10 min");
        assertThat(result.isSettled()).isFalse();
        assertThat(problems()).anyMatch(each -> each.contains("'cache' is out of contact: process 4711"));
    }

    @Test
    void itEndsThirtySecondsAfterTheNodeHasLostItAndIsReady() {
        startTemporary(ClientProcess.create("", true)).close();
        assertThat(pass(100, false)).contains("cache");
        assertThat(pass(30, true)).contains("cache");
        assertThat(pass(1, true)).doesNotContain("cache");
    }

    @Test
    void theRecordsOfASidecarThatDoesNotReturnAreLost() {
        stream = startTemporary(ClientProcess.create("pod-1", true));
        deliver();
        stream.close();
        assertThat(pass(601, true)).doesNotContain("cache");
        assertThat(problems()).singleElement().asString().contains("'cache' has failed or lost 1 record");
    }

    @Test
    void aSidecarWithOtherArgumentsGetsAGapAfterACrashOnItsHost() {
        close(startTemporary(ClientProcess.create("web-1/a", true)));
        stream = startTemporary(ClientProcess.create("web-1/b", true));
        awaitGap();
    }

    @Test
    void aSidecarThatAnnouncesItsEndIsNoCrash() {
        ClientProcess sidecar = ClientProcess.create("pod-1", true);
        close(startTemporary(sidecar));
        onLoop(() -> {
            local.endProcess(sidecar.id());
            return true;
        });
        assertThat(pass(3, true)).doesNotContain("cache");
    }

    @Test
    void aCrashedSidecarCountsUntilItsSuccessorHasItsRecords() {
        stream = startTemporary(ClientProcess.create("pod-1", true));
        RecordId waiting = deliver();
        close(stream);
        pass(60, true);
        startTemporary(ClientProcess.create("pod-2", true));
        assertThat(after(Duration.ZERO).description()).matches("stopped for .* \\(1 of 2 processes\\)");

        stream = startTemporary(ClientProcess.create("pod-1", true));
        await().pollDelay(Duration.ZERO)
                .until(() -> nextBatch().records().stream()
                        .anyMatch(each -> each.id().equals(waiting)));
        await().until(() -> onLoop(answers::statuses).getFirst().description().equals("running (2 processes)"));
    }

    @Test
    void aSidecarThatReturnsAfterTenMinutesGetsAGap() {
        stream = startTemporary(ClientProcess.create("pod-1", true));
        deliver();
        close(stream);
        assertThat(pass(600, true)).contains("cache");
        assertThat(pass(1, true)).doesNotContain("cache");
        assertThat(problems()).singleElement().asString().contains("'cache' has failed or lost 1 record");

        stream = startTemporary(ClientProcess.create("pod-1", true));
        awaitGap();
    }

    @Test
    void aSidecarThatHasLostItsDaemonAndHasASuccessorLosesNothing() {
        stream = startTemporary(ClientProcess.create("web-1", true));
        deliver();
        close(stream, false);
        pass(20, true);
        startTemporary(ClientProcess.create("web-1", true));
        pass(11, true);
        assertThat(after(Duration.ZERO).description()).isEqualTo("running (1 process)");
        assertThat(problems()).isEmpty();
    }

    /// Gives the node an entry of an earlier daemon that had no files.
    private void adopt(SavedProcess... processes) {
        var entry = new ConsumerEntry(
                7,
                "web",
                TopicPatterns.ALL,
                Optional.of(Duration.ZERO),
                0,
                false,
                "",
                new Lifespan(true, true, processes.length > 0, List.of(processes), Optional.empty()));
        onLoop(() -> {
            local.adopt(List.of(
                    new MemberEntries.Known<>(new Origin("n1", 1), "cache", entry, 0, Lifetime.WHILE_UP, 0, true)));
            return true;
        });
    }

    @Test
    void aCrashedSidecarStillCountsAfterAnEphemeralRestartAndItsSuccessorGetsAGap() {
        adopt(new SavedProcess(1, "pod-1", "crashed", 10, 0, ClientProcess.Lease.NONE));
        pass(60, true);
        assertThat(after(Duration.ZERO).state()).isEqualTo(ConsumerStatus.State.STOPPED);
        stream = startTemporary(ClientProcess.create("pod-1", true));
        awaitGap();
        assertThat(after(Duration.ZERO).description()).isEqualTo("running (1 process)");
    }

    @Test
    void aNewSidecarGetsAGapAfterAnEphemeralDaemonHasCrashed() {
        adopt();
        assertThat(pass(30, true)).contains("cache");
        assertThat(pass(1, true)).doesNotContain("cache");
        stream = startTemporary(ClientProcess.create("pod-1", true));
        awaitGap();
    }
}
