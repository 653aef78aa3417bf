package dev.rumor.client;

import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.BROADCAST;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.READ;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.STATUS;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.VERSIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.wire.Release;
import dev.rumor.proto.client.v2.ClientRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The timeout of these clients is an hour, so only the deadline of a call can end it.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HungDaemonTest {

    private static final Duration WITHIN = Duration.ofMillis(200);
    private static final Wait WAIT = Wait.all(WITHIN);
    private static final byte[] DATA = {1};

    private final FakeDaemon daemon = FakeDaemon.start();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @AfterEach
    void stop() {
        released.complete(null);
        daemon.close();
    }

    private RumorClient connect() {
        return RumorClient.connect(daemon.address(), Duration.ofHours(1));
    }

    private void hangAfterVersions() {
        daemon.on(VERSIONS, (request, connection) -> {
            connection.reply(request, FakeDaemon.versions(Release.CURRENT + ".0"));
            released.join();
        });
    }

    private static RumorException assertTimesOut(ErrorCode code, Runnable call) {
        Throwable thrown = catchThrowable(call::run);
        RumorException failure = (RumorException) (thrown instanceof CompletionException ? thrown.getCause() : thrown);
        assertThat(failure.kind()).isEqualTo(RumorException.Kind.TIMED_OUT);
        assertThat(failure.code()).isEqualTo(code);
        return failure;
    }

    @Test
    void eachWaitEndsAtItsDeadline() {
        hangAfterVersions();
        try (RumorClient client = connect()) {
            Stream.<Runnable>of(
                            () -> client.broadcast("", DATA, WAIT),
                            () -> client.broadcastAsync("", List.of(DATA), WAIT).join(),
                            () -> client.broadcastInSequence("", List.of(DATA), WAIT)
                                    .join(),
                            () -> client.broadcastHandled("", DATA, WITHIN),
                            () -> client.write(List.of(KeyChange.set("a", DATA)), WAIT),
                            () -> client.get("a", FakeDaemon.id(1), WITHIN),
                            () -> client.awaitJobs(List.of("a"), WITHIN),
                            () -> client.deleteSchema("a", "", WAIT),
                            () -> client.purgeHistory("a", WAIT, false),
                            () -> client.leave(WITHIN))
                    .map(call -> CompletableFuture.runAsync(
                            () -> assertTimesOut(ErrorCode.OUTCOME_UNKNOWN, call), DaemonThreads.POOL))
                    .toList()
                    .forEach(CompletableFuture::join);

            RecordId id = new RecordId(FakeDaemon.ORIGIN, 1);
            assertThat(assertTimesOut(ErrorCode.OUTCOME_UNKNOWN, () -> client.awaitHandling(id, WITHIN)))
                    .hasMessageStartingWith(id + " is stored, but");
        }
    }

    @Test
    void aFullSocketDelaysNoDeadline() {
        hangAfterVersions();
        try (RumorClient client = connect()) {
            assertTimesOut(ErrorCode.OUTCOME_UNKNOWN, () -> client.broadcast("", new byte[8 << 20], WAIT));
            assertTimesOut(ErrorCode.UNREACHABLE, () -> client.broadcastHandled("", DATA, WITHIN));
        }
    }

    @Test
    void aReplyThatTricklesDelaysNoDeadline() {
        daemon.on(BROADCAST, (request, connection) -> {
            while (!released.isDone()) {
                connection.write(new byte[] {0, 8});
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        });
        try (RumorClient client = connect()) {
            assertTimesOut(ErrorCode.OUTCOME_UNKNOWN, () -> client.broadcast("", DATA, WAIT));
        }
    }

    @Test
    void aCallThatEndsWhileItConnectsIsNeverSent() {
        daemon.on(STATUS, (request, connection) -> connection.close());
        try (RumorClient client =
                RumorClient.connect(Map.of("RUMOR_NODE", daemon.address().toString()))) {
            daemon.onConnect(connection -> released.join());
            assertThatThrownBy(client::status).isInstanceOf(RumorException.class);

            assertThat(assertTimesOut(ErrorCode.UNREACHABLE, () -> client.broadcast("late", DATA, WAIT)))
                    .hasMessageEndingWith("within 200 ms");
            released.complete(null);
            client.broadcast("next", DATA);
            assertThat(daemon.topics()).containsExactly("next");
        }
    }

    @Test
    void theConnectionSurvivesADeadline() {
        daemon.on(BROADCAST, (request, connection) -> {
            released.join();
            daemon.store(request, connection);
        });
        try (RumorClient client = connect()) {
            assertTimesOut(ErrorCode.OUTCOME_UNKNOWN, () -> client.broadcast("", DATA, WAIT));
            released.complete(null);
            assertThat(client.broadcast("", DATA).number()).isEqualTo(2);
        }
    }

    @Test
    void theDaemonGetsOnlyTheRestOfTheTime() {
        List<ClientRequest> requests = new CopyOnWriteArrayList<>();
        Duration within = Duration.ofMinutes(1);
        try (RumorClient client = connect()) {
            // The second request has room only after the answer to the first one.
            Thread caller = Thread.currentThread();
            daemon.on(BROADCAST, (request, connection) -> {
                requests.add(request);
                if (requests.size() == 1) {
                    await().during(WITHIN).until(() -> caller.getState() == Thread.State.TIMED_WAITING);
                }
                daemon.store(request, connection);
            });
            client.broadcastAsync("", List.of(new byte[2 << 20]));
            client.broadcast("", DATA, Wait.all(within));
        }
        assertThat(requests.get(1).getBroadcast().getWait().getWithinMs())
                .isLessThanOrEqualTo((int) within.minus(WITHIN).toMillis());
    }

    @Test
    void aConsumerStartsWithoutALeaseAndCloses() {
        daemon.on(READ, (request, connection) -> {
            connection.reply(request, FakeDaemon.emptyBatch(FakeDaemon.CURSOR));
            released.join();
        });
        try (RumorClient client = connect();
                RunningConsumer purge = client.consume(ConsumerOptions.of("purge"), record -> {}, () -> {})) {
            daemon.onConnect(connection -> released.join());
            assertThat(purge.isConnected()).isFalse();
        }
    }
}
