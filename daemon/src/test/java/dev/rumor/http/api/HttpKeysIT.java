package dev.rumor.http.api;

import static dev.rumor.TestCommands.cli;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.metrics.Scrape;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.records.CursorCodec;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Reads and writes keys over HTTP.
class HttpKeysIT {

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @TempDir
    private Path directory;

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    // --- one key

    @Test
    void aValueIsReturnedWithoutChanges() throws IOException {
        Rumor node = nodes.start("n1");
        HttpResponse<String> created = http.send(node, "PUT", "/v1/keys/flags/checkout", "on\r\n");
        assertThat(created.statusCode()).isEqualTo(201);
        String id = HttpTestClient.json(created).get("id").asString();
        assertThat(etag(created)).isEqualTo('"' + id + '"');
        HttpResponse<String> value = http.get(node, "/v1/keys/flags/checkout");
        assertThat(value.body()).isEqualTo("on\r\n");
        assertThat(etag(value)).isEqualTo(etag(created));
        assertThat(value.headers().firstValue("content-type")).hasValue("application/octet-stream");
        assertThat(http.send(node, "PUT", "/v1/keys/flags/checkout", "off").statusCode())
                .isEqualTo(200);
        assertThat(http.get(node, "/v1/keys/flags/checkout").body()).isEqualTo("off");
    }

    @Test
    void aDeletedKeyIsMissing() throws IOException {
        Rumor node = nodes.start("n1");
        http.send(node, "PUT", "/v1/keys/a", "1");
        HttpResponse<String> deleted = http.send(node, "DELETE", "/v1/keys/a", "");
        assertThat(deleted.statusCode()).isEqualTo(200);
        assertRefused(http.get(node, "/v1/keys/a"), 404, "the key 'a' does not exist");
        assertThat(http.send(node, "DELETE", "/v1/keys/a", "").statusCode()).isEqualTo(200);
    }

    @Test
    void theUrlCanContainAnyKey() throws IOException {
        Rumor node = nodes.start("n1");
        for (Map.Entry<String, String> each : Map.of(
                        "a%2Fb", "a/b",
                        "a//b/", "a//b/",
                        "%C3%A4%20%3F%25", "ä ?%",
                        "1+1", "1+1",
                        "%22%3Cb%3E", "\"<b>")
                .entrySet()) {
            assertThat(http.send(node, "PUT", "/v1/keys/" + each.getKey(), "1").statusCode())
                    .isEqualTo(201);
            assertThat(node.get(each.getValue())).as(each.getValue()).isPresent();
            assertThat(http.get(node, "/v1/keys/" + each.getKey()).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void clientsCanRequestJson() throws IOException {
        Rumor node = nodes.start("n1");
        http.send(node, "PUT", "/v1/keys/a?ttl=1h&while_up", "1");
        JsonNode json = HttpTestClient.json(get(node, "/v1/keys/a", "Accept", "application/json"));
        assertThat(json.get("value").asString()).isEqualTo("1");
        assertThat(json.get("node").asString()).isEqualTo("n1");
        assertThat(json.get("while_up").asBoolean()).isTrue();
        assertThat(json.has("expires")).isTrue();
        http.send(node, "PUT", "/v1/keys/a?while_up=false", "2");
        HttpResponse<String> history = http.get(node, "/v1/keys/a?history");
        assertThat(history.body().lines()).hasSize(1).first().asString().contains("\"value\":\"2\"");
        assertThat(history.body()).doesNotContain("while_up").doesNotContain("expires");
    }

    @Test
    void aKeyWithATtlExpires() throws IOException {
        Rumor node = nodes.start("n1");
        http.send(node, "PUT", "/v1/keys/a?ttl=1ms", "1");
        await().until(() -> http.get(node, "/v1/keys/a").statusCode() == 404);
    }

    @Test
    void aKnownValueIsNotSentAgain() throws IOException {
        Rumor node = nodes.start("n1");
        String first = etag(http.send(node, "PUT", "/v1/keys/a", "1"));
        for (String known : List.of(first, "W/" + first, "\"x\", " + first, "*")) {
            HttpResponse<String> unchanged = get(node, "/v1/keys/a", "If-None-Match", known);
            assertThat(unchanged.statusCode()).as(known).isEqualTo(304);
            assertThat(unchanged.body()).isEmpty();
            assertThat(etag(unchanged)).isEqualTo(first);
        }
        http.send(node, "PUT", "/v1/keys/a", "2");
        assertThat(get(node, "/v1/keys/a", "If-None-Match", first).body()).isEqualTo("2");
    }

    @Test
    void aConditionalWriteNeedsTheCurrentValue() throws IOException {
        Rumor node = nodes.start("n1");
        assertRefused(send(node, "PUT", "If-Match", "\"n1~000000/000000000001\""), 412, "the key 'a' does not exist");
        HttpResponse<String> first = send(node, "PUT", "If-None-Match", "*");
        assertThat(first.statusCode()).isEqualTo(201);
        HttpResponse<String> refused = send(node, "PUT", "If-None-Match", "*");
        assertRefused(refused, 412, "the current value of the key 'a' has the id n1~");
        assertThat(etag(refused)).isEqualTo(etag(first));
        HttpResponse<String> second = send(node, "PUT", "If-Match", etag(first));
        assertThat(second.statusCode()).isEqualTo(200);
        assertThat(etag(send(node, "DELETE", "If-Match", etag(first)))).isEqualTo(etag(second));
        assertThat(send(node, "DELETE", "If-Match", etag(second)).statusCode()).isEqualTo(200);
        assertRefused(send(node, "PUT", "If-Match", "1"), 400, "must contain the ETag");
        assertRefused(send(node, "PUT", "If-None-Match", "\"*\""), 400, "If-None-Match must be *");
    }

    @Test
    void concurrentWritesDoNotMakeAnExistingKeySeemAbsent() throws IOException {
        Rumor node = nodes.start(
                "n1",
                Map.of("ephemeral", "false", "data-dir", directory.resolve("n1").toString()));
        http.send(node, "PUT", "/v1/keys/a", "1");
        assertThat(sendConcurrently(node, "PUT")).contains(200).isSubsetOf(200, 503);
        assertThat(sendConcurrently(node, "DELETE")).containsOnlyOnce(200).isSubsetOf(200, 412, 503);
    }

    /// With a very slow disk, a request can use up its attempts and get status 503.
    private List<Integer> sendConcurrently(Rumor node, String method) {
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<HttpResponse<String>>> responses = Stream.generate(
                            () -> CompletableFuture.supplyAsync(() -> send(node, method, "If-Match", "*"), clients))
                    .limit(8)
                    .toList();
            return responses.stream().map(each -> each.join().statusCode()).toList();
        }
    }

    @Test
    void anInvalidRequestIsRefusedWithTheReason() throws IOException {
        Rumor node = nodes.start("n1", Map.of("max-payload", "10B"));
        assertRefused(http.send(node, "PUT", "/v1/keys/a", "a".repeat(11)), 413, "the limit is 10 bytes");
        assertRefused(http.get(node, "/v1/keys/"), 400, "a key needs at least one character");
        assertRefused(http.get(node, "/v1/keys/a%FF"), 400, "not valid UTF-8");
        assertRefused(http.send(node, "PUT", "/v1/keys/" + "a".repeat(513), ""), 400, "has 513 bytes");
        assertRefused(http.send(node, "PUT", "/v1/keys/a?ttl=soon", ""), 400, "'soon' is not a duration");
        assertRefused(http.send(node, "PUT", "/v1/keys/a?while_up=maybe", ""), 400, "must be true or false");
        assertRefused(http.send(node, "PUT", "/v1/keys/a?within=1s", ""), 400, "'within' needs 'wait'");
        assertRefused(http.get(node, "/v1/keys/a?after=nowhere"), 400, "cursor");
        assertRefused(http.send(node, "POST", "/v1/keys/a", ""), 405, "supports only DELETE, GET");
        assertThat(node.get("a")).isEmpty();
    }

    @Test
    void webPagesOfOtherOriginsCannotWriteKeys() throws IOException {
        Rumor node = nodes.start("n1");
        assertRefused(send(node, "PUT", "Origin", "http://example.org"), 403, "web pages of another origin");
        assertRefused(send(node, "DELETE", "Sec-Fetch-Site", "cross-site"), 403, "web pages of another site");
        assertThat(send(node, "PUT", "Origin", "http://" + http.address(node)).statusCode())
                .isEqualTo(201);
    }

    @Test
    void aReadOnlyNodeRefusesWrites() throws IOException {
        Rumor node = nodes.start("n1", Map.of("http-read-only", "true"));
        assertRefused(http.send(node, "PUT", "/v1/keys/a", "1"), 403, "--http-read-only");
        assertRefused(http.send(node, "DELETE", "/v1/keys/a", ""), 403, "--http-read-only");
        assertThat(http.get(node, "/v1/keys").statusCode()).isEqualTo(200);
    }

    @Test
    void anotherNodeReturnsTheValueAfterAWrite() throws IOException {
        List<Rumor> two = pair();
        for (int k = 0; k < 20; k++) {
            HttpResponse<String> written = http.send(two.getFirst(), "PUT", "/v1/keys/a", "" + k);
            String id = HttpTestClient.json(written).get("id").asString();
            assertThat(http.get(two.getLast(), "/v1/keys/a?after=" + id).body()).isEqualTo("" + k);
        }
        HttpResponse<String> all = http.send(two.getFirst(), "PUT", "/v1/keys/a?wait=all&within=1m", "x");
        assertThat(HttpTestClient.json(all).get("missing")).isEmpty();
        assertThat(http.get(two.getLast(), "/v1/keys/a").body()).isEqualTo("x");
    }

    @Test
    void aWaitingWriteEndsWhenTheClientDisconnects() throws IOException {
        Rumor node = nodes.start("n1");
        String data = directory.resolve("n2").toString(); // an ephemeral node would leave the cluster
        Rumor second =
                nodes.start("n2", Map.of("seeds", TestNodes.address(node), "ephemeral", "false", "data-dir", data));
        awaitActive(List.of(node, second));
        second.close();
        try (Socket client = new Socket("127.0.0.1", http.address(node).port())) {
            String request = "PUT /v1/keys/a?wait=all&within=24h HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\n1";
            client.getOutputStream().write(request.getBytes(UTF_8));
            await().until(() -> pendingReceipts(node) == 1);
        }
        await().until(() -> pendingReceipts(node) == 0);
        assertThat(http.get(node, "/v1/keys/a").body()).isEqualTo("1");
        cli(node, "evict", "n2", "--yes"); // a condition needs a majority
        assertThat(send(node, "PUT", "If-Match", etag(http.get(node, "/v1/keys/a")))
                        .statusCode())
                .isEqualTo(200);
    }

    private double pendingReceipts(Rumor node) {
        return new Scrape(http.get(node, "/metrics").body()).value("rumor_queue_entries{queue=\"pending_receipts\"}");
    }

    // --- several keys

    @Test
    void theListContainsTheKeysWithAPrefix() throws IOException {
        Rumor node = nodes.start("n1");
        for (String key : List.of("b/2", "a", "b/1", "c")) {
            http.send(node, "PUT", "/v1/keys/" + key, key);
        }
        http.send(node, "DELETE", "/v1/keys/c", "");
        assertThat(keys(http.get(node, "/v1/keys"))).containsExactly("a", "b/1", "b/2");
        assertThat(keys(http.get(node, "/v1/keys?prefix=b/"))).containsExactly("b/1", "b/2");
        assertThat(http.get(node, "/v1/keys?prefix=x").body()).isEmpty();
    }

    private static Stream<String> keys(HttpResponse<String> list) {
        return list.body()
                .lines()
                .map(line -> HttpTestClient.json(line).get("key").asString());
    }

    @Test
    void aWatcherReceivesValuesAndChanges() throws IOException {
        Rumor node = nodes.start("n1");
        node.set("f/a", "1".getBytes(UTF_8)).join();
        node.set("other", "1".getBytes(UTF_8)).join();
        try (EventStreamClient stream = watch(node, "")) {
            assertThat(stream.event()).containsExactly("event: reset", "data: {\"reset\":true}");
            assertThat(stream.event()).hasSize(1).first().asString().contains("\"key\":\"f/a\",\"value\":\"1\"");
            assertThat(stream.event())
                    .hasSize(3)
                    .startsWith("id: " + stream.id(), "event: live")
                    .endsWith("data: {\"cursor\":\"" + stream.id() + "\"}");
            node.set("f/b", "2".getBytes(UTF_8)).join();
            assertThat(stream.next().get("value").asString()).isEqualTo("2");
        }
    }

    /// `EventSource` sends the id of the last event when it reconnects.
    @Test
    void aWatcherContinuesAtAnotherNode() throws IOException {
        List<Rumor> two = pair();
        two.getFirst().set("f/a", "1".getBytes(UTF_8)).join();
        two.getFirst().set("f/b", "1".getBytes(UTF_8)).join();
        String cursor;
        try (EventStreamClient stream = watch(two.getFirst(), "")) {
            while (stream.id().isEmpty()) {
                stream.event();
            }
            cursor = stream.id();
        }
        two.getFirst().delete("f/a").join();
        await().until(() -> two.getLast().get("f/a").isEmpty());
        try (EventStreamClient stream = watch(two.getLast(), cursor)) {
            JsonNode change = stream.next();
            assertThat(change.get("key").asString()).isEqualTo("f/a");
            assertThat(change.get("deleted").asBoolean()).isTrue();
            assertThat(stream.next().has("cursor")).isTrue();
        }
    }

    /// A browser that loses its connection during the values must not continue at its old cursor.
    @Test
    void aResetClearsTheCursorOfTheClient() throws IOException {
        Rumor node = nodes.start("n1");
        String cursor = new CursorCodec(node.status().cluster()).encode(Map.of(new Origin("lost", 1), 1L));
        try (EventStreamClient stream = watch(node, cursor)) {
            assertThat(stream.event()).containsExactly("id: ", "event: reset", "data: {\"reset\":true}");
        }
    }

    /// The second node lacks the change, and would confirm the old cursor without correcting the client.
    @Test
    void aWatcherThatIsCutOffBetweenAChangeAndItsCursorGetsAReset() throws IOException {
        Rumor first = nodes.start("n1");
        String lastId;
        try (EventStreamClient stream = watch(first, "")) {
            while (stream.id().isEmpty()) {
                stream.event();
            }
            first.set("f/a", "1".getBytes(UTF_8)).join();
            assertThat(stream.next().get("key").asString()).isEqualTo("f/a");
            lastId = stream.id();
        }
        try (EventStreamClient stream = watch(nodes.start("n2"), lastId)) {
            assertThat(stream.event()).contains("event: reset");
            assertThat(stream.event()).contains("event: live");
        }
    }

    private EventStreamClient watch(Rumor node, String cursor) throws IOException {
        return new EventStreamClient(http.address(node), "/v1/keys?prefix=f/", cursor);
    }

    // --- helpers

    private List<Rumor> pair() throws IOException {
        Rumor first = nodes.start("n1");
        Rumor second = nodes.start("n2", first);
        awaitActive(List.of(first, second));
        return List.of(first, second);
    }

    private static void awaitActive(List<Rumor> all) {
        await().until(() -> all.stream()
                .allMatch(node -> node.members().stream()
                                .filter(each -> each.state().equals("active"))
                                .count()
                        == all.size()));
    }

    private HttpResponse<String> get(Rumor node, String path, String header, String value) {
        return http.send(http.request(node, path).header(header, value).build());
    }

    /// Writes the key `a`.
    private HttpResponse<String> send(Rumor node, String method, String header, String value) {
        return http.send(http.request(node, "/v1/keys/a")
                .header(header, value)
                .method(method, method.equals("PUT") ? BodyPublishers.ofString("1") : BodyPublishers.noBody())
                .build());
    }

    private static String etag(HttpResponse<String> response) {
        return response.headers().firstValue("etag").orElse("");
    }

    @Test
    void watchersAtTheirLimitReceiveAChangeAndLeaveRoomForOtherRequests() throws IOException {
        int limit = 300;
        Rumor node = nodes.start("n1", Map.of("http-max-streams", String.valueOf(limit)));
        List<EventStreamClient> watchers = new ArrayList<>();
        try {
            while (watchers.size() < limit) {
                watchers.add(new EventStreamClient(http.address(node), "/v1/keys?prefix=a", ""));
            }
            HttpResponse<String> refused = http.send(http.request(node, "/v1/keys")
                    .header("Accept", "text/event-stream")
                    .build());
            assertRefused(refused, 503, "the limit is 300 concurrent streams (--http-max-streams)");
            assertThat(http.send(node, "PUT", "/v1/keys/a", "new").statusCode()).isEqualTo(201);
            assertThat(http.get(node, "/v1/keys").body()).contains("\"value\":\"new\"");
            for (EventStreamClient each : watchers) {
                assertThat(each.event()).contains("event: reset");
                String value = "";
                while (value.isEmpty()) {
                    value = each.next().path("value").asString();
                }
                assertThat(value).isEqualTo("new");
            }
        } finally {
            for (EventStreamClient each : watchers) {
                each.close();
            }
        }
    }

    @Test
    void streamsMustLeaveConnectionsForOtherRequests() {
        assertThatThrownBy(() -> nodes.start("n1", Map.of("http-max-connections", "100", "http-max-streams", "100")))
                .hasMessageContaining("--http-max-streams is 100, but must be less than --http-max-connections");
    }

    @Test
    void concurrentRequestsForALargeHistoryAreAllAnswered() throws IOException {
        Rumor node = nodes.start("n1");
        String value = "x".repeat(40_000);
        http.send(node, "PUT", "/v1/keys/a", value);
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<String>> bodies = new ArrayList<>();
            for (int k = 0; k < 12; k++) {
                bodies.add(CompletableFuture.supplyAsync(
                        () -> http.get(node, "/v1/keys/a?history").body(), clients));
            }
            assertThat(bodies).allSatisfy(body -> assertThat(body.join()).contains(value));
        }
        assertThat(http.get(node, "/v1/keys").body()).contains(value);
    }

    private static void assertRefused(HttpResponse<String> response, int status, String reason) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(HttpTestClient.json(response).get("detail").asString()).contains(reason);
    }
}
