package dev.rumor.commands;

import static dev.rumor.commands.RunningCommand.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyValue;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RunningConsumer;
import dev.rumor.client.WatchedValues;
import dev.rumor.commands.RunningCommand.Result;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs commands against the watches and consumers of a Java client on `n1`, and of the embedded node `n2`.
class ApplicationCommandsTest {

    private static final String HANDLED = " --wait handled --within 2m";
    private static final Duration LONG = Duration.ofMinutes(2);

    private final TestNodes nodes = new TestNodes();
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<String> offered = new CopyOnWriteArrayList<>();

    @TempDir
    private Path home;

    private Rumor n1;
    private Rumor n2;
    private RumorClient client;
    private List<WatchedValues> flags;

    @BeforeEach
    void start() throws IOException {
        n1 = nodes.startDurable("n1", home.resolve("n1")).ready().join();
        n2 = nodes.start("n2", Map.of("seeds", n1.address().toString())).ready().join();
        await().until(() -> TestNodes.seesCompleteCluster(n1, 2) && TestNodes.seesCompleteCluster(n2, 2));
        run(n1, "set flags/checkout on --wait all");
        client =
                closeLater(RumorClient.connect(Map.of("RUMOR_NODE", n1.address().toString())));
        flags = List.of(
                closeLater(client.watchValues("flags/", "shop", check("n1"))),
                closeLater(client.watchValues("flags/", "shop", check("n1"))),
                closeLater(n2.watchValues("flags/", "shop", check("n2"))));
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        nodes.close();
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        open.add(resource);
        return resource;
    }

    private Consumer<Map<String, KeyValue>> check(String host) {
        return values -> values.values().forEach(value -> {
            String text = value.text().orElse("");
            offered.add(host + " " + text);
            if (!text.matches("on|off")) {
                throw new IllegalArgumentException("not a flag");
            }
        });
    }

    private void assertFlags(String value) {
        assertThat(flags).allSatisfy(each -> assertThat(each.get("checkout")).contains(value));
    }

    private Result deploy(String value) throws IOException {
        Path input = Files.createDirectories(home.resolve("input"));
        Files.writeString(input.resolve("checkout"), value);
        return run(n1, "deploy --prefix flags/ --soak 200ms --show-values " + input);
    }

    @Test
    void aWaitCoversEachProcess() {
        // A watch starts without a lease while a new cluster agrees on its version.
        await().until(() -> flags.stream().allMatch(WatchedValues::isConnected));
        assertFlags("on");
        Result result = run(n1, "set flags/checkout off" + HANDLED);

        assertThat(result.out()).as(result.err()).endsWith("handled on 2 of 2 hosts (3 processes)\n");
        assertFlags("off");
        await().untilAsserted(() -> assertThat(run(n1, "consumers").out())
                .containsPattern("shop +n1 +n1~\\S+ +running \\(2 processes\\)\nshop +n2 +n1~\\S+ +running\n"));
        client.awaitHandling(client.delete("flags/checkout"), LONG).orThrow();
        assertThat(flags).allMatch(each -> each.values().isEmpty() && each.isConnected());
    }

    @Test
    void aRefusedChangeFailsTheWaitAndKeepsTheValues() {
        assertThatThrownBy(() -> client.awaitHandling(client.set("flags/checkout", "maybe".getBytes(UTF_8)), LONG)
                        .orThrow())
                .hasMessageContainingAll(
                        "is stored, but handled on only 0 of 2 hosts",
                        "n1 job:shop failed: IllegalArgumentException: not a flag",
                        "n2 job:shop failed");
        assertFlags("on");

        try (RumorClient impatient = RumorClient.connect(n1.address(), Duration.ofSeconds(5))) {
            assertThatThrownBy(() -> impatient.watchValues("flags/", "shop", check("n1")))
                    .hasMessageContaining("has refused the current values: IllegalArgumentException: not a flag");
        }
        assertThat(run(n1, "set flags/checkout on" + HANDLED).code()).isZero();
    }

    @Test
    void aRefusedValueStopsADeploymentAtTheFirstHost() throws IOException {
        Result refused = deploy("maybe");

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.out() + refused.err())
                .contains("the job 'shop' failed: IllegalArgumentException: not a flag");
        assertThat(offered.stream().filter(each -> each.endsWith("maybe")).distinct())
                .hasSize(1);
        assertFlags("on");

        Result accepted = deploy("off");
        assertThat(accepted.code()).as(accepted.out() + accepted.err()).isZero();
        assertFlags("off");
    }

    @Test
    void requestsAndWatchesContinueAfterARestartOfTheDaemon() throws IOException {
        String address = n1.address().toString();
        n1.close();
        await().until(() -> flags.stream().noneMatch(WatchedValues::isConnected));
        n1 = nodes.startDurable("n1", home.resolve("n1"), "listen", address)
                .ready()
                .join();
        await().until(() -> flags.stream().allMatch(WatchedValues::isConnected));

        client.awaitHandling(client.set("flags/checkout", "off".getBytes(UTF_8)), LONG)
                .orThrow();
        assertFlags("off");
    }

    @Test
    void aFunctionThatThrowsFailsItsRecordAndCausesAGap() {
        List<String> purged = new CopyOnWriteArrayList<>();
        Consumer<ReceivedRecord> purge = record -> purged.add(record.text().orElseThrow());
        ConsumerOptions options = ConsumerOptions.of("purge", "cache.*").temporary();
        AtomicInteger gaps = new AtomicInteger();
        List<RunningConsumer> consumers = List.of(
                closeLater(client.consume(options, purge, gaps::incrementAndGet)),
                closeLater(n2.consume(options, purge, gaps::incrementAndGet)));

        assertThatThrownBy(() -> client.broadcastHandled("cache.pages", new byte[] {-1}, LONG)
                        .orThrow())
                .hasMessageContainingAll("n1 purge failed: NoSuchElementException", "n2 purge failed");
        client.broadcastHandled("cache.pages", "/prices".getBytes(UTF_8), LONG).orThrow();
        assertThat(purged).containsExactly("/prices", "/prices");
        assertThat(gaps).hasValue(2);
        await().untilAsserted(() -> assertThat(consumers).allMatch(RunningConsumer::isConnected));
        assertThatThrownBy(
                        () -> client.broadcastHandled("news", new byte[0], LONG).orThrow())
                .hasMessageEndingWith("no program uses it");
    }

    @Test
    void aBroadcastCountsTheProcessesOfEachHost() {
        ConsumerOptions options = ConsumerOptions.of("purge", "cache.*").temporary();
        closeLater(client.consume(options, _ -> {}, () -> {}));
        for (int k = 0; k < 3; k++) {
            closeLater(n2.consume(options, _ -> {}, () -> {}));
        }

        assertThat(run(n1, "broadcast --topic cache.pages /prices" + HANDLED).out())
                .endsWith("handled on 2 of 2 hosts (4 processes)\n");
    }

    @Test
    void aGapIsRepeatedUntilItsFunctionSucceeds() {
        // A consumer gets a gap when it gives up a topic whose records are waiting.
        client.consume(ConsumerOptions.of("purge", "old.*")).close();
        client.broadcast("old.pages", new byte[0]);
        AtomicInteger gaps = new AtomicInteger();
        AtomicBoolean canClear = new AtomicBoolean();
        RunningConsumer purge = closeLater(client.consume(ConsumerOptions.of("purge", "cache.*"), _ -> {}, () -> {
            gaps.incrementAndGet();
            if (!canClear.get()) {
                throw new IllegalStateException("busy");
            }
        }));
        await().until(() -> gaps.get() > 1);

        assertThat(purge.isConnected()).isFalse();
        Handling blocked = client.broadcastHandled("cache.pages", new byte[0], Duration.ofMillis(300));
        assertThat(blocked.isHandled()).isFalse();
        canClear.set(true);
        client.awaitHandling(blocked.id(), LONG).orThrow();
        await().until(purge::isConnected);
    }
}
