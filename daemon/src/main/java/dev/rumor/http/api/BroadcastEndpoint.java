package dev.rumor.http.api;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Wait;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

final class BroadcastEndpoint {

    /// The topic of `PUT /gossip`.
    private static final String VERSION_TOPIC = "version";

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final Sessions sessions;
    private final boolean readOnly;

    BroadcastEndpoint(Sessions sessions, boolean readOnly) {
        this.sessions = sessions;
        this.readOnly = readOnly;
    }

    /// The body is the payload. Its content type is ignored.
    ApiResponse broadcast(ApiRequest request) {
        String topic = request.parameter("topic").orElse("");
        return broadcast(request, topic, request.body(), parseWait(request));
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

    private ApiResponse broadcast(ApiRequest request, String topic, byte[] payload, Wait wait) {
        if (readOnly) {
            throw new HttpError(ErrorCode.DENIED, "this node refuses broadcasts over HTTP (--http-read-only)");
        }
        return ApiResponse.after(
                sessions.of(request).broadcast(topic, payload, wait),
                acknowledgement -> response(acknowledgement, wait));
    }

    /// Returns 201 if enough members have stored the record in time, otherwise 202. This node has stored it in
    /// both cases.
    private static ApiResponse response(Acknowledgement acknowledgement, Wait wait) {
        return ApiResponse.of(
                acknowledgement.reached() ? 201 : 202,
                ApiResponse.JSON,
                Map.of("location", "/v1/records/" + acknowledgement.first()),
                JsonFormat.acknowledgement(acknowledgement, 0, !wait.isLocal()) + "\n");
    }
}
