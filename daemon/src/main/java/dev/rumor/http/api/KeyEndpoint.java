package dev.rumor.http.api;

import dev.rumor.api.Session;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.text.JsonFormat;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reads and writes single keys. The `ETag` of a key is the id of the write that has set its value.
final class KeyEndpoint {

    private final Sessions sessions;
    private final boolean readOnly;
    private final ConcurrencyLimit histories = new ConcurrencyLimit();

    KeyEndpoint(Sessions sessions, boolean readOnly) {
        this.sessions = sessions;
        this.readOnly = readOnly;
    }

    private static String key(ApiRequest request) {
        String key = request.pathParameters().getFirst();
        // The URL decoder replaces invalid bytes with this character.
        if (key.contains("\uFFFD")) {
            throw HttpError.invalid("the key is not valid UTF-8");
        }
        return key;
    }

    private static boolean flag(ApiRequest request, String name) {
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

    ApiResponse get(ApiRequest request) {
        String key = key(request);
        String after = request.parameter("after").orElse("");
        boolean wantsHistory = flag(request, "history");
        Session session = sessions.of(request);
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
        Map<String, String> headers = ApiResponse.tagHeader(value.id().toString());
        String known = request.header(HttpHeaderNames.IF_NONE_MATCH).orElse("").strip();
        // A response with status 304 has the same headers, but the server omits the body.
        int status = known.equals("*") || known.contains(headers.get("etag")) ? 304 : 200;
        return request.accepts(ApiResponse.JSON)
                ? ApiResponse.encoding(
                        size(value),
                        () -> ApiResponse.of(status, ApiResponse.JSON, headers, JsonFormat.value(value) + "\n"))
                : new ApiResponse.Full(status, "application/octet-stream", headers, value.value());
    }

    private static ApiResponse history(List<KeyValue> writes) {
        return ApiResponse.encoding(
                writes.stream()
                        .mapToLong(each -> BatchStream.EVENT_BYTES + size(each))
                        .sum(),
                () -> ApiResponse.ok(
                        ApiResponse.JSON_LINES,
                        writes.stream()
                                .map(write -> JsonFormat.value(write) + "\n")
                                .collect(Collectors.joining())));
    }

    // --- writing

    /// The body is the value. Its content type is ignored.
    ApiResponse set(ApiRequest request) {
        Duration ttl = request.parameter("ttl").map(KeyEndpoint::parseTtl).orElse(Duration.ZERO);
        boolean whileUp = flag(request, "while_up");
        return write(
                request, KeyChange.set(key(request), request.body()).ttl(ttl).whileUp(whileUp));
    }

    private static Duration parseTtl(String text) {
        try {
            return Quantity.parseTtl(text);
        } catch (IllegalArgumentException invalid) {
            throw HttpError.invalid(invalid.getMessage());
        }
    }

    /// Also succeeds if the key does not exist, because another node can have a value that this one has not
    /// received.
    ApiResponse delete(ApiRequest request) {
        return write(request, KeyChange.delete(key(request)));
    }

    private ApiResponse write(ApiRequest request, KeyChange change) {
        if (readOnly) {
            throw new HttpError(ErrorCode.DENIED, "this node refuses changes of keys over HTTP (--http-read-only)");
        }
        KeyChange conditional = withCondition(change, request);
        Wait wait = BroadcastEndpoint.parseWait(request);
        boolean isDelete = change.value() == null;
        return ApiResponse.after(sessions.of(request).write(List.of(conditional), wait), written -> {
            Acknowledgement result = written.acknowledgement();
            int successStatus = written.existed() || isDelete ? 200 : 201;
            return ApiResponse.of(
                    result.reached() ? successStatus : 202,
                    ApiResponse.JSON,
                    isDelete ? Map.of() : ApiResponse.tagHeader(result.first().toString()),
                    JsonFormat.acknowledgement(result, 0, !wait.isLocal()) + "\n");
        });
    }

    private static KeyChange withCondition(KeyChange change, ApiRequest request) {
        Optional<String> match = request.header(HttpHeaderNames.IF_MATCH);
        Optional<String> noneMatch = request.header(HttpHeaderNames.IF_NONE_MATCH);
        if (match.isPresent() && noneMatch.isPresent()) {
            throw HttpError.invalid("If-Match and If-None-Match cannot be combined");
        } else if (noneMatch.isEmpty()) {
            return match.map(tag -> change.ifMatch(parseTag(tag.strip()))).orElse(change);
        } else if (!noneMatch.get().strip().equals("*")) {
            throw HttpError.invalid("If-None-Match must be * to set a key only if it does not exist");
        }
        return change.ifAbsent();
    }

    /// The quotes are optional.
    private static RecordId parseTag(String tag) {
        try {
            return RecordId.parse(tag.replaceFirst("^\"(.*)\"$", "$1"));
        } catch (IllegalArgumentException invalid) {
            throw HttpError.invalid("If-Match must contain the ETag of the current value");
        }
    }
}
