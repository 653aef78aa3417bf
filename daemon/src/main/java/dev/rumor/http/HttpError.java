package dev.rumor.http;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.text.JsonObject;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// An error response. The message states the problem and, if there is one, the limit.
public final class HttpError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final ErrorCode code;
    private final transient Map<String, String> headers;

    public HttpError(ErrorCode code, String message) {
        this(status(code), code, message, Map.of());
    }

    /// For a refusal for which HTTP has a more specific status than that of its code.
    HttpError(HttpResponseStatus status, ErrorCode code, String message) {
        this(status, code, message, Map.of());
    }

    HttpError(HttpResponseStatus status, ErrorCode code, String message, Map<String, String> headers) {
        super(message, null, false, false);
        this.status = status.code();
        this.code = code;
        this.headers = headers;
    }

    public static HttpError invalid(String message) {
        return new HttpError(ErrorCode.INVALID, message);
    }

    /// @param refused completes "this node refuses"
    public static void requireWritable(boolean isReadOnly, String refused) {
        if (isReadOnly) {
            throw new HttpError(ErrorCode.DENIED, "this node refuses " + refused + " over HTTP (--http-read-only)");
        }
    }

    /// Refuses the request with the message of an [IllegalArgumentException] of the parser.
    public static <T> T parse(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException invalid) {
            throw invalid(String.valueOf(invalid.getMessage()));
        }
    }

    public static <I, T> T parse(Function<I, T> parser, I input) {
        return parse(() -> parser.apply(input));
    }

    static HttpError of(NodeException failure) {
        Map<String, String> headers =
                failure.currentId().map(ApiResponse::tagHeader).orElse(Map.of());
        return new HttpError(status(failure.code()), failure.code(), String.valueOf(failure.getMessage()), headers);
    }

    private static HttpResponseStatus status(ErrorCode code) {
        return switch (code) {
            case INVALID -> HttpResponseStatus.BAD_REQUEST;
            case DENIED -> HttpResponseStatus.FORBIDDEN;
            case NOT_KNOWN -> HttpResponseStatus.NOT_FOUND;
            case CONDITION_FAILED -> HttpResponseStatus.PRECONDITION_FAILED;
            case TOO_LARGE -> HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE;
            case NEEDS_UPGRADE, QUOTA, NOT_READY, OVERLOADED, STOPPED, UNREACHABLE, OUTCOME_UNKNOWN ->
                HttpResponseStatus.SERVICE_UNAVAILABLE;
        };
    }

    /// For an API that prescribes the status.
    public static HttpError withStatus(int status, String message) {
        return new HttpError(HttpResponseStatus.valueOf(status), ErrorCode.INVALID, message);
    }

    public int status() {
        return status;
    }

    public Map<String, String> headers() {
        return headers;
    }

    ErrorCode code() {
        return code;
    }

    /// The error in the format of RFC 9457.
    ApiResponse.Full toResponse() {
        JsonObject problem = new JsonObject()
                .put("type", "about:blank")
                .put("title", HttpResponseStatus.valueOf(status).reasonPhrase())
                .put("status", status)
                .put("code", code.label())
                .put("detail", getMessage());
        return ApiResponse.of(status, "application/problem+json", headers, problem + "\n");
    }
}
