package dev.rumor.http.api;

import dev.rumor.api.KeyView;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyValue;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Worker;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Lists one page of the keys and subfolders of a prefix. It does not visit earlier pages or the keys in subfolders.
@NullMarked
record FolderEndpoint(Sessions sessions) {

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;
    private static final char SEPARATOR = '/';

    ApiResponse list(ApiRequest request) {
        String prefix = request.parameter("prefix").orElse("");
        String from = request.parameter("from").orElse("");
        int limit = number(request, "limit", DEFAULT_LIMIT);
        int preview = number(request, "preview", 0);
        request.client().rights().watchDenial(prefix).ifPresent(denial -> {
            throw new HttpError(ErrorCode.DENIED, denial);
        });
        // The view visits the keys that the client may not get, which can take too long for the event loop.
        return ApiResponse.after(
                KeyEndpoint.reading(request, sessions.of(request).inspecting()).view(),
                view -> Worker.RESPONSES.respond(() -> ApiResponse.json(page(view, prefix, from, limit, preview))));
    }

    private static int number(ApiRequest request, String name, int byDefault) {
        return request.parameter(name)
                .map(text -> {
                    if (!text.matches("[1-9][0-9]{0,3}") || Integer.parseInt(text) > MAX_LIMIT) {
                        throw HttpError.invalid("the parameter '" + name + "' must be a number from 1 to " + MAX_LIMIT);
                    }
                    return Integer.parseInt(text);
                })
                .orElse(byDefault);
    }

    private static JsonObject page(KeyView view, String prefix, String from, int limit, int preview) {
        List<JsonObject> entries = new ArrayList<>();
        Iterator<KeyValue> values = view.list(prefix, from);
        while (entries.size() < limit && values.hasNext()) {
            KeyValue each = values.next();
            String key = each.key();
            int end = key.indexOf(SEPARATOR, prefix.length());
            if (end < 0) {
                entries.add(describe(each, preview));
            } else {
                entries.add(new JsonObject().put("folder", key.substring(0, end + 1)));
                values = view.list(prefix, key.substring(0, end) + (char) (SEPARATOR + 1));
            }
        }
        JsonObject page = new JsonObject().put("entries", entries);
        return values.hasNext() ? page.put("next", values.next().key()) : page;
    }

    private static JsonObject describe(KeyValue value, int preview) {
        JsonObject json = new JsonObject()
                .put("key", value.key())
                .put("size", KeyEndpoint.size(value) - value.key().length())
                .put("id", value.id().toString())
                .put("node", value.id().node())
                .put("time", Timestamps.format(value.time()));
        value.expires().ifPresent(time -> json.put("expires", Timestamps.format(time)));
        if (value.whileUp()) {
            json.put("while_up", true);
        }
        if (value.attributes().flags() != 0) {
            // JavaScript would round a number of 64 bits.
            json.put("flags", Long.toUnsignedString(value.attributes().flags()));
        }
        if (value.attributes().isStaged()) {
            json.put("staged", true);
        }
        if (preview > 0) {
            value.text().ifPresent(text -> json.put("preview", beginning(text, preview)));
        }
        return json;
    }

    private static String beginning(String text, int characters) {
        int[] first = text.codePoints().limit(characters).toArray();
        return new String(first, 0, first.length);
    }
}
