package dev.rumor.http.api;

import static dev.rumor.http.api.HttpTestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RecordId;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Broadcasts batches over HTTP.
class HttpBatchesIT {

    private static final String PATH = "/v1/broadcasts";

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @AfterEach
    void closeAll() {
        nodes.close();
        http.close();
    }

    private HttpResponse<String> post(Rumor node, String query, String body) {
        return http.send(node, "POST", PATH + query, body.replace('\'', '"'));
    }

    /// One record for each topic. No two have the same payload.
    private static String batch(List<String> topics) {
        return IntStream.range(0, topics.size())
                .mapToObj(k -> "{'topic':'" + topics.get(k) + "','payload':'" + k + "'}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    private CompletableFuture<HttpResponse<String>> awaitHandled(Rumor node, List<String> topics) {
        return CompletableFuture.supplyAsync(
                () -> post(node, "?wait=handled&within=24h", batch(topics)), Thread::startVirtualThread);
    }

    private List<JsonNode> records(Rumor node) {
        return http.get(node, "/v1/records")
                .body()
                .lines()
                .map(HttpTestClient::json)
                .toList();
    }

    private void acknowledge(Rumor node, HttpConsumer consumer, String query, String ids) {
        assertStatus(http.send(node, "POST", consumer.ackPath(query), ids), 200, "saved");
    }

    private void awaitConsumers(Rumor node, int count) {
        await().until(() ->
                json(http.get(node, "/v1/consumers")).get("consumers").size() == count);
    }

    private static void assertStatus(HttpResponse<String> response, int status, String... words) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(words);
    }

    @Test
    void allMembersStoreTheRecordsInTheirOrder() throws Exception {
        List<Rumor> all = nodes.startThree();
        HttpResponse<String> response =
                post(all.getFirst(), "?wait=all&within=1m", "[{'topic':'a','payload':'ä'},{'payload_base64':'AP8='}]");
        assertStatus(response, 201, "\"reached\":true", "\"count\":2");
        RecordId first = RecordId.parse(json(response).get("id").asString());
        assertThat(response.headers().firstValue("location")).hasValue("/v1/records/" + first);
        assertThat(records(all.getLast()))
                .map(each -> Stream.of("id", "topic", "payload", "payload_base64")
                        .map(name -> each.path(name).asString(""))
                        .collect(Collectors.joining("|")))
                .containsExactly(first + "|a|ä|", new RecordId(first.origin(), first.number() + 1) + "|||AP8=");
    }

    @Test
    void aRefusedBatchStoresNothing() throws Exception {
        Rumor node = nodes.start("n1", Map.of("max-payload", "4B"));
        for (String query : List.of("", "?wait=handled")) {
            assertStatus(
                    post(node, query, "[{'payload':'1234'},{'payload':'äää'}]"),
                    413,
                    "the record at index 1: the payload has 6 bytes, and the limit is 4");
            assertStatus(post(node, query, "[{'payload':'1'}," + " ".repeat(100_000) + "{}]"), 400, "index 1");
        }
        assertStatus(post(node, "", batch(Collections.nCopies(4_097, "a"))), 413, "the limit is 4096");
        List<String> topics = IntStream.range(0, 65).mapToObj(k -> "t" + k).toList();
        assertStatus(post(node, "?wait=handled", batch(topics)), 413, "65 topics", "is 64");
        assertStatus(post(node, "?topic=a", "[{'payload':''}]"), 400, "known parameters: wait, within");
        assertStatus(post(node, "?wait=some", "[{'payload':''}]"), 400, "all, handled or a number");
        assertStatus(
                http.send(http.request(node, PATH)
                        .header("Origin", "https://other.test")
                        .POST(BodyPublishers.ofString("[{\"payload\":\"\"}]"))
                        .build()),
                403,
                "denied");
        assertThat(records(node)).isEmpty();

        Rumor readOnly = nodes.start("n2", Map.of("http-read-only", "true"));
        assertStatus(post(readOnly, "", "[{'payload':''}]"), 403, "--http-read-only");
        assertStatus(post(readOnly, "?wait=handled", "[{'payload':''}]"), 403, "--http-read-only");
    }

    @Test
    void aBatchThatExceedsTheLogIsRefused() throws Exception {
        Rumor node = nodes.start("n1", Map.of("retain-bytes", "1MiB", "retain-hard", "2MiB"));
        String record = "{'payload':'" + "x".repeat(1 << 20) + "'}";
        assertStatus(
                post(node, "", "[" + record + "," + record + ",{'payload':'x'}]"),
                413,
                "the limit is 1572864 (halfway between --retain-bytes and --retain-hard)");
    }

    @Test
    void theLargestBatchesReachAnotherMember(@TempDir Path directory) throws Exception {
        Rumor node = nodes.startDurable("n1", directory, "max-payload", "8MiB");
        Rumor other = nodes.start("n2", node);
        await().until(() -> TestNodes.seesCompleteCluster(node, 2));
        byte[] largest = new byte[8 << 20];
        new Random(1).nextBytes(largest);
        String encoded = Base64.getEncoder().encodeToString(largest);
        String wait = "?wait=all&within=1m";
        HttpResponse<String> one = post(node, wait, "[{'topic':'t','payload_base64':'" + encoded + "'}]");
        assertStatus(one, 201, "\"count\":1");
        JsonNode stored =
                json(http.get(other, one.headers().firstValue("location").orElseThrow()));
        assertThat(stored.get("payload_base64").asString().equals(encoded)).isTrue();

        String record = "{'topic':'" + "t".repeat(255) + "','payload':'" + "x".repeat(2_048 - 255) + "'}";
        String full = "[" + String.join(",", Collections.nCopies(4_096, record)) + "]";
        assertStatus(post(node, wait, full), 201, "\"count\":4096");
        assertStatus(post(node, wait, full.replaceFirst("x", "xx")), 413, "8388609 bytes, and the limit is 8388608");
    }

    /// The consumer fails only this record, or none.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, -1})
    void aWaitNeedsEachRecordOfEachTopic(int failed) throws Exception {
        Rumor sender = nodes.start("n1");
        Rumor web = nodes.start("web", sender);
        try (HttpConsumer purge = new HttpConsumer(http, web, "purge", "?topics=cache.*");
                HttpConsumer mail = new HttpConsumer(http, sender, "mail", "?topics=news")) {
            awaitConsumers(sender, 2);
            var waiting = awaitHandled(sender, List.of("cache.a", "cache.b", "news", "cache.a", "cache.a"));
            acknowledge(sender, mail, "?reply=sent", mail.nextAck());
            for (int k = 0; k < 4; k++) {
                acknowledge(web, purge, k == failed ? "?outcome=failed&reason=full" : "", purge.nextAck());
            }
            assertStatus(waiting.get(), failed < 0 ? 201 : 424, "\"count\":5", "\"hosts\":2");
            assertThat(json(waiting.get()).get("consumers"))
                    .map(each -> each.get("description").asString())
                    .containsExactly("handled", failed < 0 ? "handled" : "failed: full");
            assertThat(waiting.get().body()).doesNotContain("reply");
        }
    }

    @Test
    void aWaitFailsIfATopicHasNoConsumer() throws Exception {
        Rumor node = nodes.start("n1");
        assertStatus(awaitHandled(node, List.of("a", "b")).get(), 424, "\"handled\":false,\"hosts\":0");
        try (HttpConsumer purge = new HttpConsumer(http, node, "purge", "?topics=a")) {
            awaitConsumers(node, 1);
            var waiting = awaitHandled(node, List.of("b", "a"));
            acknowledge(node, purge, "", purge.nextAck());
            assertStatus(waiting.get(), 424, "\"handled\":false", "the topic 'b' has no consumer");
        }
    }

    @Test
    void aWaitFailsIfAConsumerGivesUpATopic() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer purge = new HttpConsumer(http, node, "purge", "?topics=a&topics=b")) {
            awaitConsumers(node, 1);
            var waiting = awaitHandled(node, List.of("a", "a", "b"));
            acknowledge(node, purge, "", purge.nextAck() + " " + purge.nextAck());
            new HttpConsumer(http, node, "purge", "?topics=a").close();
            assertStatus(waiting.get(), 424, "\"handled\":false");
        }
    }

    @Test
    void aWaitCoversTheLastRecordOfTheLongestBatch() throws Exception {
        Rumor sender = nodes.start("n1");
        Rumor web = nodes.start("web", sender);
        try (HttpConsumer purge = new HttpConsumer(http, web, "purge", "?topics=a&temporary")) {
            awaitConsumers(sender, 1);
            for (String outcome : List.of("handled", "skipped")) {
                var waiting = awaitHandled(sender, Collections.nCopies(4_096, "a"));
                for (int part = 0; part < 65; part++) {
                    StringBuilder ids = new StringBuilder();
                    for (int k = 0; k < 63; k++) {
                        ids.append(purge.nextAck()).append(' ');
                    }
                    acknowledge(web, purge, "", ids.toString());
                }
                acknowledge(web, purge, "?outcome=" + outcome, purge.nextAck());
                assertStatus(waiting.get(), outcome.equals("handled") ? 201 : 424, "\"state\":\"" + outcome);
            }
        }
    }
}
