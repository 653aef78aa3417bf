package dev.rumor.http.api;

import dev.rumor.api.NodeException;
import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Wait;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.StreamedBody.Piece;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Reads and writes single keys. The `ETag` of a key is the id of the write that has set its value.
final class KeyEndpoint {

    private static final String BYTES = "application/octet-stream";

    private final Sessions sessions;
    private final boolean readOnly;
    private final ConcurrencyLimit histories = new ConcurrencyLimit();

    KeyEndpoint(Sessions sessions, boolean readOnly) {
        this.sessions = sessions;
        this.readOnly = readOnly;
    }

    static String key(ApiRequest request) {
        return request.pathParameters().getFirst();
    }

    static boolean flag(ApiRequest request, String name) {
        return switch (request.parameter(name).orElse("false")) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw HttpError.invalid("the parameter '" + name + "' must be true or false");
        };
    }

    static int size(KeyValue value) {
        return value.key().length() + (value.isDeleted() ? 0 : value.value().length);
    }

    // --- reading

    /// With the parameter `stable`, a read ignores rollouts.
    static Session reading(ApiRequest request, Session session) {
        return flag(request, "stable") ? session.stable() : session;
    }

    ApiResponse get(ApiRequest request) {
        return get(request, request.parameter("after").orElse(""));
    }

    ApiResponse get(ApiRequest request, String after) {
        String key = key(request);
        boolean wantsHistory = flag(request, "history");
        Session session = reading(request, wantsHistory ? sessions.of(request).inspecting() : sessions.of(request));
        // A request for the history also waits here, so that it does not occupy the limit while it waits.
        return ApiResponse.after(session.get(key, after), value -> {
            if (wantsHistory) {
                return histories.run(request, () -> ApiResponse.after(session.history(key, ""), KeyEndpoint::history));
            }
            return value(
                    request,
                    value.orElseThrow(
                            () -> new HttpError(ErrorCode.NOT_KNOWN, "the key '" + key + "' does not exist")));
        });
    }

    private static ApiResponse value(ApiRequest request, KeyValue value) {
        KeyAttributes attributes = value.attributes();
        String id = value.id().toString();
        Preconditions conditions = Preconditions.of(request);
        if (!conditions.passesIfMatch(id)) {
            throw NodeException.conditionFailed(
                    "the current value of the key '" + value.key() + "' has the id " + id + conditions.hint(), id);
        }
        Map<String, String> headers = attributes.isStaged()
                ? Map.of("etag", '"' + id + '"', "rumor-rollout", attributes.rollout())
                : ApiResponse.tagHeader(id);
        // A response with status 304 has the same headers, but the server omits the body.
        int status = conditions.passesIfNoneMatch(id) ? 200 : 304;
        return request.prefers(ApiResponse.JSON, BYTES)
                ? ApiResponse.encoding(
                        size(value),
                        () -> ApiResponse.of(status, ApiResponse.JSON, headers, RolloutJson.value(value) + "\n"))
                : new ApiResponse.Full(status, BYTES, headers, value.value());
    }

    private static ApiResponse history(List<KeyValue> writes) {
        return ApiResponse.encoding(
                writes.stream()
                        .mapToLong(each -> BatchStream.EVENT_BYTES + size(each))
                        .sum(),
                () -> ApiResponse.ok(
                        ApiResponse.JSON_LINES,
                        writes.stream()
                                .map(write -> Piece.escapeLineBreaks(JsonFormat.value(write) + "\n"))
                                .collect(Collectors.joining())));
    }

    // --- writing

    /// The body is the value. Its content type is ignored.
    ApiResponse set(ApiRequest request) {
        Duration ttl = request.parameter("ttl")
                .map(text -> HttpError.parse(Quantity::parseTtl, text))
                .orElse(Duration.ZERO);
        boolean whileUp = flag(request, "while_up");
        return write(
                request, KeyChange.set(key(request), request.body()).ttl(ttl).whileUp(whileUp));
    }

    private static long parseFlags(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException invalid) {
            throw HttpError.invalid("the parameter 'flags' must be a number from 0 to " + Long.toUnsignedString(-1));
        }
    }

    /// Also succeeds if the key does not exist, because another node can have a value that this one has not
    /// received.
    ApiResponse delete(ApiRequest request) {
        return write(request, KeyChange.delete(key(request)));
    }

    static WriteNote note(ApiRequest request) {
        return new WriteNote(
                request.parameter("author").orElse(""),
                request.parameter("message").orElse(""));
    }

    static void checkWritable(boolean readOnly) {
        HttpError.requireWritable(readOnly, "changes of keys");
    }

    private ApiResponse write(ApiRequest request, KeyChange change) {
        checkWritable(readOnly);
        Wait wait = BroadcastEndpoint.parseWait(request);
        long flags = request.parameter("flags").map(KeyEndpoint::parseFlags).orElse(0L);
        return new KeyWrite(sessions.of(request), change.flags(flags), note(request), wait, Preconditions.of(request))
                .start();
    }
}
