package dev.rumor.http.api;

import static dev.rumor.TestCommands.cli;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.metrics.Scrape;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Sends HTTP requests to running nodes.
class HttpApiIT {

    @TempDir
    private Path directory;

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    // --- broadcasting

    @Test
    void aPostBroadcastsARecordAndReturnsItsId() throws IOException {
        Rumor node = nodes.start("n1");
        HttpResponse<String> response = http.send(node, "POST", "/v1/broadcast?topic=news", "hello");
        assertThat(response.statusCode()).isEqualTo(201);
        String id = HttpTestClient.json(response).get("id").asString();
        assertThat(id).matches("n1~[0-9a-z]{6}/[0-9a-z]{12}");
        assertThat(response.headers().firstValue("location")).hasValue("/v1/records/" + id);
        assertThat(cli(node, "read", "--topic", "news")).isEqualTo("hello\n");
    }

    @Test
    void aBroadcastThatTimesOutListsTheMissingMembers() throws IOException {
        List<Rumor> two = pair();
        JsonNode all = HttpTestClient.json(http.send(two.getFirst(), "POST", "/v1/broadcast?wait=all&within=1m", "a"));
        assertThat(all.get("reached").asBoolean()).isTrue();
        assertThat(all.get("missing")).isEmpty();
        two.getLast().close();
        HttpResponse<String> late = http.send(two.getFirst(), "POST", "/v1/broadcast?wait=2&within=100ms", "b");
        assertThat(late.statusCode()).isEqualTo(424);
        assertThat(HttpTestClient.json(late).get("missing").get(0).asString()).isEqualTo("n2");
    }

    @Test
    void eachWriteWhoseWaitFailsHasStatus424() throws IOException {
        List<Rumor> two = pair();
        two.getLast().close();
        Rumor node = two.getFirst();
        http.send(node, "PUT", "/v1/keys/a", "1");
        for (String request : List.of(
                "POST /v1/broadcast x",
                "POST /v1/broadcasts [{\"payload\":\"x\"}]",
                "PUT /v1/keys/a 2",
                "POST /v1/revert/a ",
                "DELETE /v1/keys/a ",
                "PUT /v1/schemas/b/ {}",
                "DELETE /v1/schemas/b/ ")) {
            String[] words = request.split(" ", 3);
            HttpResponse<String> late = http.send(node, words[0], words[1] + "?wait=2&within=1ms", words[2]);
            assertThat(late.statusCode()).as(request + late.body()).isEqualTo(424);
            assertThat(late.body())
                    .contains("\"reached\":false", "\"code\":\"not_reached\"", "is stored, but not yet by n2");
        }
    }

    @Test
    void aWaitingRequestEndsWhenTheClientDisconnects() throws IOException {
        List<Rumor> two = pair();
        two.getLast().close();
        Rumor node = two.getFirst();
        try (Socket client = new Socket("127.0.0.1", http.address(node).port())) {
            String request = "POST /v1/broadcast?wait=all&within=24h HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\na";
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            await().until(() -> metric(node, "rumor_queue_entries{queue=\"pending_receipts\"}") == 1);
        }
        await().until(() -> metric(node, "rumor_queue_entries{queue=\"pending_receipts\"}") == 0);
    }

    private double metric(Rumor node, String name) {
        return new Scrape(http.get(node, "/metrics").body()).value(name);
    }

    @Test
    void aPutBroadcastsAVersion() throws IOException {
        Rumor node = nodes.start("n1");
        assertThat(http.send(node, "PUT", "/gossip", "42").statusCode()).isEqualTo(201);
        assertThat(cli(node, "read", "--topic", "version")).isEqualTo("42\n");
        assertRefused(http.send(node, "PUT", "/gossip", "v42"), 400, "a number of 1 to 18 digits");
    }

    @Test
    void anInvalidRequestIsRefusedWithTheReason() throws IOException {
        Rumor node = nodes.start("n1", Map.of("max-payload", "10B"));
        assertRefused(http.send(node, "POST", "/v1/broadcast", "a".repeat(11)), 413, "the limit is 10 bytes");
        assertRefused(
                http.send(node, "POST", "/v1/broadcast?topic=" + "a".repeat(256), ""),
                400,
                "has 256 bytes, and the limit is 255");
        assertRefused(http.send(node, "POST", "/v1/broadcast?wait=many", ""), 400, "'many' is not valid");
        assertRefused(http.send(node, "POST", "/v1/broadcast?within=1s", ""), 400, "'within' needs 'wait'");
        assertRefused(http.send(node, "POST", "/v1/broadcast?wait=all&within=2d", ""), 400, "1ms to 24h");
        assertRefused(http.send(node, "POST", "/v1/broadcast?wait=65537", ""), 400, "must be 1 to 65536");
        await().untilAsserted(() ->
                assertRefused(http.send(node, "POST", "/v1/broadcast?wait=2", ""), 503, "cannot wait for 2 members"));
        assertRefused(http.get(node, "/v1/status/n1"), 404, "unknown path /v1/status/n1");
        assertRefused(http.get(node, "/v1/status/n1/1"), 400, "not a record id");
        assertRefused(
                http.get(node, "/v1/status/n1~000000/000000000001"), 404, "this node does not know which members");
    }

    @Test
    void aReadOnlyNodeRefusesBroadcasts() throws IOException {
        Rumor node = nodes.start("n1", Map.of("http-read-only", "true"));
        assertRefused(http.send(node, "POST", "/v1/broadcast", "a"), 403, "--http-read-only");
        assertRefused(http.send(node, "PUT", "/gossip", "1"), 403, "--http-read-only");
        assertThat(http.get(node, "/v1/members").statusCode()).isEqualTo(200);
    }

    private static void assertRefused(HttpResponse<String> response, int status, String reason) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("content-type")).hasValue("application/problem+json");
        assertThat(HttpTestClient.json(response).get("status").asInt()).isEqualTo(status);
        assertThat(HttpTestClient.json(response).get("detail").asString()).contains(reason);
    }

    // --- the same output as the commands

    @Test
    void theResponsesAreIdenticalToTheOutputOfTheCommands() throws IOException {
        List<Rumor> two = pair();
        Rumor node = two.getFirst();
        String id = HttpTestClient.json(http.send(node, "POST", "/v1/broadcast?wait=all", "hello"))
                .get("id")
                .asString();
        await().untilAsserted(() -> {
            assertThat(http.get(node, "/v1/status").body()).isEqualTo(cli(node, "status", "--json"));
            assertThat(http.get(node, "/v1/status/" + id).body()).isEqualTo(cli(node, "status", id, "--json"));
            assertThat(withoutCursors(http.get(node, "/v1/records").body()))
                    .isEqualTo(withoutCursors(cli(node, "read", "--json")))
                    .contains("\"payload\":\"hello\"");
            assertThat(http.get(node, "/v1/members").body()).isEqualTo(cli(node, "members", "--json"));
        });
    }

    /// The cursors depend on the read options.
    private static String withoutCursors(String records) {
        return records.replaceAll(",\"cursor\":\"[^\"]*\"", "");
    }

    // --- ready

    @Test
    void aNodeWithSeedsIsReadyWhenItHasCaughtUpWithOneOfThem() throws IOException {
        Rumor first = nodes.start("n1");
        await().until(() -> http.get(first, "/ready").statusCode() == 200);
        Rumor disconnected = nodes.start("n3", Map.of("seeds", "127.0.0.1:1"));
        disconnected.ready().join();
        assertRefused(http.get(disconnected, "/ready"), 503, "has not reached any of its --seeds");
        Rumor second = nodes.start("n2", first);
        await().until(() -> http.get(second, "/ready").statusCode() == 200);
    }

    @Test
    void theFirstNodeIsReadyAtOnceEvenIfItHasSeeds() throws IOException {
        Rumor first = nodes.start("n1", Map.of("seeds", "127.0.0.1:1", "first", "true"));
        await().until(() -> http.get(first, "/ready").statusCode() == 200);
    }

    // --- helpers

    private List<Rumor> pair() throws IOException {
        Rumor first = nodes.start("n1");
        // An ephemeral node would leave the cluster when it is closed.
        String data = directory.resolve("n2").toString();
        Rumor second =
                nodes.start("n2", Map.of("seeds", TestNodes.address(first), "ephemeral", "false", "data-dir", data));
        await().until(() -> Stream.of(first, second).allMatch(HttpApiIT::isActivePair));
        return List.of(first, second);
    }

    private static boolean isActivePair(Rumor node) {
        return node.members().stream()
                        .filter(each -> each.state().equals("active"))
                        .count()
                == 2;
    }
}
