package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.RunningConsumer;
import dev.rumor.client.Wait;
import dev.rumor.client.WatchedValues;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The consumers and watches of the embedded node `n1`, and those of a client of it.
class ApplicationLeasesTest {

    private static final ConsumerOptions DURABLE = ConsumerOptions.of("purge", "cache.*");
    private static final ConsumerOptions TEMPORARY = DURABLE.temporary();
    private static final byte[] DATA = "/prices".getBytes(UTF_8);

    private final TestNodes nodes = new TestNodes();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<AutoCloseable> programs = new ArrayList<>();
    private final List<BooleanSupplier> connected = new ArrayList<>();

    private Rumor n1;
    private RumorClient client;

    @BeforeEach
    void start() throws IOException {
        n1 = nodes.startThree().getFirst();
        client = RumorClient.connect(n1.address(), TestTimeout.LIMIT);
    }

    @AfterEach
    void stop() throws Exception {
        released.complete(null);
        closePrograms();
        client.close();
        nodes.close();
    }

    private void closePrograms() throws Exception {
        for (AutoCloseable each : programs) {
            each.close();
        }
    }

    private void keep(RunningConsumer consumer) {
        programs.add(consumer);
        connected.add(consumer::isConnected);
    }

    private void consume(Consumer<ReceivedRecord> onRecord, Runnable onGap) {
        keep(n1.consume(TEMPORARY, onRecord, onGap));
        keep(client.consume(TEMPORARY, onRecord, onGap));
    }

    private void watch(Consumer<Map<String, KeyValue>> onChange) {
        for (WatchedValues each :
                List.of(n1.watchValues("flags/", "shop", onChange), client.watchValues("flags/", "shop", onChange))) {
            programs.add(each);
            connected.add(each::isConnected);
        }
    }

    private void awaitConnected(boolean expected) {
        await().untilAsserted(() ->
                assertThat(connected).extracting(BooleanSupplier::getAsBoolean).containsOnly(expected));
    }

    private Rumor sender() {
        return nodes.all().get(1);
    }

    private Handling purge(Duration within) {
        return sender().broadcastHandled("cache.pages", DATA, within).join();
    }

    private Handling change(Duration within) {
        return sender().awaitHandling(sender().set("flags/a", DATA).join(), within)
                .join();
    }

    @Test
    void onlyAMajorityHasLeases() {
        consume(_ -> {}, () -> {});
        watch(_ -> {});
        awaitConnected(true);

        // These nodes do not leave, so they remain members.
        nodes.all()
                .subList(1, 3)
                .forEach(each -> AssembledNode.of(each).tcp().close().join());
        awaitConnected(false);
    }

    @Test
    void aStuckFunctionLosesItsLeaseAndStillCounts() {
        consume(_ -> released.join(), () -> {});
        watch(values -> values.forEach((_, _) -> released.join()));
        awaitConnected(true);

        RecordId record = sender().broadcast("cache.pages", DATA).join();
        RecordId write = sender().set("flags/a", DATA).join();
        awaitConnected(false);
        for (RecordId id : List.of(record, write)) {
            assertThat(sender().awaitHandling(id, Duration.ofSeconds(1)).join().isHandled())
                    .isFalse();
        }

        released.complete(null);
        awaitConnected(true);
        for (RecordId id : List.of(record, write)) {
            Handling result = sender().awaitHandling(id, TestTimeout.LIMIT).join();
            assertThat(Handling.handledProcesses(result.orThrow().consumers())).isEqualTo(2);
        }
    }

    /// The node has applied the end when `close` returns, while a lease would last at least four more seconds.
    @Test
    void aClosedProcessDelaysNoWait() throws Exception {
        sender().consume(TEMPORARY, _ -> {}, () -> {});
        sender().watchValues("flags/", "shop");
        consume(_ -> {}, () -> {});
        watch(_ -> {});
        programs.add(n1.consume(TEMPORARY));
        programs.add(client.consume(TEMPORARY));
        awaitConnected(true);

        closePrograms();
        assertThat(connected).noneMatch(BooleanSupplier::getAsBoolean);
        assertThat(n1.consumers("").join()).isEmpty();
        assertThat(client.jobs("")).isEmpty();
        assertThat(purge(TestTimeout.LIMIT).orThrow().handledHosts()).isEqualTo(1);
        assertThat(change(TestTimeout.LIMIT).orThrow().handledHosts()).isEqualTo(1);
    }

    @Test
    void aTakeoverMovesTheLease() {
        RunningConsumer first = client.consume(DURABLE, _ -> {}, () -> {});
        programs.add(first);
        await().until(first::isConnected);

        keep(client.consume(DURABLE, _ -> {}, () -> {}));
        purge(TestTimeout.LIMIT).orThrow();
        assertThat(first.isConnected()).isFalse();
        awaitConnected(true);
    }

    @Test
    void aNodeThatStopsEndsTheLeasesOfItsApplication() {
        RunningConsumer purge = n1.consume(TEMPORARY, _ -> released.join(), () -> {});
        WatchedValues flags = n1.watchValues("flags/", "shop", values -> values.forEach((_, _) -> released.join()));
        await().until(() -> purge.isConnected() && flags.isConnected());
        n1.broadcast("cache.pages", DATA).join();
        n1.set("flags/a", DATA).join();

        n1.close();
        assertThat(purge.isConnected()).isFalse();
        assertThat(flags.isConnected()).isFalse();
    }

    @Test
    void aGapFollowsTheFailureOfATemporaryConsumer() {
        AtomicBoolean fails = new AtomicBoolean(true);
        List<String> calls = new CopyOnWriteArrayList<>();
        consume(_ -> failIf(fails.get(), () -> calls.add("record")), () -> {
            released.join();
            calls.add("gap");
        });
        awaitConnected(true);

        assertThat(purge(TestTimeout.LIMIT).consumers())
                .extracting(ConsumerResult::state)
                .containsExactly(ConsumerResult.State.FAILED);
        await().until(() -> calls.size() == 2);
        awaitConnected(false);
        fails.set(false);
        RecordId later = sender().broadcast("cache.pages", DATA).join();

        released.complete(null);
        sender().awaitHandling(later, TestTimeout.LIMIT).join().orThrow();
        assertThat(calls)
                .startsWith("record", "record", "gap")
                .endsWith("record")
                .hasSize(6);
        awaitConnected(true);
    }

    @Test
    void aDurableConsumerRepeatsAFailedRecord() {
        AtomicBoolean fails = new AtomicBoolean(true);
        List<RecordId> calls = new CopyOnWriteArrayList<>();
        AtomicBoolean hadGap = new AtomicBoolean();
        keep(client.consume(
                DURABLE, record -> failIf(fails.get(), () -> calls.add(record.id())), () -> hadGap.set(true)));

        RecordId first = n1.broadcast("cache.pages", DATA).join();
        RecordId second = n1.broadcast("cache.pages", DATA).join();
        await().until(() -> calls.size() > 1);
        assertThat(calls).containsOnly(first);
        assertThat(n1.handling(first).join().consumers().getFirst().description())
                .contains("failing", "IllegalStateException: interrupted");

        fails.set(false);
        n1.awaitHandling(second, TestTimeout.LIMIT).join().orThrow();
        assertThat(n1.handling(first).join().isHandled()).isTrue();
        assertThat(hadGap).isFalse();
    }

    /// Fails like a function whose wait was interrupted.
    private static void failIf(boolean fails, Runnable before) {
        before.run();
        if (fails) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted");
        }
    }

    @Test
    void theWaitsOfANodeThatHangsEnd() {
        RecordId stored = n1.broadcast("cache.pages", DATA).join();
        Duration within = Duration.ofMillis(100);
        AssembledNode.of(n1).tcp().loop().execute(released::join);

        for (CompletableFuture<?> wait : List.of(
                n1.broadcast("cache.pages", DATA, Wait.all(within)),
                n1.broadcastHandled("cache.pages", DATA, within),
                n1.write(List.of(KeyChange.set("a", DATA)), Wait.all(within)),
                n1.awaitHandling(stored, within))) {
            await().until(wait::isDone);
            assertThatThrownBy(wait::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            RumorException.class,
                            late -> assertThat(late.code()).isEqualTo(ErrorCode.OUTCOME_UNKNOWN));
        }
    }
}
