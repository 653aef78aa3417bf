package dev.rumor.commands;

import static dev.rumor.commands.RunningCommand.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RunningConsumer;
import dev.rumor.commands.RunningCommand.Result;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import dev.rumor.protocol.cluster.Details;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The purges of `n1` in a cluster of three. Temporary consumers stand for the caches.
class PurgeCommandTest {

    /// No test can wait for this limit.
    private static final Duration DAY = Duration.ofDays(1);

    private final TestNodes nodes = new TestNodes();
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<String> purged = new CopyOnWriteArrayList<>();

    private Rumor n1;
    private Rumor n2;
    private Rumor n3;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        n1 = nodes.startDurable("n1", home, "max-payload", "1024");
        n2 = nodes.startDurable("n2", home, "seeds", TestNodes.address(n1));
        n3 = nodes.startDurable("n3", home, "seeds", TestNodes.address(n1));
        await().until(() -> nodes.all().stream().allMatch(each -> TestNodes.seesCompleteCluster(each, 3)));
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
        nodes.close();
    }

    private RunningConsumer consume(Rumor node, ConsumerOptions options) {
        RumorClient client = RumorClient.connect(node.address(), TestTimeout.LIMIT);
        RunningConsumer consumer =
                client.consume(options, record -> purged.add(record.text().orElseThrow()), () -> {});
        open.addAll(List.of(client, consumer));
        await().until(consumer::isConnected);
        return consumer;
    }

    private RunningConsumer startCache(Rumor node) {
        return consume(node, ConsumerOptions.of("caches", "cache.rows").temporary());
    }

    private Handling purge(List<String> keys) throws Exception {
        return n1.purge("rows", keys, DAY).get(TestTimeout.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void eachProcessGetsEachKey() {
        startCache(n2);
        startCache(n2);
        Result result = run(n1, "purge rows a b --within 2m");

        assertThat(result.out()).as(result.err()).isEqualTo("handled on 1 of 1 hosts (2 processes)\n");
        assertThat(purged).containsExactlyInAnyOrder("a", "a", "b", "b");
    }

    @Test
    void aCacheThatNoProcessHasIsPurged() {
        Result result = run(n1, "purge rows a --json --within 2m");

        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("\"handled\":true", "\"processes\":0");
        assertThat(result.err()).contains("no process has the cache 'rows'");
    }

    @Test
    void aStoppedDurableConsumerDelaysNoPurge() throws Exception {
        consume(n3, ConsumerOptions.of("audit", "*")).close();
        startCache(n2);

        assertThat(purge(List.of("a")).orThrow().consumers())
                .extracting(ConsumerResult::host)
                .containsExactly("n2");
    }

    @Test
    void keysThatNoBatchCanNameClearTheCache() throws Exception {
        startCache(n2);
        purge(IntStream.rangeClosed(0, 4096).mapToObj(String::valueOf).toList()).orThrow();
        purge(List.of("a", "\ud800")).orThrow();
        purge(List.of("a", "b".repeat(1025))).orThrow();
        assertThat(run(n1, "purge rows --all --within 2m").code()).isZero();

        assertThat(purged).containsExactly("", "", "", "");
    }

    @Test
    void aPurgeNamesAnAbsentHostWithoutWaitingForIt() throws Exception {
        startCache(n2);
        startCache(n3);
        n3.close();

        assertThat(purge(List.of("a")).unhandled())
                .extracting(each -> each.host() + " " + each.description())
                .containsExactly("n3 unknown: the host is absent");
        assertThat(purged).contains("a");
        assertThat(run(n1, "purge rows a --within 1h").code()).isEqualTo(4);
    }

    /// After a restart, the caches of a host can be known earlier than its new entry in the member list.
    @Test
    void aPurgeWaitsForAConnectedHostThatIsStillListedAsStopped() throws Exception {
        startCache(n3);
        AssembledNode.of(n3).setDetail(Details.STOPPED, "true");
        await().until(() -> AssembledNode.of(n1).tcp().state().join().status().members().stream()
                .anyMatch(each -> each.member().hasStopped()));

        CompletableFuture<Handling> result = n1.purge("rows", List.of("a"), DAY);
        await().until(() -> purged.contains("a"));
        AssembledNode.of(n3).setDetail(Details.STOPPED, "");

        assertThat(result.get(TestTimeout.LIMIT.toSeconds(), TimeUnit.SECONDS).unhandled())
                .isEmpty();
    }

    @Test
    void aPurgeInAMinorityFailsWithoutWaitingForTheOthers() throws Exception {
        n2.close();
        n3.close();

        assertThat(purge(List.of("a")).consumers())
                .singleElement()
                .satisfies(only -> assertThat(only.description()).contains("only 1 of 3 members"));
    }

    @Test
    void aMissingOrEmptyKeyClearsNothing() {
        assertThat(run(n1, "purge rows").err()).contains("purge needs either KEY or --all");
        assertThat(run(n1, "purge rows a --all").err()).contains("purge needs either KEY or --all");
        assertThat(run(n1, "purge rows", "").err()).contains("KEY must not be empty");
        assertThat(run(n1, "purge ro/ws a").err()).contains("the name of a cache must be 1 to 64");
    }
}
