package dev.rumor.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RecordId;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that has never reached its cluster says that it does not know, through all front ends.
@Tag("node")
class UnjoinedNodeTest {

    private static final byte[] VALUE = "value".getBytes(UTF_8);

    private final List<DaemonNode> nodes = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.forEach(DaemonNode::close);
    }

    private DaemonNode start(String name, String... settings) throws IOException {
        Map<String, String> all =
                new HashMap<>(Map.of("name", name, "listen", ReservedPorts.address(), "http", "127.0.0.1:0"));
        for (int k = 0; k < settings.length; k += 2) {
            all.put(settings[k], settings[k + 1]);
        }
        if (!all.containsKey("ephemeral")) {
            all.put("data-dir", directory.resolve(name).toString());
        }
        DaemonNode node = DaemonNode.start(ProgramSettings.config(all), NodeObserver.NONE);
        nodes.add(node);
        node.rumor().ready().join();
        return node;
    }

    private static String address(DaemonNode node) {
        return node.rumor().address().toString();
    }

    /// A node that answers, but refuses all nodes of this test.
    private String otherCluster() throws IOException {
        return address(start("other", "cluster", "other", "ephemeral", "true"));
    }

    private static HttpResponse<String> get(DaemonNode node, String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://" + node.httpAddress().orElseThrow() + path);
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private static void awaitReady(DaemonNode node) {
        await().until(() -> get(node, "/ready").statusCode() == 200);
    }

    @Test
    void aRefusedNodeAcceptsOnlyPlainWrites() throws Exception {
        DaemonNode node = start("n1", "seeds", otherCluster());
        List<FrontEnd> frontEnds = List.of(
                new JavaFrontEnds.Client(RumorClient.connect(node.rumor().address(), TestTimeout.LIMIT)),
                new HttpFrontEnd(node.httpAddress().orElseThrow(), ""),
                new JavaFrontEnds.Embedded(node.rumor()));
        Duration within = Duration.ofMillis(100);
        List<ThrowingCallable> requests = new ArrayList<>();
        for (FrontEnd each : frontEnds) {
            String own = "own/" + frontEnds.indexOf(each);
            each.write(KeyChange.set(own, VALUE), Wait.local());
            RecordId id = node.rumor().broadcast("", VALUE).join();
            requests.add(() -> each.receipts(id));
            assertThat(each.get(own)).contains("value");
            requests.add(() -> each.get("unknown"));
            requests.add(() -> each.list(""));
            requests.add(() -> each.write(KeyChange.set("k", VALUE).ifAbsent(), Wait.local()));
            requests.add(() -> each.write(KeyChange.set("k", VALUE).ttl(Duration.ofDays(1)), Wait.local()));
            requests.add(() -> each.write(KeyChange.set("k", VALUE), Wait.all(within)));
            requests.add(() -> each.broadcast("", "x", Wait.all(within)));
            requests.add(() -> each.broadcast("", "x", Wait.majority(within)));
        }
        CompletableFuture<String> watched = new CompletableFuture<>();
        try (KeyWatch watch =
                KeyWatch.open("", "", List.of(node.rumor().address()), TestTimeout.LIMIT, watched::complete)) {
            Thread.startVirtualThread(() -> watched.complete("the watcher has an event: " + watch.hasNext()));
            assertAllAreNotReady(requests);
            assertThat(watched.get()).contains("has not synchronised", "trying again");
        }
        frontEnds.forEach(FrontEnd::close);
        assertThat(node.rumor().status().records()).isEqualTo(6);
        assertThat(get(node, "/ready").statusCode()).isEqualTo(503);
    }

    @Test
    void statusDoctorAndRefusalsNameTheSeedThatDoesNotAnswer() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String dead = "127.0.0.1:" + silent.getLocalPort();
            DaemonNode node = start("n2", "seeds", address(start("n1", "seeds", dead)) + "," + dead);
            await().until(() -> node.rumor().status().awaitedSeeds().equals(List.of(dead)));

            try (RumorClient client = RumorClient.connect(node.rumor().address(), TestTimeout.LIMIT)) {
                assertThat(client.status().awaitedSeeds()).containsExactly(dead);
            }
            assertThat(get(node, "/v1/status").body()).contains("\"awaited_seeds\":[\"" + dead + "\"]");
            assertThat(get(node, "/v1/doctor").body()).contains("no answer from " + dead, "--first");
            assertThat(get(node, "/v1/keys/unknown").body()).contains("no answer from " + dead);
            assertThat(node.rumor().versions().cluster()).isEqualTo("0.7");
        }
    }

    /// Each request waits for some seconds, so they run at the same time.
    private static void assertAllAreNotReady(List<ThrowingCallable> requests) throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> results = new ArrayList<>();
            for (ThrowingCallable request : requests) {
                results.add(threads.submit(() -> assertThatThrownBy(request)
                        .as("request %d", requests.indexOf(request))
                        .hasMessageContaining("has not synchronised")
                        .isInstanceOfSatisfying(
                                FrontEnd.Failure.class,
                                failure -> assertThat(failure.code).isEqualTo(ErrorCode.NOT_READY))));
            }
            for (Future<?> result : results) {
                result.get();
            }
        }
    }

    @Test
    void aDirectoryThatHasNeverKnownAMemberMustJoinWhenItGetsSeeds() throws Exception {
        DaemonNode alone = start("n1");
        alone.rumor().set("local", VALUE).join();
        assertThat(get(alone, "/v1/keys/unknown").statusCode()).isEqualTo(404);
        assertThat(get(alone, "/ready").headers().firstValue("Rumor-Out-Of-Contact"))
                .isEmpty();
        alone.close();

        String unreachable = otherCluster();
        DaemonNode waiting = start("n1", "seeds", unreachable);
        assertThat(get(waiting, "/ready").statusCode()).isEqualTo(503);
        waiting.close();

        awaitReady(start("n1", "seeds", unreachable, "first", "true"));
    }

    @Test
    void aMemberThatRestartsAloneServesItsKeysAndReportsTheLostContact() throws Exception {
        DaemonNode first = start("n1");
        first.rumor().set("key", VALUE).join();
        DaemonNode second = start("n2", "seeds", address(first));
        awaitReady(second);
        assertThat(get(second, "/v1/keys/key").headers().firstValue("Rumor-Out-Of-Contact"))
                .isEmpty();
        first.close();
        second.close();

        DaemonNode alone = start("n2", "seeds", otherCluster());
        awaitReady(alone);
        HttpResponse<String> response = get(alone, "/v1/keys/key");
        assertThat(response.body()).isEqualTo("value");
        assertThat(response.headers().firstValueAsLong("Rumor-Out-Of-Contact")).isPresent();
        assertThat(get(alone, "/v1/keys/unknown").statusCode()).isEqualTo(404);
        assertThat(get(alone, "/v1/status").body()).contains("\"synchronised\":true,\"out_of_contact_ms\":");
        await().until(() -> get(alone, "/metrics").body().matches("(?s).*\nrumor_out_of_contact_seconds [1-9].*"));
    }

    @Test
    void aNewClusterStartsWhenEachNodeHasReachedAllSeeds() throws Exception {
        // The seed of the second node is not synchronised, because its own seed refuses it.
        DaemonNode first = start("n1", "seeds", otherCluster());
        DaemonNode second = start("n2", "seeds", address(first));
        awaitReady(second);
        awaitReady(first);
        assertThat(first.rumor()
                        .broadcast("", VALUE, Wait.all(TestTimeout.LIMIT))
                        .join()
                        .reached())
                .isTrue();
    }

    @Test
    void theLastHolderOfRecordsDoesNotStopSilently() throws Exception {
        DaemonNode durable = start("n1");
        DaemonNode ephemeral = start("n2", "seeds", address(durable), "ephemeral", "true");
        awaitReady(ephemeral);
        await().until(() -> ephemeral.rumor().members().stream()
                .allMatch(each -> each.state().equals("active")));
        durable.close();
        ephemeral.rumor().set("key", VALUE).join();
        ephemeral.close();
        assertThatThrownBy(() -> ephemeral.rumor().ended().join())
                .hasCauseInstanceOf(RumorException.class)
                .hasMessageContaining("no other member has confirmed the newest records of n2~");
    }

    @Test
    void aTransientMemberLeavesWhenItStops() throws Exception {
        DaemonNode durable = start("n1");
        DaemonNode leaving = start("n2", "seeds", address(durable), "transient", "true");
        awaitReady(leaving);
        leaving.rumor()
                .write(List.of(KeyChange.set("key", VALUE)), Wait.all(TestTimeout.LIMIT))
                .join();
        leaving.close();
        leaving.rumor().ended().join();
        await().until(() -> durable.rumor().members().size() == 1);
        assertThat(durable.rumor().get("key")).isPresent();
    }
}
