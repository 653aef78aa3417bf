package dev.rumor.client.json;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Handling;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The JSON of consumers and of their results, for commands and HTTP.
@NullMarked
public final class ConsumerJson {

    private ConsumerJson() {}

    public static JsonObject handling(Handling handling) {
        return new JsonObject()
                .put("id", handling.id().toString())
                .put("handled", handling.isHandled())
                .put("hosts", handling.hosts())
                .put("handled_hosts", handling.handledHosts())
                .put(
                        "consumers",
                        handling.consumers().stream().map(ConsumerJson::result).toList());
    }

    private static JsonObject result(ConsumerResult result) {
        JsonObject json = new JsonObject()
                .put("host", result.host())
                .put("name", result.name())
                .put("state", result.state().label())
                .put("description", result.description());
        result.reply().ifPresent(reply -> json.put("reply", reply));
        return json;
    }

    public static JsonObject consumers(List<ConsumerStatus> consumers) {
        return new JsonObject()
                .put("consumers", consumers.stream().map(ConsumerJson::status).toList());
    }

    private static JsonObject status(ConsumerStatus status) {
        JsonObject json = new JsonObject()
                .put("host", status.host())
                .put("name", status.name())
                .put("client", status.client())
                .put("topics", status.topics())
                .put("state", status.state().label())
                .put("description", status.description())
                .put("needs_attention", status.needsAttention());
        status.lag().ifPresent(lag -> json.put("lag", lag));
        status.expiry().ifPresent(expiry -> json.put("expiry_ms", expiry.toMillis()));
        status.lastFailure()
                .ifPresent(failure -> json.put(
                        "last_failure",
                        new JsonObject()
                                .put("id", failure.id().toString())
                                .put("reason", failure.reason())
                                .put("time", Timestamps.format(failure.time()))));
        return json;
    }

    /// @param hosts the members that have removed a consumer
    public static JsonObject removed(List<String> hosts) {
        return new JsonObject().put("removed_on", hosts);
    }
}
