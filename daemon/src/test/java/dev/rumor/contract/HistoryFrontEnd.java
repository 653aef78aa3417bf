package dev.rumor.contract;

import static dev.rumor.contract.HttpFrontEnd.encode;
import static dev.rumor.http.api.HttpTestClient.json;

import dev.rumor.client.HistoryFilter;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.json.HistoryJson;
import dev.rumor.node.Rumor;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// The requests about earlier values that all front ends have. Results are JSON, and an exception has the field `code`.
interface HistoryFrontEnd {

    void write(KeyChange change, String message);

    JsonNode read(HistoryQuery query, HistoryFilter filter);

    default JsonNode read(HistoryQuery query) {
        return read(query, HistoryFilter.NONE);
    }

    JsonNode plan(Revert revert, boolean skipUnknown);

    JsonNode revert(Revert revert, boolean skipUnknown, String message);

    default JsonNode plan(Revert revert) {
        return plan(revert, false);
    }

    default JsonNode revert(Revert revert, String message) {
        return revert(revert, false, message);
    }

    void purge(String key);

    record Client(RumorClient client) implements HistoryFrontEnd {
        @Override
        public void write(KeyChange change, String message) {
            client.write(List.of(change), message, Wait.local());
        }

        @Override
        public JsonNode read(HistoryQuery query, HistoryFilter filter) {
            return json(HistoryJson.page(client.readHistory(query, filter)).toString());
        }

        @Override
        public JsonNode plan(Revert revert, boolean skipUnknown) {
            return json(HistoryJson.reverted(client.planRevert(revert, skipUnknown, step -> {}), false)
                    .toString());
        }

        @Override
        public JsonNode revert(Revert revert, boolean skipUnknown, String message) {
            return json(
                    HistoryJson.reverted(client.revert(revert, skipUnknown, message, Wait.local(), step -> {}), false)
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
        public JsonNode read(HistoryQuery query, HistoryFilter filter) {
            return json(HistoryJson.page(JavaFrontEnds.call(rumor.readHistory(query, filter)::join))
                    .toString());
        }

        @Override
        public JsonNode plan(Revert revert, boolean skipUnknown) {
            return json(HistoryJson.reverted(JavaFrontEnds.call(rumor.planRevert(revert, skipUnknown)::join), false)
                    .toString());
        }

        @Override
        public JsonNode revert(Revert revert, boolean skipUnknown, String message) {
            RevertReport result = JavaFrontEnds.call(rumor.revert(revert, skipUnknown, message, Wait.local())::join);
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

        private static String path(Revert revert, boolean skipUnknown) {
            return "revert" + select(revert.key(), revert.isPrefix()) + "plan=" + encode(revert.plan())
                    + (revert.key().isEmpty() ? "&all" : "") + (skipUnknown ? "&skip_unknown" : "")
                    + revert.id().map(id -> "&to=" + id).orElse("")
                    + revert.time().map(time -> "&to=" + time).orElse("");
        }

        @Override
        public void write(KeyChange change, String message) {
            String path = "keys/" + encode(change.key()) + "?author=stated&message=" + encode(message);
            send(change.value() == null ? "DELETE" : "PUT", path, change.value());
        }

        @Override
        public JsonNode read(HistoryQuery query, HistoryFilter filter) {
            String page = "limit=" + query.limit() + "&page=" + encode(query.page())
                    + (filter.equals(HistoryFilter.NONE) ? "" : "&since=" + filter.since())
                    + filter.author().map(name -> "&author=" + encode(name)).orElse("");
            return send("GET", "history" + select(query.key(), query.isPrefix()) + page, null);
        }

        @Override
        public JsonNode plan(Revert revert, boolean skipUnknown) {
            return send("POST", path(revert, skipUnknown) + "&dry_run", null);
        }

        @Override
        public JsonNode revert(Revert revert, boolean skipUnknown, String message) {
            return send("POST", path(revert, skipUnknown) + "&message=" + encode(message), null);
        }

        @Override
        public void purge(String key) {
            send("DELETE", "history/" + encode(key), null);
        }
    }
}
