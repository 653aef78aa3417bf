package dev.rumor.http.api;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Follows the steps for consumers in `docs/reference/http.md`.
@Tag("processes")
class HttpLeasesIT {

    private static final long LEASE = 6_000;
    private static final String DURABLE = "/v1/consumers/purge/records?topics=rows";
    private static final String TEMPORARY = DURABLE + "&temporary";
    private static final String CACHE = DURABLE + "&cache=true";
    private static final String WATCH = "/v1/watches/shop/keys?prefix=flags/";

    @TempDir
    private Path directory;

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private final List<HttpConsumer> streams = new ArrayList<>();
    private Rumor node;

    @BeforeEach
    void start() throws IOException {
        node = nodes.startDurable("n1", directory).ready().join();
    }

    @AfterEach
    void closeAll() {
        streams.forEach(this::end);
        nodes.close();
        http.close();
    }

    private void end(HttpConsumer stream) {
        if (node != null) {
            giveWord(stream);
        }
        stream.close();
    }

    private static long clock() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /// A watch accepts its first values.
    private HttpConsumer open(String path) throws Exception {
        HttpConsumer stream = new HttpConsumer(http, node, path);
        streams.add(stream);
        if (path.startsWith(WATCH)) {
            assertThat(stream.next().has("reset")).isTrue();
            acknowledge(stream, "", stream.nextAck());
        }
        return stream;
    }

    private JsonNode acknowledge(HttpConsumer stream, String query, String body) {
        HttpResponse<String> response = http.send(node, "POST", stream.ackPath(query), body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json(response);
    }

    private void giveWord(HttpConsumer stream) {
        HttpResponse<String> response =
                http.send(node, "DELETE", "/v1/processes/" + stream.header("Rumor-Process"), "");
        assertThat(response.body()).isEqualTo("{}\n");
    }

    /// Returns the end of the first lease for a request at this time or later.
    private static long lease(HttpConsumer stream, long time) throws Exception {
        long until = Long.MIN_VALUE;
        while (until < time + LEASE) {
            until = stream.awaitAnswer("current_until", () -> time)
                    .get("current_until")
                    .asLong();
        }
        return until;
    }

    private String broadcast() {
        return node.broadcast("rows", new byte[0]).join().toString();
    }

    /// Broadcasts a record, which only this process handles.
    private String handledBy(HttpConsumer stream) throws IOException {
        String id = broadcast();
        acknowledge(stream, "", stream.nextAck());
        return id;
    }

    private JsonNode waitFor(String id, String within) {
        return json(http.get(node, "/v1/handling/" + id + "?within=" + within));
    }

    private static void assertHandledByOneProcess(JsonNode result) {
        assertThat(result.get("handled").asBoolean()).as("%s", result).isTrue();
        assertThat(result.get("processes").asInt()).isEqualTo(1);
    }

    /// Asks for a lease, and expects no answer but a refusal, or the lease of an earlier request.
    private void assertNoLease(HttpConsumer stream, long time) throws IOException {
        acknowledge(stream, "?time=" + time, "");
        for (JsonNode line = stream.next(); !line.has("no_lease"); line = stream.next()) {
            assertThat(line.get("current_until").asLong()).isLessThan(time + LEASE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DURABLE, TEMPORARY, WATCH})
    void aLeaseIsGrantedAndRenewedOnTheClockOfTheProcess(String path) throws Exception {
        HttpConsumer stream = open(path + "&time=-10000");
        assertThat(stream.next().toString())
                .as("the answer to the request for the stream")
                .matches("\\{\"current_until\":-4000}|\\{\"no_lease\":\".+\"}");
        for (long time : List.of(-8_000L, 0L, 9_000_000_000_000_000L)) {
            assertThat(lease(stream, time)).isEqualTo(time + LEASE);
        }
    }

    @Test
    void anUnacknowledgedRecordPreventsARenewal() throws Exception {
        HttpConsumer stream = open(TEMPORARY + "&time=0&current");
        assertThat(stream.line()).isEqualTo("{\"current\":true}");
        lease(stream, 1);
        broadcast();
        String id = stream.nextAck();
        assertNoLease(stream, 2);

        acknowledge(stream, "?time=3", id);
        assertThat(lease(stream, 3)).isEqualTo(3 + LEASE);
    }

    @Test
    void refusedValuesPreventARenewal() throws Exception {
        HttpConsumer watch = open(WATCH + "&time=0");
        lease(watch, 1);
        acknowledge(watch, "?outcome=failed", set(watch, "maybe"));
        assertNoLease(watch, 2);

        acknowledge(watch, "", set(watch, "off"));
        assertThat(lease(watch, 3)).isEqualTo(3 + LEASE);
    }

    /// Returns the field `ack` that follows the value.
    private String set(HttpConsumer watch, String value) throws IOException {
        node.set("flags/checkout", value.getBytes(UTF_8)).join();
        await().until(() -> watch.next().path("value").asString().equals(value));
        return watch.nextAck();
    }

    @Test
    void aNewStreamGetsNoAnswerToARequestOfTheOldOne() throws Exception {
        HttpConsumer old = open(TEMPORARY + "&time=0");
        broadcast();
        old.nextAck();
        acknowledge(old, "?time=1000000", "");

        HttpConsumer newer = open(TEMPORARY + "&time=1&" + old.process());
        acknowledge(newer, "", newer.nextAck());
        assertThat(lease(newer, 2)).isEqualTo(2 + LEASE);
    }

    @Test
    void twoStreamsCannotShareAProcessWithALease() throws Exception {
        String process = open(TEMPORARY + "&time=0").process();
        HttpResponse<String> refused = http.send(node, "POST", WATCH + "&" + process, "");
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("belongs to another consumer or watch");
    }

    @Test
    void aTemporaryConsumerWithLeasesDoesNotWaitForTheDisk() throws Exception {
        HttpConsumer stream = open(TEMPORARY + "&time=0");
        String id = broadcast();
        assertThat(acknowledge(stream, "", stream.nextAck()).toString()).isEqualTo("{\"saved\":false}");
        assertHandledByOneProcess(waitFor(id, TestTimeout.OPTION));
    }

    @Test
    void aSilentProcessFailsAWaitAlsoAfterItsLease() throws Exception {
        HttpConsumer silent = open(TEMPORARY + "&pid=4711&time=" + clock());
        long until = lease(silent, clock());
        String id = handledBy(open(TEMPORARY));
        await().until(() -> {
            boolean hasExpired = clock() > until + 1_000;
            JsonNode result = waitFor(id, "300ms");
            assertThat(result.get("handled").asBoolean()).isFalse();
            return hasExpired
                    && result.at("/consumers/0/state").asString().equals("unknown")
                    && result.at("/consumers/0/description").asString().contains("process 4711 has been silent");
        });
    }

    /// Returns the end of its lease. A very slow test can lose a cache before it has a lease.
    private long openCache() {
        long[] until = {0};
        await().untilAsserted(() -> until[0] = lease(open(CACHE + "&time=" + clock()), clock()));
        return until[0];
    }

    @Test
    void aSilentCacheDelaysAWaitUntilItsLeaseHasEndedAndReturnsWithoutALoss() throws Exception {
        HttpConsumer other = open(TEMPORARY);
        long until = openCache();
        HttpConsumer cache = streams.getLast();

        assertHandledByOneProcess(waitFor(handledBy(other), TestTimeout.OPTION));
        assertThat(clock()).isGreaterThanOrEqualTo(until);

        await().until(() -> cache.next().has("code"));
        HttpConsumer again = open(CACHE + "&current&time=" + clock() + "&" + cache.process());
        // It begins empty, and a gap would be a finding for a day.
        for (JsonNode line = again.next(); !line.has("current"); line = again.next()) {
            assertThat(line.propertyNames()).doesNotContain("gap");
        }
    }

    @Test
    void aClosedConnectionDelaysAWaitUntilItsLeaseHasEnded() throws Exception {
        HttpConsumer other = open(TEMPORARY);
        HttpConsumer closed = open(TEMPORARY + "&time=" + clock());
        long until = lease(closed, clock());
        closed.close();

        assertHandledByOneProcess(waitFor(handledBy(other), TestTimeout.OPTION));
        assertThat(clock()).isGreaterThanOrEqualTo(until);
    }

    @Test
    void aProcessThatHasGivenUpItsLeaseNoLongerCounts() throws Exception {
        HttpConsumer other = open(TEMPORARY);
        HttpConsumer ending = open(TEMPORARY + "&time=" + clock());
        lease(ending, clock());
        end(ending);

        // Without `within`, the request does not wait for the end of a lease.
        assertHandledByOneProcess(json(http.get(node, "/v1/handling/" + handledBy(other))));
    }

    @Test
    void aStoppingDaemonEndsTheStreamOfACacheWithTheCodeStopped() throws Exception {
        openCache();
        HttpConsumer cache = streams.getLast();
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(node::close, Thread::startVirtualThread);
        node = null;
        await().until(() -> cache.next().path("code").asString(), "stopped"::equals);
        stopped.join();
    }
}
