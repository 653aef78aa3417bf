package dev.rumor.http.api;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.wire.Release;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.Version;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Runs consumers over HTTP, and waits for them.
class HttpConsumersIT {

    private static final String RECORDS = "/v1/consumers/purge/records";
    private static final String ACK = "/v1/consumers/purge/ack";
    private static final String FAILURES = "/v1/consumers/purge/failures";
    private static final String TEMPORARY = "?topics=cache.*&temporary";
    private static final List<String> CHANGES = List.of(
            "POST " + RECORDS,
            "POST " + ACK,
            "DELETE /v1/consumers/purge",
            "DELETE " + FAILURES,
            "DELETE /v1/processes/0123456789abcdef",
            "POST /v1/broadcast?wait=handled");

    @TempDir
    private Path directory;

    private final Map<Rumor, HttpConsumer> newest = new HashMap<>();
    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @AfterEach
    void closeAll() {
        nodes.close();
        http.close();
    }

    private HttpConsumer consume(Rumor node) throws Exception {
        return consume(node, "?topics=cache.*");
    }

    private HttpConsumer consume(Rumor node, String query) throws Exception {
        HttpConsumer consumer = new HttpConsumer(http, node, "purge", query);
        newest.put(node, consumer);
        return consumer;
    }

    /// The path of an acknowledgement. Unless the query names a process, it is that of the node's newest consumer.
    private String ack(Rumor node, String query) {
        return query.contains("process=") ? ACK + query : newest.get(node).ackPath(query);
    }

    private static String send(Rumor node, String text) {
        return node.broadcast("cache.pages", text.getBytes(UTF_8)).join().toString();
    }

    private HttpResponse<String> post(Rumor node, String path, String body) {
        return http.send(node, "POST", path, body);
    }

    private void acknowledge(Rumor node, String query, String ids) {
        HttpResponse<String> response = post(node, ack(node, query), ids);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private JsonNode consumers(Rumor node, String query) {
        return json(http.get(node, "/v1/consumers" + query)).get("consumers");
    }

    private String result(Rumor node, String id) {
        return json(http.get(node, "/v1/handling/" + id))
                .at("/consumers/0/description")
                .asString();
    }

    private JsonNode handling(Rumor node, String id, String within, int status) {
        HttpResponse<String> response = http.get(node, "/v1/handling/" + id + "?within=" + within);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return json(response);
    }

    private static void assertRefused(HttpResponse<String> response, int status, String words) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(json(response).get("detail").asString()).contains(words);
    }

    @Test
    void aConsumerContinuesAfterItsLastAcknowledgementThroughARestart() throws Exception {
        Rumor first = nodes.startDurable("n1", directory);
        send(first, "old");
        try (HttpConsumer purge = consume(first)) {
            first.broadcast("news", new byte[0]).join();
            List<String> ids = List.of(send(first, "one"), send(first, "two"), send(first, "three"));
            assertThat(List.of(purge.nextAck(), purge.nextAck(), purge.nextAck()))
                    .isEqualTo(ids);
            assertThat(post(first, ack(first, ""), " " + ids.get(0) + "\r\n" + ids.get(1) + "\n")
                            .body())
                    .isEqualTo("{\"saved\":true}\n");
        }
        await().until(() -> consumers(first, "").at("/0/state").asString().equals("stopped"));
        first.close();

        try (HttpConsumer purge = consume(nodes.startDurable("n1", directory))) {
            assertThat(purge.next().get("payload").asString()).isEqualTo("three");
            assertThat(purge.line()).as("a sign of life").isEmpty();
            assertThat(purge.response().headers().firstValue("x-accel-buffering"))
                    .contains("no");
        }
    }

    @Test
    void theLastLineNamesANewerConnectionOrARemoval() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer older = consume(node)) {
            String id = send(node, "one");
            assertThat(older.nextAck()).isEqualTo(id);
            try (HttpConsumer newer = consume(node)) {
                assertEnds(older, "a newer connection has taken over the consumer 'purge'");
                assertThat(newer.nextAck()).isEqualTo(id);

                assertThat(http.send(node, "DELETE", "/v1/consumers/purge", "").body())
                        .isEqualTo("{\"removed_on\":[\"n1\"]}\n");
                assertEnds(newer, "the consumer 'purge' was removed");
            }
            assertRefused(post(node, ack(node, ""), id), 404, "this node has no consumer");
            assertRefused(
                    http.send(node, "DELETE", "/v1/consumers/purge", ""), 404, "no consumer 'purge' on this node");
        }
    }

    private static void assertEnds(HttpConsumer consumer, String error) throws Exception {
        assertThat(consumer.next().toString()).isEqualTo("{\"error\":\"" + error + "\",\"code\":\"condition_failed\"}");
        assertThat(consumer.line()).isNull();
    }

    @Test
    void aGapIsAcknowledgedWithItsLastId() throws Exception {
        Rumor node = nodes.startDurable("n1", directory, "retain-for", "1s");
        consume(node).close();
        await().until(() -> consumers(node, "").at("/0/state").asString().equals("stopped"));
        send(node, "one");
        String last = send(node, "two");
        await().until(() -> http.get(node, "/v1/records/" + last).statusCode() == 404);
        try (HttpConsumer purge = consume(node)) {
            JsonNode gap = purge.next();
            assertThat(gap.get("ack")).isEqualTo(gap.at("/gap/to")).isNotEqualTo(gap.at("/gap/from"));
            acknowledge(node, "", gap.get("ack").asString());
            await().until(() -> consumers(node, "").at("/0/lag").asLong() == 0);
        }
    }

    @Test
    void aBroadcastWaitsForTheConsumerOfAnotherHostAndReturnsItsReply() throws Exception {
        Rumor sender = nodes.start("n1");
        String broadcast = "/v1/broadcast?topic=cache.pages&wait=handled&within=24h";
        HttpResponse<String> unheard = post(sender, broadcast, "");
        assertThat(unheard.statusCode()).isEqualTo(424);
        assertThat(unheard.body()).contains("\"handled\":false,\"hosts\":0");

        Rumor web = nodes.start("web", sender);
        try (HttpConsumer purge = consume(web)) {
            await().until(() -> consumers(sender, "").size() == 1);
            var waiting =
                    CompletableFuture.supplyAsync(() -> post(sender, broadcast, "/prices"), Thread::startVirtualThread);
            String id = purge.nextAck();
            assertThat(result(sender, id)).isEqualTo("waiting");
            acknowledge(web, "?reply=gel%C3%B6scht%0A", id);
            assertThat(waiting.get().statusCode()).isEqualTo(201);
            assertThat(waiting.get().headers().firstValue("location")).contains("/v1/records/" + id);
            assertThat(json(waiting.get()).at("/consumers/0/reply").asString()).isEqualTo("gelöscht\n");

            waiting = CompletableFuture.supplyAsync(() -> post(sender, broadcast, "/"), Thread::startVirtualThread);
            acknowledge(web, "?outcome=skipped&reason=too+old", purge.nextAck());
            assertThat(waiting.get().statusCode()).isEqualTo(424);
            assertThat(waiting.get().body()).contains("skipped: too old");
        }
        assertThat(consumers(sender, "?host=n1")).isEmpty();
        assertRefused(http.get(sender, "/v1/consumers?host=n9"), 404, "no member has the name");
        assertRefused(http.send(sender, "DELETE", "/v1/consumers/purge", ""), 404, "on this node");
        assertThat(http.send(sender, "DELETE", "/v1/consumers/purge?host=*", "").body())
                .contains("[\"web\"]");
    }

    @Test
    void aFailedAttemptKeepsTheRecordAndAFailureEndsIt() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer purge = consume(node, "?expire=2h")) {
            send(node, "one");
            String id = purge.nextAck();
            acknowledge(node, "?outcome=retrying&reason=busy", id);
            assertThat(result(node, id)).isEqualTo("failing: busy");
            assertThat(consumers(node, "").toString())
                    .contains("\"needs_attention\":true,\"temporary\":false,\"lag\":1,\"expiry_ms\":7200000");
            acknowledge(node, "?outcome=failed&reason=broken", id);
            acknowledge(node, "", id);
            assertThat(result(node, id)).isEqualTo("failed: broken");
        }
    }

    @Test
    void aFailureRemainsAFindingUntilItIsDismissed() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer purge = consume(node)) {
            String failed = send(node, "one");
            acknowledge(node, "?outcome=failed", purge.nextAck());
            send(node, "two");
            acknowledge(node, "", purge.nextAck());
            assertThat(http.get(node, "/v1/doctor").body()).contains("has failed or lost 1 record", failed);

            assertThat(http.send(node, "DELETE", FAILURES, "").body()).isEqualTo("{\"dismissed_on\":[\"n1\"]}\n");
            await().until(() -> !http.get(node, "/v1/doctor").body().contains("purge"));
            assertThat(http.send(node, "DELETE", FAILURES, "").body()).isEqualTo("{\"dismissed_on\":[]}\n");
            assertThat(result(node, failed)).isEqualTo("failed");
        }
    }

    @Test
    void aWaitForAStoredRecordEndsWithItsAcknowledgement() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer purge = consume(node)) {
            String id = send(node, "one");
            assertThat(handling(node, id, "50ms", 424).toString()).contains("\"handled\":false", "waiting");
            var waiting =
                    CompletableFuture.supplyAsync(() -> handling(node, id, "24h", 200), Thread::startVirtualThread);
            acknowledge(node, "", purge.nextAck());
            assertThat(waiting.get().get("handled").asBoolean()).isTrue();
            assertRefused(http.get(node, "/v1/handling/" + id + "?within=25h"), 400, "24");
            assertRefused(http.get(node, "/v1/handling/" + id + "?within=soon"), 400, "soon");
        }
    }

    @Test
    void eachProcessOfATemporaryConsumerGetsAllRecords() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer first = consume(node, TEMPORARY);
                HttpConsumer second = consume(node, TEMPORARY)) {
            assertThat(second.header("Rumor-Consumer")).isEqualTo("created");
            assertThat(consumers(node, ""))
                    .singleElement()
                    .asString()
                    .contains("running (2 processes)", "\"temporary\":true")
                    .doesNotContain("expiry_ms");
            String id = send(node, "one");
            assertThat(List.of(first.nextAck(), second.nextAck())).containsOnly(id);
            assertRefused(post(node, ACK, id), 400, "'process' is missing");
            assertRefused(post(node, RECORDS, ""), 400, "is temporary");

            acknowledge(node, "?" + first.process(), id);
            assertThat(result(node, id)).isEqualTo("waiting");
            acknowledge(node, "?" + second.process(), id);
            assertThat(result(node, id)).isEqualTo("handled");
        }
    }

    @Test
    void aProcessContinuesItsTemporaryConsumerThroughARestart() throws Exception {
        Rumor first = nodes.startDurable("n1", directory);
        try (HttpConsumer before = consume(first, TEMPORARY)) {
            send(first, "one");
            acknowledge(first, "?" + before.process(), before.nextAck());
            first.close();

            Rumor second = nodes.startDurable("n1", directory);
            String id = send(second, "two");
            try (HttpConsumer after = consume(second, TEMPORARY + "&" + before.process())) {
                assertThat(after.header("Rumor-Consumer")).isEqualTo("continued");
                assertThat(after.process()).isEqualTo(before.process());
                assertThat(after.nextAck()).isEqualTo(id);
            }
        }
    }

    @Test
    void anUnknownProcessGetsAGap() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer purge = consume(node, TEMPORARY + "&process=0123456789abcdef")) {
            assertBeginsWithGap(node, purge, "?" + purge.process());
        }
    }

    @Test
    void theLineCurrentFollowsTheGapOfAForgottenProcess() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer first = consume(node, TEMPORARY + "&current")) {
            assertThat(first.line()).isEqualTo("{\"current\":true}");
            try (HttpConsumer again = consume(node, TEMPORARY + "&current&" + first.process())) {
                assertThat(again.next().has("current")).isTrue();
            }
        }
        // The second request repeats one whose response was lost.
        String unknown = TEMPORARY + "&current&process=0123456789abcdef";
        try (HttpConsumer created = consume(node, unknown);
                HttpConsumer continued = consume(node, unknown)) {
            assertThat(created.header("Rumor-Consumer")).isEqualTo("created");
            assertThat(continued.next().has("gap")).isTrue();
            assertThat(continued.next().has("current")).isTrue();
            String id = send(node, "after the gap");
            assertThat(continued.nextAck()).isEqualTo(id);
            assertThat(continued.line()).isEmpty();
        }
    }

    @Test
    void aRequestThatRequiresALaterReleaseHasNoEffect() throws Exception {
        Rumor node = nodes.start("n1");
        HttpResponse<String> refused = http.send(node, "PUT", "/v1/keys/a?requires=99.0", "1");
        assertThat(json(refused).get("code").asString()).isEqualTo("needs_upgrade");
        assertThat(json(refused).get("detail").asString())
                .contains(Release.CURRENT, "99.0", "upgrade the daemon first");
        assertRefused(http.send(node, "PUT", "/v1/keys/a?requires=new", "1"), 400, "must be a release");

        String own = refused.headers().firstValue("Rumor-Release").orElseThrow();
        assertThat(Version.TEXT).startsWith(own + ".");
        assertThat(http.get(node, "/v1/keys/a?requires=" + own).statusCode()).isEqualTo(404);
    }

    private void assertBeginsWithGap(Rumor node, HttpConsumer purge, String ackQuery) throws Exception {
        assertThat(purge.header("Rumor-Consumer")).isEqualTo("created");
        JsonNode gap = purge.next();
        assertThat(gap.get("ack")).isEqualTo(gap.at("/gap/to"));
        assertThat(gap.get("ack").asString()).contains("~000000/");
        acknowledge(node, ackQuery, gap.get("ack").asString());

        String id = send(node, "after the gap");
        assertThat(purge.nextAck()).isEqualTo(id);
        acknowledge(node, ackQuery, id);
        assertThat(result(node, id)).isEqualTo("handled");
    }

    @Test
    void aProgramThatNamesNoProcessGetsAGapFromTheSuccessorOfItsEphemeralDaemon() throws Exception {
        Rumor sender = nodes.start("n1");
        Rumor web = nodes.start("web", sender);
        try (HttpConsumer purge = consume(web)) {
            assertThat(purge.header("Rumor-Consumer")).isEqualTo("created");
            await().until(() -> consumers(sender, "").size() == 1);
            web.close();
        }
        String missed = send(sender, "missed");
        assertThat(handling(sender, missed, "100ms", 424).toString())
                .contains("\"handled\":false", "may be restarting");

        Rumor successor = nodes.start("web", sender).ready().join();
        try (HttpConsumer purge = consume(successor)) {
            assertBeginsWithGap(successor, purge, "");
        }
    }

    @Test
    void aClosedConnectionEndsATemporaryConsumerWhichHasThenHandledNothing() throws Exception {
        Rumor node = nodes.start("n1");
        CompletableFuture<HttpResponse<String>> waiting;
        try (HttpConsumer purge = consume(node, TEMPORARY)) {
            waiting = CompletableFuture.supplyAsync(
                    () -> post(node, "/v1/broadcast?topic=cache.pages&wait=handled&within=20s", ""),
                    Thread::startVirtualThread);
            purge.nextAck();
        }
        assertThat(waiting.get().statusCode()).as(waiting.get().body()).isEqualTo(424);
        assertThat(waiting.get().body()).contains("\"handled_hosts\":0", "\"state\":\"removed\"", "\"ended\":true");
        await().until(() -> consumers(node, "").isEmpty());
    }

    @Test
    void anEmptyAcknowledgementIsASignOfLife() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer purge = consume(node, TEMPORARY)) {
            String id = send(node, "one");
            assertThat(purge.nextAck()).isEqualTo(id);
            assertThat(post(node, ack(node, ""), "").body()).isEqualTo("{\"saved\":true}\n");
            assertThat(result(node, id)).isEqualTo("waiting");
            assertRefused(post(node, ACK + "?process=0123456789abcdef", ""), 404, "no such process");
        }
    }

    @Test
    void anAcknowledgementAtTheWrongDaemonSaysSo() throws Exception {
        Rumor right = nodes.start("n1");
        Rumor wrong = nodes.start("n2", right).ready().join();
        String explanation = "this is n2, and only the daemon that has sent a record accepts its acknowledgement";
        try (HttpConsumer purge = consume(right)) {
            send(right, "one");
            String id = purge.nextAck();
            assertRefused(post(wrong, ACK + "?" + purge.process(), id), 404, explanation);

            try (HttpConsumer namesake = consume(wrong)) {
                String next = send(right, "two");
                await().until(() -> namesake.nextAck().equals(next));
                assertRefused(post(wrong, ACK + "?" + purge.process(), next), 404, explanation);
                assertRefused(post(wrong, ACK, next), 400, "'process' is missing");
            }
            assertThat(result(right, id)).isEqualTo("waiting");
        }
    }

    @Test
    void anInvalidAcknowledgementChangesNothing() throws Exception {
        Rumor node = nodes.start("n1");
        try (HttpConsumer purge = consume(node)) {
            List<String> ids = new ArrayList<>();
            while (ids.size() <= AckRequest.MAX_IDS) {
                send(node, "");
                ids.add(purge.nextAck());
            }
            String id = ids.getFirst();
            assertRefused(post(node, ack(node, ""), ids.get(1)), 412, "acknowledge " + id + " before " + ids.get(1));
            assertRefused(post(node, ack(node, ""), "n9~000000/000000000001"), 404, "has not received");
            assertRefused(post(node, ack(node, ""), String.join(" ", ids)), 413, "1001 ids, and the limit is 1000");
            assertRefused(post(node, ack(node, "?reply=" + "x".repeat(1_025)), id), 413, "the limit is 1024");
            assertRefused(post(node, ack(node, ""), id + " next"), 400, "'next' is not a record id");
            assertRefused(post(node, ack(node, "?outcome=done"), id), 400, "handled, failed, skipped or retrying");
            assertRefused(post(node, ack(node, "?time=soon"), id), 400, "must be an integer");
            assertRefused(post(node, ack(node, "?time=1"), id), 400, "opened without the parameter 'time'");
            assertRefused(post(node, ack(node, "?reason=x"), id), 400, "needs 'outcome'");
            assertRefused(post(node, ack(node, "?outcome=failed&reply=x"), id), 400, "use 'reason'");
            assertRefused(post(node, ack(node, "?outcome=retrying"), id + " " + ids.get(1)), 400, "one id");
            assertThat(result(node, id)).isEqualTo("waiting");

            acknowledge(node, "", String.join("\n", ids.subList(0, AckRequest.MAX_IDS)));
            assertThat(result(node, ids.get(AckRequest.MAX_IDS - 1))).isEqualTo("handled");
            assertThat(result(node, ids.getLast())).isEqualTo("waiting");
        }
    }

    @Test
    void anInvalidRequestCreatesAndStoresNothing() throws Exception {
        Rumor node = nodes.start("n1");
        assertRefused(post(node, "/v1/consumers/a:b/records", ""), 400, "1 to 64 of");
        assertRefused(post(node, RECORDS + "?expire=soon", ""), 400, "such as 90s");
        assertRefused(post(node, RECORDS + "?expire=1ms", ""), 400, "must be 1 s to");
        assertRefused(post(node, RECORDS + "?from=nowhere", ""), 400, "cursor");
        assertRefused(
                post(node, RECORDS + "?topic=a", ""),
                400,
                "known parameters: cache, current, expire, from, pid, process, temporary, time, topics");
        assertRefused(post(node, RECORDS + "?temporary&expire=1h", ""), 400, "has no 'expire'");
        assertRefused(post(node, RECORDS + "?temporary=yes", ""), 400, "true or false");
        assertRefused(post(node, RECORDS + "?process=7", ""), 400, "the header Rumor-Process");
        assertRefused(post(node, RECORDS + "?process=" + "0".repeat(16), ""), 400, "the header Rumor-Process");
        assertRefused(post(node, RECORDS + "?cache", ""), 400, "needs 'time'");
        assertRefused(post(node, RECORDS + "?cache&time=1&expire=1h", ""), 400, "has no 'expire'");
        for (String time : List.of("", "1.5", "1e3", "now", "9000000000000001", "-9000000000000001", "9".repeat(30))) {
            assertRefused(post(node, RECORDS + "?time=" + time, ""), 400, "'time' must be an integer from");
        }
        assertRefused(post(node, RECORDS + "?pid=-1", ""), 400, "'pid' must be an integer from 0 to 4294967295");
        assertRefused(http.send(node, "DELETE", "/v1/processes/7", ""), 400, "the header Rumor-Process");
        assertRefused(http.get(node, RECORDS), 405, "supports only POST");
        assertRefused(post(node, "/v1/broadcast?wait=handled&within=25h", ""), 400, "24");
        assertRefused(post(node, "/v1/broadcast?wait=handle", ""), 400, "all, handled or a number");
        assertRefused(http.send(node, "PUT", "/v1/keys/a?wait=handled", ""), 400, "only to broadcasts");
        assertRefused(post(node, "/v1/revert/a?wait=handled", ""), 400, "only to broadcasts");
        assertThat(consumers(node, "")).isEmpty();
        assertThat(http.get(node, "/v1/records").body()).isEmpty();
    }

    @Test
    void aRequestAboveTheLimitOfStreamsDoesNotTakeOver() throws Exception {
        Rumor node = nodes.start("n1", Map.of("http-max-streams", "1"));
        try (HttpConsumer purge = consume(node)) {
            assertRefused(post(node, RECORDS, ""), 503, "--http-max-streams");
            String id = send(node, "one");
            assertThat(purge.nextAck()).isEqualTo(id);
        }
    }

    @Test
    void aReadOnlyNodeAndAPageOfAnotherOriginChangeNoConsumer() throws Exception {
        Rumor readOnly = nodes.start("n1", Map.of("http-read-only", "true"));
        Rumor node = nodes.start("n2");
        for (String line : CHANGES) {
            String[] parts = line.split(" ");
            assertRefused(http.send(readOnly, parts[0], parts[1], ""), 403, "--http-read-only");
            var foreign = http.request(node, parts[1]).header("Origin", "https://other.example");
            assertRefused(
                    http.send(foreign.method(parts[0], BodyPublishers.noBody()).build()), 403, "another origin");
        }
        assertThat(consumers(readOnly, "")).isEmpty();
        assertThat(http.get(readOnly, "/v1/handling/" + send(readOnly, "one")).statusCode())
                .isEqualTo(200);
    }
}
