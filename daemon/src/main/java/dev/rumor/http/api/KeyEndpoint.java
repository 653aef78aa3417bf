package dev.rumor.http.api;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.JsonFormat;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.KeyValues;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.tcp.TcpHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Reads and writes single keys. The `ETag` of a key is the id of the write that has set its value.
final class KeyEndpoint {

    /// Limits the memory for JSON: a value can be large, and its JSON several times larger.
    private static final int MAX_CONCURRENT_JSON = 4;

    private final TcpHost host;
    private final boolean readOnly;
    private final Semaphore concurrentJson = new Semaphore(MAX_CONCURRENT_JSON);

    KeyEndpoint(TcpHost host, boolean readOnly) {
        this.host = host;
        this.readOnly = readOnly;
    }

    private static String key(ApiRequest request) {
        String key = request.pathParameters().getFirst();
        try {
            KeyMapper.checkKey(key);
        } catch (IllegalArgumentException invalid) {
            throw new HttpError(400, invalid.getMessage());
        }
        // The URL decoder replaces invalid bytes with this character.
        if (key.contains("\uFFFD")) {
            throw new HttpError(400, "the key is not valid UTF-8");
        }
        return key;
    }

    private static boolean flag(ApiRequest request, String name) {
        return switch (request.parameter(name).orElse("false")) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw new HttpError(400, "the parameter '" + name + "' must be true or false");
        };
    }

    private static Map<String, String> tagHeader(String id) {
        return Map.of("etag", '"' + id + '"');
    }

    // --- reading

    ApiResponse get(ApiRequest request) throws InterruptedException {
        String key = key(request);
        request.require(Rights.Action.GET, key);
        Optional<KeyValue> value = find(key, request.parameter("after").orElse(""));
        if (flag(request, "history")) {
            return history(key);
        }
        return value(request, value.orElseThrow(() -> new HttpError(404, "the key '" + key + "' does not exist")));
    }

    private Optional<KeyValue> find(String key, String after) throws InterruptedException {
        CompletableFuture<Optional<KeyValue>> value = host.getKey(key, after);
        String lateReason =
                after.isEmpty() ? "the node did not answer" : "the node has not received the changes up to " + after;
        try {
            return NodeResponse.await(value, lateReason);
        } finally {
            value.cancel(false);
        }
    }

    private ApiResponse value(ApiRequest request, KeyValue value) throws InterruptedException {
        Map<String, String> headers = tagHeader(value.id().toString());
        String known = request.header("if-none-match").orElse("").strip();
        // A response with status 304 has the same headers, but the server omits the body.
        int status = known.equals("*") || known.contains(headers.get("etag")) ? 304 : 200;
        return request.accepts(ApiResponse.JSON)
                ? json(() -> ApiResponse.of(status, ApiResponse.JSON, headers, JsonFormat.value(value) + "\n"))
                : new ApiResponse.Full(status, "application/octet-stream", headers, value.value());
    }

    private ApiResponse history(String key) throws InterruptedException {
        List<KeyValue> writes = NodeResponse.await(host.keyHistory(key));
        return json(() -> ApiResponse.ok(
                ApiResponse.JSON_LINES,
                writes.stream().map(write -> JsonFormat.value(write) + "\n").collect(Collectors.joining())));
    }

    private ApiResponse json(Supplier<ApiResponse> response) throws InterruptedException {
        concurrentJson.acquire();
        try {
            return response.get();
        } finally {
            concurrentJson.release();
        }
    }

    // --- writing

    /// The body is the value. Its content type is ignored.
    ApiResponse set(ApiRequest request) throws InterruptedException {
        Duration ttl = request.parameter("ttl").map(KeyEndpoint::parseTtl).orElse(Duration.ZERO);
        boolean whileUp = flag(request, "while_up");
        return write(
                request, KeyChange.set(key(request), request.body()).ttl(ttl).whileUp(whileUp));
    }

    private static Duration parseTtl(String text) {
        try {
            return Quantity.parseTtl(text);
        } catch (IllegalArgumentException invalid) {
            throw new HttpError(400, invalid.getMessage());
        }
    }

    /// Also succeeds if the key does not exist, because another node can have a value that this one has not
    /// received.
    ApiResponse delete(ApiRequest request) throws InterruptedException {
        return write(request, KeyChange.delete(key(request)));
    }

    private ApiResponse write(ApiRequest request, KeyChange change) throws InterruptedException {
        if (readOnly) {
            throw new HttpError(403, "this node refuses changes of keys over HTTP (--http-read-only)");
        }
        KeyChange conditional = withCondition(change, request);
        request.refuseIf(request.rights().changeDenial(conditional));
        Wait wait = BroadcastEndpoint.parseWait(request);
        boolean exists = find(change.key(), "").isPresent();
        // The status must not reveal whether a key exists that the client may not get.
        boolean mayGet = request.rights().allows(Rights.Action.GET, change.key());
        int successStatus = exists || !mayGet || change.value() == null ? 200 : 201;
        CompletableFuture<ApiResponse> response = new CompletableFuture<>();
        Runnable cancel = host.write(List.of(conditional), wait, new KeyValues.WriteCallback() {
            @Override
            public void succeeded(Acknowledgement result) {
                response.complete(ApiResponse.of(
                        result.reached() ? successStatus : 202,
                        ApiResponse.JSON,
                        change.value() == null
                                ? Map.of()
                                : tagHeader(result.first().toString()),
                        JsonFormat.acknowledgement(result, 0, !wait.isLocal()) + "\n"));
            }

            @Override
            public void conditionFailed(String key, String current) {
                boolean hasValue = current != null && !current.isEmpty();
                String reason = KeyMapper.conditionFailed(key, current);
                response.complete(ApiResponse.problem(412, reason, hasValue ? tagHeader(current) : Map.of()));
            }

            @Override
            public void failed(String reason) {
                response.complete(ApiResponse.problem(503, reason));
            }
        });
        try {
            return response.get();
        } catch (InterruptedException disconnected) {
            cancel.run();
            throw disconnected;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static KeyChange withCondition(KeyChange change, ApiRequest request) {
        Optional<String> match = request.header("if-match");
        Optional<String> noneMatch = request.header("if-none-match");
        if (match.isPresent() && noneMatch.isPresent()) {
            throw new HttpError(400, "If-Match and If-None-Match cannot be combined");
        } else if (noneMatch.isEmpty()) {
            return match.map(tag -> change.ifMatch(parseTag(tag.strip()))).orElse(change);
        } else if (!noneMatch.get().strip().equals("*")) {
            throw new HttpError(400, "If-None-Match must be * to set a key only if it does not exist");
        }
        return change.ifAbsent();
    }

    /// The quotes are optional.
    private static RecordId parseTag(String tag) {
        try {
            return RecordId.parse(tag.replaceFirst("^\"(.*)\"$", "$1"));
        } catch (IllegalArgumentException invalid) {
            throw new HttpError(400, "If-Match must contain the ETag of the current value");
        }
    }
}
