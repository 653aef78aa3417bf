package dev.rumor.http.api;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.JsonFormat;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.Callback;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.protocol.log.Run;
import dev.rumor.tcp.TcpHost;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

final class BroadcastEndpoint {

    /// The topic of `PUT /gossip`.
    private static final String VERSION_TOPIC = "version";

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final TcpHost host;
    private final int maxPayload;
    private final boolean readOnly;

    BroadcastEndpoint(TcpHost host, int maxPayload, boolean readOnly) {
        this.host = host;
        this.maxPayload = maxPayload;
        this.readOnly = readOnly;
    }

    /// The body is the payload. Its content type is ignored.
    ApiResponse broadcast(ApiRequest request) throws InterruptedException {
        String topic = request.parameter("topic").orElse("");
        request.require(Rights.Action.WRITE, topic);
        return broadcast(topic, request.body(), parseWait(request));
    }

    ApiResponse broadcastVersion(ApiRequest request) throws InterruptedException {
        request.require(Rights.Action.WRITE, VERSION_TOPIC);
        String version = new String(request.body(), StandardCharsets.US_ASCII).strip();
        if (!version.matches("[0-9]{1,18}")) {
            throw new HttpError(400, "the body must be a version: a number of 1 to 18 digits");
        }
        return broadcast(VERSION_TOPIC, version.getBytes(StandardCharsets.US_ASCII), Wait.local());
    }

    /// The parameters `wait` and `within`.
    static Wait parseWait(ApiRequest request) {
        Optional<String> timeout = request.parameter("within");
        try {
            Wait wait = Wait.parse(
                    request.parameter("wait").orElse("local"),
                    timeout.map(Quantity::parseTimeout).orElse(DEFAULT_TIMEOUT));
            if (timeout.isPresent() && wait.isLocal()) {
                throw new HttpError(400, "the parameter 'within' needs 'wait' with a number, majority or all");
            }
            return wait;
        } catch (IllegalArgumentException invalid) {
            throw new HttpError(400, invalid.getMessage());
        }
    }

    private ApiResponse broadcast(String topic, byte[] payload, Wait wait) throws InterruptedException {
        if (readOnly) {
            throw new HttpError(403, "this node refuses broadcasts over HTTP (--http-read-only)");
        }
        try {
            return response(awaitAcknowledgement(ApiMapper.draft(topic, payload, maxPayload), wait), wait);
        } catch (IllegalArgumentException invalid) {
            throw new HttpError(400, invalid.getMessage());
        } catch (ExecutionException refused) {
            throw new HttpError(503, refused.getCause().getMessage());
        }
    }

    private Acknowledgement awaitAcknowledgement(Run.Draft draft, Wait wait)
            throws InterruptedException, ExecutionException {
        CompletableFuture<Acknowledgement> result = new CompletableFuture<>();
        Runnable cancel = host.broadcast(draft, wait, Callback.completing(result));
        try {
            return result.get();
        } catch (InterruptedException disconnected) {
            cancel.run();
            throw disconnected;
        }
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
