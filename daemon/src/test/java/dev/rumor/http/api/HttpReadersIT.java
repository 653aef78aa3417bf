package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.records.CursorCodec;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Reads records as server-sent events.
class HttpReadersIT {

    private static final int RECORDS = 300;

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    /// The reader disconnects after a few records and continues at a random node with the id of the last event.
    @Test
    void aReaderThatChangesNodesReceivesEachRecordOnceAndInOrder() throws Exception {
        Rumor first = nodes.start("n1");
        for (String name : List.of("n2", "n3", "n4", "n5")) {
            nodes.start(name, first);
        }
        List<Rumor> five = nodes.all();
        await().until(() -> five.stream().allMatch(each -> each.status().connected() == 4));
        Thread load = Thread.ofVirtual().start(() -> broadcast(five));
        Random random = new Random(4711);
        Map<String, List<String>> received = new LinkedHashMap<>();
        String cursor = "start";
        for (int count = 0; count < RECORDS; ) {
            int batch = Math.min(RECORDS - count, 1 + random.nextInt(40));
            try (EventStreamClient stream = stream(five.get(random.nextInt(five.size())), cursor)) {
                for (int k = 0; k < batch; k++) {
                    JsonNode record = stream.next();
                    received.computeIfAbsent(record.get("node").asString(), any -> new ArrayList<>())
                            .add(record.get("id").asString());
                    assertThat(stream.id()).isEqualTo(record.get("cursor").asString());
                    count++;
                }
                cursor = stream.id();
            }
        }
        load.join();
        assertThat(received).hasSize(5);
        received.forEach((node, ids) -> assertThat(ids)
                .as(node)
                .hasSize(RECORDS / 5)
                .doesNotHaveDuplicates()
                .isSorted());
        assertThat(http.get(first, "/v1/records?after=" + cursor).body()).isEmpty();
    }

    @Test
    void aReaderAboveTheLimitIsRefusedUntilAnotherOneEnds() throws Exception {
        Rumor node = nodes.start("n1", Map.of("http-max-connections", "2000"));
        List<EventStreamClient> readers = new ArrayList<>();
        try {
            while (readers.size() < ReaderLimit.MAX_READERS) {
                readers.add(stream(node, "now"));
            }
            assertThat(http.get(node, "/v1/records").body()).contains("overloaded", "the limit is 1000");
            assertThat(http.send(node, "POST", "/v1/consumers/purge/records", "")
                            .body())
                    .contains("overloaded", "the limit is 1000");
            assertThat(node.consumers("").join()).isEmpty();
            assertThat(http.get(node, "/v1/keys").statusCode()).isEqualTo(200);
            readers.removeLast().close();
            await().until(() -> http.get(node, "/v1/records").statusCode() == 200);

            assertThat(http.send(node, "POST", "/v1/consumers/purge/records?from=nowhere", "")
                            .statusCode())
                    .isEqualTo(400);
            try (HttpConsumer _ = new HttpConsumer(http, node, "purge", "")) {
                assertThat(http.get(node, "/v1/records").statusCode()).isEqualTo(503);
            }
            await().until(() -> http.get(node, "/v1/records").statusCode() == 200);
        } finally {
            for (EventStreamClient each : readers) {
                each.close();
            }
        }
    }

    @Test
    void topicsArePatternsAndTopicIsLiteral() throws Exception {
        Rumor node = nodes.start("n1");
        for (String topic : List.of("cache.a", "cache.*", "a,b", "a", "news")) {
            node.broadcast(topic, new byte[0]).join();
        }
        String query = "?topics=cache.*&topics=a,b";
        assertThat(topics(http.get(node, "/v1/records" + query))).containsExactly("cache.a", "cache.*", "a,b");
        assertThat(topics(http.send(node, "POST", "/v1/after/records?topics=a*", "start")))
                .containsExactly("a,b", "a");
        assertThat(topics(http.get(node, "/v1/records?topic=cache.*"))).containsExactly("cache.*");
        try (EventStreamClient stream = new EventStreamClient(http.address(node), "/v1/stream?topics=n*", "start")) {
            assertThat(stream.next().get("topic").asString()).isEqualTo("news");
        }
        Map.of(
                        "topics=*.a",
                        "* is allowed only at the end",
                        "topics=a&topic=a",
                        "either 'topic' or 'topics'",
                        "topic=a&topic=b",
                        "occurs more than once",
                        IntStream.range(0, 33).mapToObj(k -> "topics=" + k).collect(Collectors.joining("&")),
                        "1 to 32")
                .forEach((invalid, words) -> assertThat(http.send(node, "POST", "/v1/after/stream?" + invalid, "now")
                                .body())
                        .contains("\"status\":400", words));
    }

    private static List<String> topics(HttpResponse<String> response) {
        return response.body()
                .lines()
                .map(line -> HttpTestClient.json(line).get("topic").asString())
                .toList();
    }

    @Test
    void onlyAStreamThatAsksLearnsOfTheContact(@TempDir Path directory) throws Exception {
        Rumor seed = nodes.startDurable("seed", directory);
        String address = TestNodes.address(seed);
        Rumor node = nodes.start("n1", seed).ready().join();
        await().until(() -> TestNodes.seesCompleteCluster(node, 2));
        try (EventStreamClient asking = new EventStreamClient(http.address(node), "/v1/stream?contact", "");
                EventStreamClient plain = stream(node, "now")) {
            assertThat(asking.event()).containsExactly("event: contact", "data: {\"contact\":true}");
            seed.close();
            assertThat(asking.next().toString()).startsWith("{\"contact\":false,\"out_of_contact_ms\":");
            nodes.startDurable("seed", directory, "listen", address);
            assertThat(asking.next().toString()).isEqualTo("{\"contact\":true}");

            node.broadcast("", "hello".getBytes(UTF_8)).join();
            assertThat(List.of(asking.next(), plain.next())).allMatch(each -> each.has("payload"));
        }
    }

    @Test
    void aNewNodeRefusesToReadFromNowUntilItHasMetItsCluster() throws Exception {
        Rumor seed = nodes.start("seed");
        seed.close();
        Rumor node = nodes.start("new", seed);
        Stream.of("GET /v1/stream", "POST /v1/consumers/purge/records", "POST /v1/broadcast?wait=handled")
                .parallel()
                .map(line -> http.send(node, line.split(" ")[0], line.split(" ")[1], "")
                        .body())
                .forEach(body -> assertThat(body).contains("\"status\":503", "not_ready", TestNodes.address(seed)));
        assertThat(http.get(node, "/v1/records").body()).isEmpty();
    }

    private static void broadcast(List<Rumor> nodes) {
        for (int k = 0; k < RECORDS; k++) {
            nodes.get(k % nodes.size())
                    .broadcast("", ("record " + k).getBytes(UTF_8))
                    .join();
        }
    }

    @Test
    void aStreamDeliversNewRecordsUntilTheClientDisconnects() throws Exception {
        Rumor node = nodes.start("n1");
        node.broadcast("", "before".getBytes(UTF_8)).join();
        try (EventStreamClient stream = stream(node, "now")) {
            node.broadcast("news", "after".getBytes(UTF_8)).join();
            assertThat(stream.next().get("payload").asString()).isEqualTo("after");
        }
        await().until(() ->
                http.get(node, "/metrics").body().contains("rumor_queue_entries{queue=\"http_streams\"} 0"));
    }

    /// The dashboard needs these events to advance its plots and to know that the node still responds.
    @Test
    void anIdleNodeRepeatsTheStateOfTheCluster() throws Exception {
        Rumor node = nodes.start("n1");
        node.ready().join();
        try (EventStreamClient stream = new EventStreamClient(http.address(node), "/v1/watch", "")) {
            List<String> previous = List.of();
            for (List<String> event = stream.event(); !event.equals(previous); event = stream.event()) {
                assertThat(event).contains("event: cluster");
                previous = event;
            }
        }
    }

    /// `EventSource.onmessage` receives the events that have no name, and no others.
    @Test
    void recordEventsHaveNoName() throws Exception {
        Rumor node = nodes.start("n1");
        node.broadcast("", "hello".getBytes(UTF_8)).join();
        try (EventStreamClient stream = stream(node, "start")) {
            assertThat(stream.event())
                    .anyMatch(line -> line.startsWith("id: "))
                    .noneMatch(line -> line.startsWith("event: "));
        }
    }

    /// A cursor contains a number for each origin, and 32 KiB are enough for about 1,000 origins.
    @Test
    void aCursorThatIsTooLongForHttpIsRefused() throws Exception {
        Rumor node = nodes.start("n1");
        node.broadcast("", "hello".getBytes(UTF_8)).join();
        try (EventStreamClient stream = stream(node, cursor(1_000))) {
            assertThat(stream.next().get("payload").asString()).isEqualTo("hello");
        }
        HttpResponse<String> header = http.send(http.request(node, "/v1/stream")
                .header("Last-Event-ID", cursor(1_200))
                .build());
        assertThat(header.statusCode()).isEqualTo(431);
        HttpResponse<String> url = http.get(node, "/v1/records?after=" + cursor(1_200));
        assertThat(url.statusCode()).isEqualTo(414);
        assertThat(List.of(header, url))
                .allSatisfy(response -> assertThat(
                                HttpTestClient.json(response).get("detail").asString())
                        .endsWith("the limit is 32768 bytes; send a longer cursor as the body of POST /v1/after/..."));
    }

    private static String cursor(int origins) {
        Map<Origin, Long> numbers = new LinkedHashMap<>();
        for (int k = 0; k < origins; k++) {
            numbers.put(new Origin("web-" + (1_000 + k), k), 1L);
        }
        return new CursorCodec("default").encode(numbers);
    }

    private EventStreamClient stream(Rumor node, String cursor) throws IOException {
        return new EventStreamClient(http.address(node), "/v1/stream", cursor);
    }
}
