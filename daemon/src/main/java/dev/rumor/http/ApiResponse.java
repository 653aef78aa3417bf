package dev.rumor.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

public sealed interface ApiResponse {

    String JSON = "application/json";
    String JSON_LINES = "application/x-ndjson";
    String EVENT_STREAM = "text/event-stream";

    /// @param type of the body, for example `text/plain; charset=utf-8`
    /// @param headers additional headers, by their names in lower case
    record Full(int status, String type, Map<String, String> headers, byte[] body) implements ApiResponse {}

    /// A response that is written in chunks.
    ///
    /// @param isEndless whether it continues until the client disconnects. All other responses are lists, which end
    /// @param headers as in [Full]
    record Streamed(String type, StreamedBody body, boolean isEndless, Map<String, String> headers)
            implements ApiResponse {

        public Streamed(String type, StreamedBody body, boolean isEndless) {
            this(type, body, isEndless, Map.of());
        }

        public Streamed(String type, StreamedBody body) {
            this(type, body, type.equals(EVENT_STREAM));
        }
    }

    /// Takes the place of an endless stream before `then` runs, so that a refused request has no effect.
    record WithStreamPlace(Supplier<ApiResponse> then) implements ApiResponse {}

    /// A response that depends on a future. The server cancels the future if the client disconnects, and answers
    /// with an error if the future fails.
    ///
    /// @param then runs on the HTTP event loop, like a [RouteHandler]
    /// @param isLongPoll whether the request waits for a change, so that it counts as an event stream
    record Pending<T>(CompletableFuture<T> future, Function<T, ApiResponse> then, boolean isLongPoll)
            implements ApiResponse {}

    static <T> ApiResponse after(CompletableFuture<T> future, Function<T, ApiResponse> then) {
        return new Pending<>(future, then, false);
    }

    static <T> ApiResponse longPoll(CompletableFuture<T> future, Function<T, ApiResponse> then) {
        return new Pending<>(future, then, true);
    }

    /// Encodes large data on another thread.
    ///
    /// @param bytes the size of the data before it is encoded
    static ApiResponse encoding(long bytes, Supplier<ApiResponse> encoder) {
        return bytes <= Worker.MAX_LOOP_BYTES ? encoder.get() : Worker.RESPONSES.respond(encoder);
    }

    static Full ok(String type, String body) {
        return of(HttpResponseStatus.OK.code(), type, Map.of(), body);
    }

    static Full json(Object json) {
        return ok(JSON, json + "\n");
    }

    static Full of(int status, String type, Map<String, String> headers, String body) {
        return new Full(status, type, headers, body.getBytes(UTF_8));
    }

    static Full text(String line) {
        return ok("text/plain; charset=utf-8", line + "\n");
    }

    /// The `ETag` of a key is the id of the write that has set its value.
    static Map<String, String> tagHeader(String id) {
        return Map.of("etag", '"' + id + '"');
    }
}
