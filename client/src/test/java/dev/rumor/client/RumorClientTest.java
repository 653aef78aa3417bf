package dev.rumor.client;

import static dev.rumor.client.FakeDaemon.ORIGIN;
import static dev.rumor.client.FakeDaemon.batch;
import static dev.rumor.client.FakeDaemon.failure;
import static dev.rumor.client.FakeDaemon.receipts;
import static dev.rumor.client.FakeDaemon.record;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.BROADCAST;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.MEMBERS;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.READ;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.RECEIPTS;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.STATUS;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.VERSIONS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import dev.rumor.client.RumorException.Kind;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.wire.Release;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.MembersReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RumorClientTest {

    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(5);

    /// Long enough to connect on a busy machine.
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

    private final FakeDaemon daemon = FakeDaemon.start();

    @AfterEach
    void stop() {
        daemon.close();
    }

    @Test
    void aBroadcastReturnsTheIdOfItsRecord() {
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            client.broadcast("greetings", bytes("hello"));
            assertThat(client.broadcast("greetings", bytes(""))).hasToString("n1~00000a/000000000002");
        }
        assertThat(daemon.payloads()).containsExactly(bytes("hello"), bytes(""));
        assertThat(daemon.topics()).containsExactly("greetings", "greetings");
    }

    @Test
    void aBroadcastCanWaitForOtherMembers() {
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            Acknowledgement result = client.broadcast("orders", bytes("one"), Wait.majority(Duration.ofSeconds(5)));
            assertThat(result.reached()).isTrue();
            assertThat(result.missing()).isEmpty();
        }
    }

    @Test
    void aWaitThatTimesOutListsTheMembersThatLackTheRecord() {
        daemon.withWaitsThatTimeOut(receipts(1, 2, "n2"));
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            Acknowledgement result = client.broadcast("orders", bytes("one"), Wait.all(Duration.ofSeconds(5)));
            assertThat(result.first()).hasToString("n1~00000a/000000000001");
            assertThat(result.reached()).isFalse();
            assertThat(result.missing()).containsExactly("n2");
            assertThat(result.receipts()).contains(new Contents.OfReceipts(1, 2, List.of("n2")).result());
            assertThat(client.broadcastAsync("", List.of(bytes("two"))).join().reached())
                    .as("a broadcast without a wait")
                    .isTrue();
        }
    }

    @Test
    void aReplyWithoutAResultOfTheWaitCountsAsNotReached() {
        daemon.on(
                BROADCAST,
                (request, connection) -> connection.reply(
                        request,
                        ClientReply.newBuilder()
                                .setBroadcast(dev.rumor.proto.client.v2.BroadcastReply.newBuilder()
                                        .setOrigin(ORIGIN)
                                        .setFirst(1)
                                        .setCount(1))));
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            assertThat(client.broadcast("", bytes(""), Wait.all(Duration.ofSeconds(5)))
                            .reached())
                    .isFalse();
        }
    }

    @Test
    void theTimeLimitOfAWaitReplacesTheTimeout() {
        daemon.on(BROADCAST, (request, connection) -> {});
        try (RumorClient client = connect(SHORT_TIMEOUT)) {
            assertThat(failureOf(() -> client.broadcast("", bytes(""), Wait.members(2, Duration.ofSeconds(3)))))
                    .hasMessage("no answer from " + daemon.address() + " within 3 s");
        }
    }

    @Test
    void theTextOfAnotherHostStaysTextInAnError() {
        String text = "a\u001b[2J\nb\u202e";
        String escaped = "a\\u001b[2J\\nb\\u202e";
        daemon.withWaitsThatTimeOut(FakeDaemon.receipts(1, 2, text));
        daemon.on(STATUS, (request, connection) -> connection.reply(request, FakeDaemon.failure(text, 0)));
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            assertThat(failureOf(client::status)).hasMessage(escaped);
            Acknowledgement stored = client.broadcast("", bytes(""), Wait.all(LONG_TIMEOUT));
            assertThat(failureOf(stored::orThrow)).hasMessageEndingWith(escaped);
            ConsumerResult result = ConsumerResults.result(text, text, ConsumerResult.State.FAILED, text);
            Handling handling = new Contents.OfHandling(stored.first(), List.of(result)).result();
            assertThat(failureOf(handling::orThrow)).hasMessageEndingWith(String.join(" ", escaped, escaped, escaped));
        }
    }

    @Test
    void receiptsOfARecordAreReturned() {
        daemon.on(RECEIPTS, (request, connection) -> {
            assertThat(request.getReceipts().getNumber()).isEqualTo(42);
            connection.reply(request, ClientReply.newBuilder().setReceipts(receipts(1, 2, "n2")));
        });
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            assertThat(client.receipts(new RecordId(ORIGIN, 42)))
                    .isEqualTo(new Contents.OfReceipts(1, 2, List.of("n2")).result());
        }
    }

    @Test
    void receiptsOfAnUnknownRecordFail() {
        daemon.on(
                RECEIPTS,
                (request, connection) -> connection.reply(request, failure("this node does not know the record", 0)));
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            RumorException failure = failureOf(() -> client.receipts(RecordId.parse("n1~00000a/000000000016")));
            assertThat(failure).hasMessage("this node does not know the record");
            assertThat(failure.kind()).isEqualTo(Kind.FAILED);
        }
    }

    @Test
    void manyBroadcastsCanBePendingAndKeepTheirOrder() {
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            List<CompletableFuture<Acknowledgement>> answers = IntStream.range(0, 5000)
                    .mapToObj(k -> client.broadcastAsync("", List.of(bytes("a" + k), bytes("b" + k))))
                    .toList();
            assertThat(answers.stream().map(each -> each.join().first().number()))
                    .isEqualTo(
                            IntStream.range(0, 5000).mapToObj(k -> 2L * k + 1).toList());
        }
        assertThat(daemon.payloads()).hasSize(10_000);
    }

    @Test
    void aCallerCanReuseItsArrayBeforeTheAcknowledgement() {
        byte[] buffer = new byte[1];
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            List<CompletableFuture<Acknowledgement>> answers = new ArrayList<>();
            for (int k = 0; k < 5000; k++) {
                buffer[0] = (byte) k;
                answers.add(client.broadcastAsync("", List.of(buffer)));
            }
            assertThat(answers.stream().map(each -> each.join().first().number()))
                    .isEqualTo(IntStream.range(0, 5000).mapToObj(k -> k + 1L).toList());
        }
        List<byte[]> stored = daemon.payloads();
        assertThat(IntStream.range(0, 5000)
                        .filter(k -> stored.get(k)[0] != (byte) k)
                        .count())
                .as("changed payloads")
                .isZero();
    }

    @Test
    void aCallbackCanWaitForTheDaemon() throws Exception {
        CountDownLatch attached = new CountDownLatch(1);
        daemon.on(BROADCAST, (request, connection) -> {
            waitFor(attached);
            daemon.store(request, connection);
        });
        daemon.withMaxPayload(3);
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            CompletableFuture<Status> afterSuccess =
                    client.broadcastAsync("", List.of(bytes("abc"))).thenApply(result -> client.status());
            CompletableFuture<Status> afterRefusal =
                    client.broadcastAsync("", List.of(bytes("abcd"))).handle((result, refusal) -> client.status());
            attached.countDown();
            assertThat(afterSuccess.get().limits().maxPayload()).isEqualTo(3);
            assertThat(afterRefusal.get().limits().maxPayload()).isEqualTo(3);
        }
    }

    @Test
    void aCallbackThatBlocksDoesNotDelayOthers() throws Exception {
        CountDownLatch attached = new CountDownLatch(1);
        daemon.on(BROADCAST, (request, connection) -> {
            waitFor(attached);
            daemon.store(request, connection);
        });
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            CountDownLatch second = new CountDownLatch(1);
            CompletableFuture<Void> first =
                    client.broadcastAsync("", List.of(bytes("1"))).thenAccept(result -> waitFor(second));
            client.broadcastAsync("", List.of(bytes("2"))).thenRun(second::countDown);
            attached.countDown();
            first.get();
        }
    }

    @Test
    void unacknowledgedBytesAreLimited() {
        byte[] payload = new byte[256 << 10];
        List<CompletableFuture<Acknowledgement>> answers = new ArrayList<>();
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            for (int k = 0; k < 200; k++) {
                answers.add(client.broadcastAsync("", List.of(payload)));
                assertThat(answers.size() - daemon.topics().size()).isLessThanOrEqualTo(8);
            }
            answers.forEach(CompletableFuture::join);
        }
    }

    @Test
    void aLargeReplyDoesNotBlockRequestsThatAreBeingSent() {
        String longName = "x".repeat(8 << 20);
        daemon.on(
                MEMBERS,
                (request, connection) -> connection.reply(
                        request,
                        ClientReply.newBuilder()
                                .setMembers(MembersReply.newBuilder()
                                        .addMembers(dev.rumor.proto.client.v2.Member.newBuilder()
                                                .setName(longName)))));
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            var members = CompletableFuture.supplyAsync(client::members);
            var id = client.broadcastAsync("", List.of(new byte[1 << 20]));
            assertThat(id.join().count()).isEqualTo(1);
            assertThat(members.join().get(0).name()).isEqualTo(longName);
        }
    }

    @Test
    void aRefusalNamesTheRecordAndKeepsTheConnectionOpen() {
        daemon.withMaxPayload(3);
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            var refused = client.broadcastAsync("", List.of(bytes("abc"), bytes("abcd")));
            RumorException failure = failureOf(() -> throwCause(refused));
            assertThat(failure).hasMessage("the payload has 4 bytes, the limit is 3");
            assertThat(failure.kind()).isEqualTo(Kind.FAILED);
            assertThat(failure.recordIndex()).isEqualTo(1);
            assertThat(client.broadcast("", bytes("abc")).number()).isEqualTo(1);
        }
    }

    @Test
    void aRefusalOfTheConnectionFailsItsRequests() {
        daemon.on(STATUS, (request, connection) -> {
            connection.reply(request.toBuilder().setId(0).build(), failure("this client is too old", 0));
        });
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            assertThat(failureOf(client::status)).hasMessage("this client is too old");
            assertThat(client.broadcast("", bytes("x")).number()).isEqualTo(1);
        }
    }

    @Test
    void anAddressWithoutDaemonIsUnreachable() throws IOException {
        int port = ReservedPorts.port();
        RumorException failure = failureOf(() -> RumorClient.connect(new Address("127.0.0.1", port), LONG_TIMEOUT));
        assertThat(failure.kind()).isEqualTo(Kind.UNREACHABLE);
        assertThat(failure)
                .hasMessageStartingWith("cannot reach 127.0.0.1:" + port + ": ")
                .hasMessageEndingWith("; is a daemon running there?");
    }

    @Test
    void aLostConnectionFailsItsRequestsAndRepeatsNone() {
        List<String> received = new CopyOnWriteArrayList<>();
        daemon.on(BROADCAST, (request, connection) -> {
            request.getBroadcast().getRecordsList().forEach(each -> received.add(each.getTopic()));
            connection.close();
        });
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            List<CompletableFuture<Acknowledgement>> answers = IntStream.range(0, 50)
                    .mapToObj(k -> client.broadcastAsync("t" + k, List.of(bytes("x"))))
                    .toList();
            for (CompletableFuture<Acknowledgement> each : answers) {
                assertThat(failureOf(() -> throwCause(each)).kind()).isEqualTo(Kind.UNREACHABLE);
            }
            assertThat(client.status().health().synchronised()).isTrue();
            assertThat(received).isNotEmpty().doesNotHaveDuplicates();
        }
    }

    @Test
    void aSequenceDoesNotContinueOnAnotherConnectionAfterALoss() {
        daemon.on(BROADCAST, (request, connection) -> connection.close());
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            CompletableFuture<Acknowledgement> lost = client.broadcastInSequence("", List.of(bytes("1")), Wait.local());
            assertThat(failureOf(() -> throwCause(lost)).code()).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
            daemon.on(BROADCAST, daemon::store);
            CompletableFuture<Acknowledgement> next = client.broadcastInSequence("", List.of(bytes("2")), Wait.local());
            assertThat(failureOf(() -> throwCause(next)).code()).isEqualTo(ErrorCode.CONDITION_FAILED);
            assertThat(daemon.payloads()).isEmpty();
        }
    }

    @Test
    void aSilentDaemonTimesOut() {
        daemon.on(STATUS, (request, connection) -> {});
        try (RumorClient client = connect(SHORT_TIMEOUT)) {
            RumorException failure = failureOf(client::status);
            assertThat(failure.kind()).isEqualTo(Kind.TIMED_OUT);
            assertThat(failure).hasMessage("no answer from " + daemon.address() + " within 2 s");
        }
    }

    @Test
    void aDaemonThatDoesNotReadTimesOutDuringASend() {
        CountDownLatch finished = new CountDownLatch(1);
        daemon.on(VERSIONS, (request, connection) -> {
            connection.reply(request, FakeDaemon.versions(Release.CURRENT + ".0"));
            waitFor(finished);
        });
        try (RumorClient client = connect(SHORT_TIMEOUT)) {
            assertThat(failureOf(() -> client.broadcast("", new byte[8 << 20])).kind())
                    .isEqualTo(Kind.TIMED_OUT);
        }
        finished.countDown();
    }

    @Test
    void aServerWithAnotherProtocolIsReported() {
        daemon.on(STATUS, (request, connection) -> connection.write(bytes("SSH-2.0-OpenSSH_10.0\r\n")));
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            RumorException failure = failureOf(client::status);
            assertThat(failure.kind()).isEqualTo(Kind.FAILED);
            assertThat(failure)
                    .hasMessage(daemon.address() + " does not use rumor's client protocol: "
                            + "its frame has 1397966893 bytes, and the limit is 9437184");
        }
    }

    @Test
    void broadcastsAboveTheLimitsOfTheProtocolAreNotSent() {
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            assertThat(failureOf(() -> client.broadcast("", new byte[(8 << 20) + 1])))
                    .hasMessage("the broadcast has 8388609 bytes, and the limit is 8388608");
            assertThat(failureOf(() -> client.broadcast("ä".repeat(128), bytes(""))))
                    .hasMessage("the topic has 256 bytes, and the limit is 255");
            assertThat(failureOf(() -> client.broadcastAsync("", List.of())))
                    .hasMessage("a broadcast must have 1 to 4096 records, not 0");
        }
        assertThat(daemon.payloads()).isEmpty();
    }

    @Test
    void recordsAreReadInOrderWithTopicAndTime() {
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            client.broadcast("a", bytes("1"));
            client.broadcast("b", bytes("2"));
            client.broadcast("a", bytes("3"));
            try (Stream<ReceivedRecord> all = client.read(null, 0)) {
                assertThat(all.map(each -> each.topic() + each.text().orElseThrow()))
                        .containsExactly("a1", "b2", "a3");
            }
            try (Stream<ReceivedRecord> some = client.read("a", 1)) {
                ReceivedRecord only = some.toList().get(0);
                assertThat(only.id()).isEqualTo(new RecordId(ORIGIN, 1));
                assertThat(only.time().toEpochMilli()).isEqualTo(FakeDaemon.TIME_MILLIS);
            }
        }
    }

    @Test
    void closingTheStreamStopsTheRead() throws Exception {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        daemon.on(READ, (request, connection) -> {
            try {
                for (long k = 1; true; k++) {
                    connection.reply(request, batch(record(k, "", ByteString.copyFrom(new byte[1000]))));
                }
            } catch (IOException e) {
                closed.complete(true);
                throw e;
            }
        });
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            try (Stream<ReceivedRecord> endless = client.read(null, 0)) {
                assertThat(endless.limit(3).map(each -> each.id().number())).containsExactly(1L, 2L, 3L);
            }
            assertThat(closed.get()).isTrue();
            client.broadcast("", bytes("still here"));
        }
    }

    @Test
    void theClientCanBroadcastDuringARead() {
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            client.broadcast("", bytes("1"));
            try (Stream<ReceivedRecord> all = client.read(null, 0)) {
                all.forEach(each -> client.broadcast("again", each.payload()));
            }
        }
        assertThat(daemon.topics()).containsExactly("", "again");
    }

    @Test
    void aReadReturnsTheReceivedRecordsBeforeItReportsALostConnection() {
        daemon.on(READ, (request, connection) -> {
            connection.reply(request, batch(record(1, "", ByteString.EMPTY)));
            connection.close();
        });
        try (RumorClient client = connect(LONG_TIMEOUT);
                Stream<ReceivedRecord> interrupted = client.read(null, 0)) {
            Iterator<ReceivedRecord> records = interrupted.iterator();
            assertThat(records.next().id().number()).isEqualTo(1);
            assertThat(failureOf(records::hasNext).kind()).isEqualTo(Kind.UNREACHABLE);
        }
    }

    @Test
    void anInterruptEndsOnlyTheRequestOfItsThread() throws Exception {
        CountDownLatch arrived = new CountDownLatch(1);
        daemon.on(STATUS, (request, connection) -> arrived.countDown());
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            FutureTask<Status> status = new FutureTask<>(client::status);
            Thread caller = new Thread(status);
            caller.start();
            waitFor(arrived);
            caller.interrupt();
            assertThatThrownBy(status::get).hasMessageContaining("interrupted");
            assertThat(client.broadcast("", bytes("")).number()).isEqualTo(1);
        }
    }

    @Test
    void threadsThatShareAClientEachGetAReply() {
        try (RumorClient client = connect(LONG_TIMEOUT)) {
            assertThat(IntStream.range(0, 2_000).parallel().mapToObj(k -> client.broadcast("", bytes(""))))
                    .hasSize(2_000)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void aClosedClientRefusesRequests() {
        RumorClient client = connect(LONG_TIMEOUT);
        client.close();
        assertThat(failureOf(client::status)).hasMessage("the client was closed");
    }

    private RumorClient connect(Duration timeout) {
        return RumorClient.connect(daemon.address(), timeout);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static RumorException failureOf(ThrowingCallable call) {
        return catchThrowableOfType(RumorException.class, call);
    }

    private static void throwCause(CompletableFuture<?> answer) throws Throwable {
        try {
            answer.get();
        } catch (ExecutionException e) {
            throw e.getCause();
        }
    }

    private static void waitFor(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
