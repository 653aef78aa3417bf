package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that subscribers, and functions that an application adds to a future, can block and can call the node.
///
/// If a function blocks the event loop because of a bug, `close` never returns. Therefore each method runs on a
/// separate thread, so that JUnit can end the test.
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
class CallbacksTest {

    private static final byte[] HELLO = "hello".getBytes(UTF_8);

    private final TestNodes nodes = new TestNodes();

    @AfterEach
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
    void closeAll() {
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallerCanReuseItsArrayBeforeTheKeyIsStored(boolean isRollout) throws IOException {
        Rumor node = nodes.start("n1");
        node.ready().join();
        CompletableFuture<Void> reused = new CompletableFuture<>();
        CompletableFuture<Void> loopIsBlocked = new CompletableFuture<>();
        node.broadcast("", HELLO, _ -> {
            loopIsBlocked.complete(null);
            reused.join();
        });
        loopIsBlocked.join();
        byte[] buffer = {1};

        RolloutPlan plan = RolloutPlan.of(List.of(KeyChange.set("k", buffer)))
                .stages("all")
                .soak(Duration.ZERO);
        CompletableFuture<?> stored = isRollout
                ? node.startRollout(plan).thenCompose(started -> node.awaitRolloutReport(started.id()))
                : node.set("k", buffer);
        buffer[0] = 2;
        reused.complete(null);

        stored.join();
        assertThat(node.get("k").orElseThrow().value()).containsExactly(1);
    }

    /// A method of the node that returns a future.
    record Action(String name, Function<Rumor, CompletableFuture<?>> of) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Action> actions() {
        return Stream.of(
                new Action("ready", Rumor::ready),
                new Action("broadcast", node -> node.broadcast("", HELLO)),
                new Action("broadcast that waits", node -> node.broadcast("", HELLO, Wait.all(Duration.ofSeconds(5)))));
    }

    @ParameterizedTest
    @MethodSource("actions")
    void aCallbackCanCallTheNodeAndWaitForIt(Action action) throws Exception {
        Rumor node = startSlowly();
        CompletableFuture<Long> records = action.of.apply(node).thenApply(done -> {
            node.broadcast("", HELLO).join();
            return node.status().records();
        });
        assertThat(records.get()).isPositive();
    }

    @ParameterizedTest
    @MethodSource("actions")
    void aCallbackCanCallANodeThatStops(Action action) throws Exception {
        Rumor node = startSlowly();
        CompletableFuture<?> called = action.of.apply(node).handle((done, stopped) -> {
            node.close();
            return stopped;
        });
        node.close();
        assertThat(called.get()).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("actions")
    void aCallbackThatBlocksDoesNotDelayOthers(Action action) throws Exception {
        Rumor node = startSlowly();
        CountDownLatch others = new CountDownLatch(2);
        action.of.apply(node).thenRun(others::countDown);
        CompletableFuture<Void> blocked = action.of.apply(node).thenRun(() -> waitFor(others));
        action.of.apply(node).thenRun(others::countDown);
        blocked.get();
    }

    @Test
    void aSubscriberCanCallTheNodeAndWaitForIt() throws Exception {
        Rumor node = nodes.start("n1");
        CompletableFuture<RecordId> answered = new CompletableFuture<>();
        node.subscribe(record -> {
            if (record.topic().equals("question")) {
                answered.complete(node.broadcast("answer", HELLO).join());
                node.close();
            }
        });
        RecordId question = node.broadcast("question", HELLO).join();
        assertThat(answered.get().number()).isGreaterThan(question.number());
        node.ended().get();
    }

    @Test
    void aFutureOfAPastEventIsAlreadyDone() throws IOException {
        Rumor node = nodes.start("n1");
        node.ready().join();
        assertThat(node.ready()).isDone();
        node.close();
        assertThat(node.ended()).isDone();
    }

    /// Starts a node with an unreachable seed. It needs some time to become ready, so the tests can add
    /// functions to its futures before they complete.
    private Rumor startSlowly() throws IOException {
        return nodes.start("n1", Map.of("seeds", "127.0.0.1:1", "first", "true"));
    }

    private static void waitFor(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
