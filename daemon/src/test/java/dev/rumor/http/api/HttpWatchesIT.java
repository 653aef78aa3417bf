package dev.rumor.http.api;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.RecordId;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Runs watches with a name over HTTP, and waits for them.
class HttpWatchesIT {

    private static final String KEYS = "/v1/watches/shop/keys?prefix=flags/";
    private static final String ACK = "/v1/watches/shop/ack?";
    private static final Duration LONG = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private final List<HttpConsumer> streams = new ArrayList<>();
    private Rumor node;

    @BeforeEach
    void start() throws IOException {
        node = nodes.startDurable("n1", directory);
        set("on");
    }

    @AfterEach
    void closeAll() {
        streams.forEach(HttpConsumer::close);
        nodes.close();
        http.close();
    }

    private RecordId set(String value) {
        return node.set("flags/checkout", value.getBytes(UTF_8)).join();
    }

    private HttpConsumer open(String query) throws Exception {
        streams.add(new HttpConsumer(http, node, KEYS + query));
        assertThat(streams.getLast().next().get("reset").asBoolean()).isTrue();
        return streams.getLast();
    }

    /// Reads up to this value, and acknowledges it.
    private void answer(HttpConsumer watch, String value, String query) throws IOException {
        JsonNode line = watch.next();
        while (!line.path("value").asString().equals(value)) {
            line = watch.next();
        }
        HttpResponse<String> response = http.send(node, "POST", ACK + watch.process() + query, watch.nextAck());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private HttpConsumer openAndAccept() throws Exception {
        HttpConsumer watch = open("");
        answer(watch, "on", "");
        return watch;
    }

    private List<String> results(RecordId id, Duration within) {
        return node.awaitHandling(id, within).join().consumers().stream()
                .map(ConsumerResult::description)
                .toList();
    }

    private void assertOpen(RecordId id, String description) {
        await().untilAsserted(() -> {
            Handling handling = node.awaitHandling(id, Duration.ofMillis(300)).join();
            if (handling.isHandled()) {
                throw new IllegalStateException("a false success: " + handling);
            }
            assertThat(handling.consumers().getFirst().description()).startsWith(description);
        });
    }

    @Test
    void aWaitNeedsEachProcess() throws Exception {
        HttpConsumer first = openAndAccept();
        HttpConsumer second = openAndAccept();
        RecordId id = set("off");
        answer(first, "off", "");
        assertOpen(id, "has not applied");

        answer(second, "off", "");
        JsonNode result = json(http.get(node, "/v1/handling/" + id + "?within=2m"));
        assertThat(result.get("handled").asBoolean()).isTrue();
        assertThat(result.get("hosts").asInt()).isEqualTo(1);
        assertThat(result.get("processes").asInt()).isEqualTo(2);
        await().until(
                        () -> json(http.get(node, "/v1/jobs"))
                                .at("/jobs/0/installed/id")
                                .asString(),
                        id.toString()::equals);
    }

    @Test
    void aRefusalFailsTheWaitAndIsOneFinding() throws Exception {
        List<HttpConsumer> both = List.of(openAndAccept(), openAndAccept());
        RecordId id = set("maybe");
        for (HttpConsumer each : both) {
            answer(each, "maybe", "&outcome=failed&reason=not+a+flag");
        }

        assertThat(results(id, LONG)).containsExactly("failed: not a flag");
        assertThat(node.doctor().findings())
                .filteredOn(each -> each.message().equals("the watcher of flags/* (shop): not a flag"))
                .hasSize(1);
    }

    @Test
    void theEndOfAProcessFailsNoWait() throws Exception {
        HttpConsumer staying = openAndAccept();
        openAndAccept().close();
        RecordId id = set("off");
        answer(staying, "off", "");

        assertThat(results(id, LONG)).containsExactly("handled");
    }

    @Test
    void aProcessCountsThroughARestartOfItsDaemonEvenWithoutAnAcknowledgement() throws Exception {
        String process = open("").process();
        node.close();
        node = nodes.startDurable("n1", directory);
        RecordId id = set("off");
        answer(open(""), "off", "");
        assertOpen(id, "stopped: one of its processes is missing");
        assertThat(http.send(node, "POST", ACK + process, "").statusCode()).isEqualTo(404);

        answer(open("&" + process), "off", "");
        assertThat(node.awaitHandling(id, LONG).join().consumers())
                .singleElement()
                .returns("handled", ConsumerResult::description)
                .returns(2, ConsumerResult::processes);
    }

    @Test
    void aNewStreamOfAProcessEndsItsOldOne() throws Exception {
        HttpConsumer old = openAndAccept();
        HttpConsumer newer = open("&" + old.process());
        RecordId id = set("off");
        answer(newer, "off", "");

        assertThat(results(id, LONG)).containsExactly("handled");
        await().until(() -> old.line() == null);
        await().until(() -> newer.line().isEmpty());
    }

    @Test
    void invalidRequestsNameTheirCause() throws Exception {
        String ack = ACK + openAndAccept().process();
        assertRefused("/v1/watches/a%20b/keys", "", "the name of a watch must be");
        assertRefused(ACK, "", "'process' is missing");
        assertRefused(KEYS + "&time=1.5", "", "'time' must be an integer");
        assertRefused(KEYS + "&time=1&cache", "", "unknown parameter 'cache'");
        assertRefused(ack + "&time=1", "", "opened without the parameter 'time'");
        assertRefused(ack, "nonsense", "cursor");
        assertRefused(ack + "&outcome=failed", "", "needs the field 'ack'");
        assertRefused(ack + "&outcome=skipped", "", "handled or failed");
    }

    private void assertRefused(String path, String body, String words) {
        HttpResponse<String> response = http.send(node, "POST", path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
        assertThat(json(response).get("detail").asString()).contains(words);
    }
}
