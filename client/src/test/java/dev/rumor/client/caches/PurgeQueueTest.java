package dev.rumor.client.caches;

import static dev.rumor.client.caches.FakeCacheNode.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.caches.FakeCacheNode.Request;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The clock of the queue advances only when a test says so.
class PurgeQueueTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final RumorException AWAY = RumorException.of(ErrorCode.UNREACHABLE, "cannot reach the daemon");

    private final FakeCacheNode node = new FakeCacheNode();
    private final AtomicLong clock = new AtomicLong(-7_000);
    private final PurgeQueue queue = new PurgeQueue("rows", node, clock::get, () -> Long.MAX_VALUE);

    @AfterEach
    void close() {
        queue.close();
    }

    /// Returns when the keys are in the queue.
    private CompletableFuture<Void> purge(String... keys) {
        AtomicReference<Thread> caller = new AtomicReference<>();
        CompletableFuture<Void> result = CompletableFuture.runAsync(
                () -> queue.purge(List.of(keys), MINUTE), task -> caller.set(DaemonThreads.start("caller", task)));
        patiently().until(() -> result.isDone() || caller.get().getState() == Thread.State.TIMED_WAITING);
        return result;
    }

    private void abandon(List<String> keys) {
        assertThatThrownBy(() -> queue.purge(keys, Duration.ofMillis(1))).isInstanceOf(RumorException.class);
    }

    /// Lets a request fail, and advances the clock until the next one.
    private Request afterFailure(Request request, RumorException failure) throws InterruptedException {
        request.fail(failure);
        patiently().until(() -> {
            clock.addAndGet(10);
            return !node.requests.isEmpty();
        });
        return node.nextRequest();
    }

    @Test
    void concurrentPurgesTravelTogetherAfterTheOpenRequest() throws InterruptedException {
        CompletableFuture<Void> first = purge("a");
        Request open = node.nextRequest();
        List<CompletableFuture<Void>> later = List.of(purge("a", "b"), purge("b", "c"));
        open.answer("handled");
        first.join();
        Request next = node.nextRequest();
        assertThat(next.keys()).containsExactly("a", "b", "c");
        assertThat(later).noneMatch(CompletableFuture::isDone);
        next.answer("handled");
        later.forEach(CompletableFuture::join);
    }

    @Test
    void aSlowRequestDelaysTheNextOneByAQuarterOfASecond() throws InterruptedException {
        abandon(List.of("a"));
        assertThat(node.nextRequest().within()).isEqualTo(Duration.ofMillis(9_500));
        purge("b");
        clock.addAndGet(250);
        assertThat(node.nextRequest().within()).isEqualTo(MINUTE.minusMillis(750));
    }

    @Test
    void aStoredPurgeFailsWithoutConfirmationAndIsNotRepeated() throws InterruptedException {
        CompletableFuture<Void> result = purge("a");
        node.nextRequest().answer("unknown");
        assertThatThrownBy(result::join).hasMessageContaining("is stored, but handled on only 0 of 1 hosts");
        purge("b");
        assertThat(node.nextRequest().keys()).containsExactly("b");
    }

    @Test
    void aCallerWaitsThroughAShortOutage() throws InterruptedException {
        CompletableFuture<Void> result = purge("a");
        Request repeated = afterFailure(node.nextRequest(), AWAY);
        assertThat(repeated.keys()).containsExactly("a");
        repeated.answer("handled");
        assertThat(result).succeedsWithin(MINUTE);
    }

    @Test
    void afterFiveSecondsCallersFailAtOnceUntilTheNextAnswer() throws InterruptedException {
        CompletableFuture<Void> waiting = purge("a");
        Request repeated = afterFailure(node.nextRequest(), AWAY);
        clock.addAndGet(5_000);
        repeated.fail(AWAY);
        assertThatThrownBy(waiting::join).cause().isSameAs(AWAY);
        assertThatThrownBy(purge("b")::join).cause().isSameAs(AWAY);

        clock.addAndGet(1_000);
        Request stored = node.nextRequest();
        assertThat(stored.keys()).containsExactly("a", "b");
        stored.answer("handled");
        queue.flush(MINUTE.toMillis(), text -> {});
        CompletableFuture<Void> later = purge("c");
        node.nextRequest().answer("handled");
        assertThat(later).succeedsWithin(MINUTE);
    }

    @Test
    void aRefusalFailsAtOnceButIsRepeated() throws InterruptedException {
        RumorException denied = RumorException.of(ErrorCode.DENIED, "permission denied");
        CompletableFuture<Void> result = purge("a");
        assertThat(afterFailure(node.nextRequest(), denied).keys()).containsExactly("a");
        assertThatThrownBy(result::join).cause().isSameAs(denied);
    }

    @Test
    void aFullQueueBecomesOneClear() throws InterruptedException {
        List<String> full = IntStream.range(0, 4_096).mapToObj(k -> "k" + k).toList();
        abandon(List.of("first"));
        Request open = node.nextRequest();
        for (List<String> keys : List.of(full, List.of("x".repeat(500_000)), List.of(""))) {
            abandon(keys);
            abandon(List.of("more"));
            open.answer("handled");
            open = node.nextRequest();
            assertThat(open.keys()).containsExactly("");
        }
    }

    @Test
    void aFlushSkipsThePauseAndReportsOnlyALoss() throws InterruptedException {
        List<String> log = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> refused = purge("a");
        node.nextRequest().fail(RumorException.of(ErrorCode.DENIED, "permission denied"));
        assertThat(refused).failsWithin(MINUTE);
        queue.flush(0, log::add);
        node.nextRequest().answer("handled");
        queue.flush(MINUTE.toMillis(), log::add);
        assertThat(log).singleElement().asString().contains("the cache rows may be lost", "permission denied");
    }

    @Test
    void closingFailsTheQueuedCallers() throws InterruptedException {
        purge("a");
        node.nextRequest();
        CompletableFuture<Void> queued = purge("b");
        queue.close();
        assertThatThrownBy(queued::join).hasMessageEndingWith("the client was closed");
    }
}
