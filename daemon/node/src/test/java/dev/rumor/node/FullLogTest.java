package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Revert;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Writers that are faster than their cluster.
class FullLogTest {

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private List<Rumor> start(int count, String bytes, String hard, boolean isDurable) throws IOException {
        for (int k = 1; k <= count; k++) {
            Map<String, String> settings = new HashMap<>(Map.of("retain-bytes", bytes, "retain-hard", hard));
            if (isDurable) {
                settings.putAll(Map.of(
                        "ephemeral",
                        "false",
                        "data-dir",
                        directory.resolve("n" + k).toString()));
            }
            if (k > 1) {
                settings.put("seeds", TestNodes.address(nodes.all().getFirst()));
            }
            nodes.start("n" + k, settings);
        }
        await().until(() -> nodes.all().stream().allMatch(each -> TestNodes.seesCompleteCluster(each, count)));
        return nodes.all();
    }

    private static RumorClient connect(Rumor node) {
        return RumorClient.connect(node.address(), TestTimeout.LIMIT);
    }

    private static void broadcastBurst(Rumor node, int batches) {
        try (RumorClient client = connect(node)) {
            List<byte[]> lines = Collections.nCopies(180, new byte[1_000]);
            List<CompletableFuture<Acknowledgement>> sent = IntStream.range(0, batches)
                    .mapToObj(k -> client.broadcastAsync("", lines))
                    .toList();
            assertThat(sent).allSatisfy(each -> assertThat(each.join().count()).isEqualTo(180));
        }
    }

    @Test
    void aSmallLogAcceptsBurstsOfRecordsAndKeysWhileAMajorityRuns() throws IOException {
        List<Rumor> cluster = start(3, "128KiB", "256KiB", true);
        Rumor writer = cluster.get(1);
        broadcastBurst(writer, 9);
        cluster.get(2).close();
        broadcastBurst(writer, 9);
        for (int k = 0; k < 60; k++) {
            writer.set("key", new byte[15_000]).join();
        }
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int k = 0; k < 100; k++) {
            writes.add(writer.set("key" + k, new byte[10_000]));
        }
        writes.forEach(CompletableFuture::join);
        await().untilAsserted(() -> assertThat(cluster.getFirst().list("key")).hasSize(101));
    }

    /// The log keeps unread broadcasts only until it is halfway between its limits.
    @ParameterizedTest
    @CsvSource({"1, 100000", "100, 1000", "300, 1000", "4000, 16"})
    void broadcastsThatTheLogCannotHoldAreRefusedAsAWhole(int count, int bytes) throws IOException {
        Rumor node = start(1, "64KiB", "128KiB", false).getFirst();
        List<byte[]> payloads = Collections.nCopies(count, new byte[bytes]);
        try (RumorClient client = connect(node)) {
            assertTooLarge(client.broadcastAsync("", payloads), "98304 (halfway between --retain-bytes and");
            assertThat(client.status().records()).isZero();
        }
    }

    @Test
    void anEmbeddedNodeRefusesWritesThatTheLogCannotHold() throws IOException {
        Rumor node = start(1, "64KiB", "128KiB", false).getFirst();
        List<KeyChange> changes = List.of(KeyChange.set("a", new byte[70_000]), KeyChange.set("b", new byte[70_000]));
        assertTooLarge(node.write(changes, "", Wait.local()), "131072 (--retain-hard)");
        assertTooLarge(node.startRollout(RolloutPlan.of(changes)), "131072 (--retain-hard)");
        assertTooLarge(node.set("a", new byte[140_000]), "131072 (--retain-hard)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node.broadcast("", new byte[100_000]))
                .withMessageContaining("98304");
        assertThatIllegalArgumentException().isThrownBy(() -> node.broadcast("", new byte[100_000], Wait.local()));
        assertThat(node.list("")).isEmpty();
        assertThat(node.rollouts()).isEmpty();
        node.set("a", new byte[120_000]).join();
    }

    @Test
    void aRevertThatIsLargerThanTheLogIsDivided() throws IOException {
        Rumor node = start(1, "64KiB", "128KiB", false).getFirst();
        List.of("a", "b").forEach(key -> node.set(key, new byte[70_000]).join());
        Instant time = node.get("b").orElseThrow().time();
        await().until(() -> Instant.now().isAfter(time.plusMillis(2)));
        List.of("a", "b").forEach(key -> node.delete(key).join());
        Revert revert = Revert.ofPrefix("", time);
        node.revert(revert.plan(node.planRevert(revert).join().plan().id())).join();
        assertThat(node.list("")).hasSize(2);
    }

    @Test
    void singleBroadcastsAreNotCombinedIntoARequestThatIsTooLarge() throws IOException {
        Rumor node = start(1, "64KiB", "128KiB", false).getFirst();
        CompletableFuture<Void> released = new CompletableFuture<>();
        node.host().tcp().loop().execute(released::join);
        var sent = IntStream.range(0, 400)
                .mapToObj(k -> node.broadcast("", new byte[1_000]))
                .toList();
        released.complete(null);
        assertThat(sent).allSatisfy(each -> assertThat(each).succeedsWithin(TestTimeout.LIMIT));
    }

    private static void assertTooLarge(CompletableFuture<?> result, String limit) {
        assertThatThrownBy(result::join)
                .hasMessageContaining("the limit is " + limit)
                .cause()
                .isInstanceOfSatisfying(
                        RumorException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.TOO_LARGE));
    }

    /// The node refuses requests if more than 32 MiB wait for room.
    @Test
    void theApplicationAndManyClientsWaitInsteadOfBeingRefused() throws Exception {
        Rumor writer = start(2, "2MiB", "4MiB", false).getFirst();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> writes = new ArrayList<>();
            for (int k = 0; k < 20; k++) {
                writes.add(threads.submit(() -> broadcastBurst(writer, 12)));
            }
            byte[] payload = new byte[100_000];
            for (int k = 0; k < 500; k++) {
                writes.add(writer.broadcast("", payload));
                writes.add(writer.set("key", payload));
            }
            for (Future<?> write : writes) {
                assertThat(write).succeedsWithin(TestTimeout.LIMIT);
            }
        }
    }

    @Test
    void noBroadcastOfASequenceIsStoredAfterARefusedOne() throws Exception {
        Rumor node = start(1, "64KiB", "128KiB", false).getFirst();
        List<byte[]> small = List.of(new byte[1]);
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (RumorClient client = connect(node)) {
            client.broadcastInSequence("", small, Wait.local()).join();
            node.host().tcp().loop().execute(released::join); // the client sends all requests before it gets an answer
            var before = client.broadcastInSequence("", small, Wait.local());
            var refused = client.broadcastInSequence("", List.of(new byte[200_000]), Wait.local());
            var later = client.broadcastInSequence("", small, Wait.local());
            var independent = client.broadcastAsync("", small);
            var last = client.broadcastInSequence("", small, Wait.local());
            released.complete(null);

            assertThat(before.join().count()).isOne();
            assertThatThrownBy(refused::join).hasMessageContaining("the limit is 98304");
            assertThatThrownBy(later::join).hasMessageContaining("an earlier broadcast has failed");
            assertThatThrownBy(last::join).hasMessageContaining("an earlier broadcast has failed");
            assertThat(independent.join().count()).isOne();
            assertThat(client.status().records()).isEqualTo(3);
        } finally {
            released.complete(null);
        }
    }
}
