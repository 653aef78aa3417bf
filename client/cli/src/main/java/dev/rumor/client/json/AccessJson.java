package dev.rumor.client.json;

import dev.rumor.client.AccessEntry;
import dev.rumor.client.AccessResult;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The JSON of `rumor access` and of `GET /v1/tokens`.

@NullMarked
public final class AccessJson {

    private AccessJson() {}

    public static JsonObject entry(AccessEntry entry) {
        JsonObject json = new JsonObject()
                .put("name", entry.name())
                .put("id", entry.id())
                .put("source", entry.source())
                .put("rights", entry.rights())
                .put("state", entry.state());
        entry.signer().ifPresent(signer -> json.put("signer", signer));
        entry.time().ifPresent(time -> json.put("time", Timestamps.format(time)));
        entry.expires().ifPresent(time -> json.put("expires", Timestamps.format(time)));
        return json;
    }

    public static JsonObject result(AccessResult result) {
        List<JsonObject> missing = result.missing().entrySet().stream()
                .map(each -> new JsonObject().put("member", each.getKey()).put("reason", each.getValue()))
                .toList();
        return new JsonObject().put("members", result.members()).put("missing", missing);
    }
}
