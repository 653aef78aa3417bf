package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.metrics.Scrape;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;

/// Reads the JSON fields and the metrics of release 0.1 from n2, which joins after n1 has broadcast three records.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class Release01HttpIT {

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private Rumor node;

    @BeforeAll
    void startNodes() throws IOException {
        Rumor first = nodes.start("n1");
        for (int k = 0; k < 3; k++) {
            first.broadcast("", new byte[1]).join();
        }
        node = nodes.start("n2", first);
        await().until(() ->
                TestNodes.seesCompleteCluster(node, 2) && node.status().records() == 3);
    }

    @AfterAll
    void closeAll() {
        http.close();
        nodes.close();
    }

    @Test
    void responsesHaveTheirOldFields() {
        JsonNode record = get("/v1/records?limit=1");
        assertThat(record.get("origin").asString()).isEqualTo("n1");
        String id = record.get("id").asString();
        assertThat(get("/v1/records/" + id).get("origin").asString()).isEqualTo("n1");
        assertThat(get("/v1/members").findValuesAsString("liveness")).containsExactly("linked", "self");
        assertThat(get("/v1/status").get("linked").asInt()).isEqualTo(1);
        await().until(() -> get("/v1/status/" + id).path("committed").asBoolean());
    }

    @Test
    void eventsHaveTheirOldFields() throws IOException {
        try (EventStreamClient events = new EventStreamClient(http.address(node), "/v1/watch", "")) {
            assertThat(events.next().findValuesAsString("liveness")).containsExactly("linked", "self");
            http.send(node, "POST", "/v1/broadcast?wait=all", "hello");

            JsonNode spread =
                    next(events, event -> event.path("stored_after_ms").has("n1"));
            assertThat(spread.get("origin").asString()).isEqualTo("n2");
            assertThat(spread.get("at_ms")).isEqualTo(spread.get("stored_after_ms"));

            JsonNode cluster = next(events, event -> event.path("broadcast").asInt() > 0);
            assertThat(cluster.get("broadcast").asInt()).isEqualTo(1);
            assertThat(cluster.get("shown").asInt()).isEqualTo(4);
        }
    }

    @Test
    void metricsHaveTheirOldNames() {
        await().untilAsserted(() -> {
            Scrape scrape = new Scrape(http.get(node, "/metrics").body());
            assertThat(scrape.value("rumor_records_pulled_total"))
                    .isNotNaN()
                    .isEqualTo(scrape.value("rumor_records_requested_total"));
            assertThat(scrape.value("rumor_streams_live")).isPositive().isEqualTo(scrape.value("rumor_origins"));
        });
    }

    private JsonNode get(String path) {
        return HttpTestClient.json(http.get(node, path));
    }

    private static JsonNode next(EventStreamClient events, Predicate<JsonNode> filter) {
        return await().pollInterval(Duration.ofMillis(1)).until(events::next, filter);
    }
}
