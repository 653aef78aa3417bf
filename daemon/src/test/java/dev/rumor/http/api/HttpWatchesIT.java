package dev.rumor.http.api;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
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

    private HttpConsumer openFlags(String names) throws Exception {
        streams.add(new HttpConsumer(http.request(node, KEYS + "&time=0")
                .POST(BodyPublishers.ofString(names))
                .build()));
        HttpConsumer flags = streams.getLast();
        JsonNode line = flags.next();
        while (!line.has("ack")) {
            line = flags.next();
        }
        assertThat(http.send(
                                node,
                                "POST",
                                ACK + flags.process(),
                                line.get("ack").asString())
                        .statusCode())
                .isEqualTo(200);
        return flags;
    }

    @Test
    void aRefusedFlagFailsOnlyItsOwnWaitsAndKeepsTheLease() throws Exception {
        HttpConsumer flags = openFlags("[\"checkout\",\"checkout-limit\"]");
        String refusal = "&outcome=failed&reason=no+number&key=checkout-limit";
        RecordId bad = node.set("flags/checkout-limit", "many".getBytes(UTF_8)).join();
        answer(flags, "many", refusal);
        RecordId good = set("off");
        answer(flags, "off", refusal);

        assertThat(results(good, LONG)).containsExactly("handled");
        assertThat(results(bad, LONG)).containsExactly("failed: no number");
        try (RumorClient client = RumorClient.connect(node.address(), LONG)) {
            assertThat(Handling.areHandled(client.awaitJobsOfPrefix("flags/", LONG)))
                    .isFalse();
            List<String> many = IntStream.range(0, 5_000)
                    .mapToObj(k -> k == 0 ? "flags/checkout" : "flags/" + k)
                    .toList();
            assertThat(client.awaitJobs(many, LONG))
                    .extracting(ConsumerResult::description)
                    .containsExactly("failed: no number");
        }
        flags.awaitAnswer("current_until", () -> 0);
    }

    @Test
    void aKeyThatNoProcessHasDeclaredIsNotHandled() throws Exception {
        HttpConsumer first = openFlags("[\"checkout\"]");
        RecordId typo = node.set("flags/checkoutt", "off".getBytes(UTF_8)).join();
        answer(first, "off", "");
        assertThat(results(typo, LONG)).containsExactly("failed: no program has declared the flag 'flags/checkoutt'");

        openFlags("[\"checkoutt\"]");
        await().untilAsserted(() -> assertThat(results(typo, LONG)).containsExactly("handled"));
    }

    @Test
    void onlyADeclaredFlagCanBeRefused() throws Exception {
        HttpConsumer flags = openFlags("[\"checkout\"]");
        set("off");
        flags.next();

        assertThat(http.send(node, "POST", ACK + flags.process() + "&outcome=failed&key=other", "x")
                        .body())
                .contains("a name that the watch has declared");
        for (String names : List.of("[]", "[\"\"]", "[1]", "{}", "[\"a\"] []")) {
            assertThat(http.send(node, "POST", KEYS, names).body()).contains("one JSON array of 1 to 256 strings");
        }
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
