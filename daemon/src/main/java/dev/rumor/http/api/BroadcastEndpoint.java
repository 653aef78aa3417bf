package dev.rumor.http.api;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

final class BroadcastEndpoint {

    /// The topic of `PUT /gossip`.
    private static final String VERSION_TOPIC = "version";

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private static final Pattern WAIT = Pattern.compile("local|majority|all|handled|[0-9]+");

    private final Sessions sessions;
    private final boolean readOnly;

    BroadcastEndpoint(Sessions sessions, boolean readOnly) {
        this.sessions = sessions;
        this.readOnly = readOnly;
    }

    /// The body is the payload. Its content type is ignored.
    ApiResponse broadcast(ApiRequest request) {
        String topic = request.parameter("topic").orElse("");
        String wait = request.parameter("wait").orElse("local");
        if (!WAIT.matcher(wait).matches()) {
            throw HttpError.invalid(
                    "'" + wait + "' is not valid: use local, majority, all, handled or a number of members");
        }
        return waitsForConsumers(request)
                ? broadcastHandled(request, topic)
                : broadcast(request, topic, request.body(), parseWait(request));
    }

    private static boolean waitsForConsumers(ApiRequest request) {
        return request.parameter("wait").equals(Optional.of("handled"));
    }

    private ApiResponse broadcastHandled(ApiRequest request, String topic) {
        Duration within = HttpError.parse(
                () -> request.parameter("within").map(Quantity::parseTimeout).orElse(DEFAULT_TIMEOUT));
        checkWritable();
        return ApiResponse.after(
                sessions.of(request).broadcastHandled(topic, request.body(), within),
                handling ->
                        ConsumerEndpoint.encode(handling, json -> response(handling.isHandled(), handling.id(), json)));
    }

    ApiResponse broadcastVersion(ApiRequest request) {
        String version = new String(request.body(), StandardCharsets.US_ASCII).strip();
        if (!version.matches("[0-9]{1,18}")) {
            throw HttpError.invalid("the body must be a version: a number of 1 to 18 digits");
        }
        return broadcast(request, VERSION_TOPIC, version.getBytes(StandardCharsets.US_ASCII), Wait.local());
    }

    /// The parameters `wait` and `within`.
    static Wait parseWait(ApiRequest request) {
        if (waitsForConsumers(request)) {
            throw HttpError.invalid(
                    "wait=handled applies only to broadcasts: use local, majority, all or a number of members");
        }
        Optional<String> timeout = request.parameter("within");
        try {
            Wait wait = Wait.parse(
                    request.parameter("wait").orElse("local"),
                    timeout.map(Quantity::parseTimeout).orElse(DEFAULT_TIMEOUT));
            if (timeout.isPresent() && wait.isLocal()) {
                throw HttpError.invalid("the parameter 'within' needs 'wait' with a number, majority or all");
            }
            return wait;
        } catch (IllegalArgumentException invalid) {
            throw HttpError.invalid(invalid.getMessage());
        }
    }

    private void checkWritable() {
        if (readOnly) {
            throw new HttpError(ErrorCode.DENIED, "this node refuses broadcasts over HTTP (--http-read-only)");
        }
    }

    private ApiResponse broadcast(ApiRequest request, String topic, byte[] payload, Wait wait) {
        checkWritable();
        return ApiResponse.after(
                sessions.of(request).broadcast(topic, payload, wait),
                result -> response(
                        result.reached(), result.first(), JsonFormat.acknowledgement(result, 0, !wait.isLocal())));
    }

    /// Returns 201 if the wait has succeeded, otherwise 202. This node has stored the record in both cases.
    private static ApiResponse response(boolean hasSucceeded, RecordId id, JsonObject json) {
        return ApiResponse.of(
                hasSucceeded ? 201 : 202, ApiResponse.JSON, Map.of("location", "/v1/records/" + id), json + "\n");
    }
}
