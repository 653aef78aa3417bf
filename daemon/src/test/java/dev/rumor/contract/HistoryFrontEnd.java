package dev.rumor.contract;

import static dev.rumor.contract.HttpFrontEnd.encode;
import static dev.rumor.http.api.HttpTestClient.json;

import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.json.HistoryJson;
import dev.rumor.node.Rumor;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// The requests about earlier values that all front ends have. Results are JSON, and an exception has the field `code`.
interface HistoryFrontEnd {

    void write(KeyChange change, String message);

    JsonNode read(HistoryQuery query);

    JsonNode plan(Revert revert);

    JsonNode revert(Revert revert, String message);

    void purge(String key);

    record Client(RumorClient client) implements HistoryFrontEnd {
        @Override
        public void write(KeyChange change, String message) {
            client.write(List.of(change), message, Wait.local());
        }

        @Override
        public JsonNode read(HistoryQuery query) {
            return json(HistoryJson.page(client.readHistory(query)).toString());
        }

        @Override
        public JsonNode plan(Revert revert) {
            return json(HistoryJson.reverted(client.planRevert(revert, step -> {}), false)
                    .toString());
        }

        @Override
        public JsonNode revert(Revert revert, String message) {
            return json(HistoryJson.reverted(client.revert(revert, message, Wait.local(), step -> {}), false)
                    .toString());
        }

        @Override
        public void purge(String key) {
            client.purgeHistory(key);
        }
    }

    record Embedded(Rumor rumor) implements HistoryFrontEnd {
        @Override
        public void write(KeyChange change, String message) {
            JavaFrontEnds.call(rumor.write(List.of(change), message, Wait.local())::join);
        }

        @Override
        public JsonNode read(HistoryQuery query) {
            return json(HistoryJson.page(JavaFrontEnds.call(rumor.readHistory(query)::join))
                    .toString());
        }

        @Override
        public JsonNode plan(Revert revert) {
            return json(HistoryJson.reverted(JavaFrontEnds.call(rumor.planRevert(revert)::join), false)
                    .toString());
        }

        @Override
        public JsonNode revert(Revert revert, String message) {
            RevertReport result = JavaFrontEnds.call(rumor.revert(revert, message, Wait.local())::join);
            return json(HistoryJson.reverted(result, false).toString());
        }

        @Override
        public void purge(String key) {
            JavaFrontEnds.call(rumor.purgeHistory(key)::join);
        }
    }

    record Http(HttpFrontEnd http) implements HistoryFrontEnd {
        private JsonNode send(String method, String path, byte[] body) {
            return http.object(http.request(path)
                    .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body)));
        }

        private static String select(String key, boolean isPrefix) {
            return isPrefix ? "?prefix=" + encode(key) + "&" : "/" + encode(key) + "?";
        }

        private static String path(Revert revert) {
            return "revert" + select(revert.key(), revert.isPrefix()) + "plan=" + encode(revert.plan())
                    + (revert.key().isEmpty() ? "&all" : "") + (revert.skipsUnknown() ? "&skip_unknown" : "")
                    + revert.id().map(id -> "&to=" + id).orElse("")
                    + revert.time().map(time -> "&to=" + time).orElse("");
        }

        @Override
        public void write(KeyChange change, String message) {
            String path = "keys/" + encode(change.key()) + "?author=stated&message=" + encode(message);
            send(change.value() == null ? "DELETE" : "PUT", path, change.value());
        }

        @Override
        public JsonNode read(HistoryQuery query) {
            String page = "limit=" + query.limit() + "&page=" + encode(query.page())
                    + (query.since().equals(Instant.EPOCH) ? "" : "&since=" + query.since())
                    + query.author().map(name -> "&author=" + encode(name)).orElse("");
            return send("GET", "history" + select(query.key(), query.isPrefix()) + page, null);
        }

        @Override
        public JsonNode plan(Revert revert) {
            return send("POST", path(revert) + "&dry_run", null);
        }

        @Override
        public JsonNode revert(Revert revert, String message) {
            return send("POST", path(revert) + "&message=" + encode(message), null);
        }

        @Override
        public void purge(String key) {
            send("DELETE", "history/" + encode(key), null);
        }
    }
}
