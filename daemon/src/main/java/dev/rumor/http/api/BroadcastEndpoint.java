package dev.rumor.http.api;

import dev.rumor.api.NewRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Worker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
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
        NewRecord record = new NewRecord(request.parameter("topic").orElse(""), request.body());
        return sender(request, (json, _) -> json).apply(List.of(record));
    }

    /// The body is a JSON array of records.
    ApiResponse broadcastBatch(ApiRequest request) {
        Function<List<NewRecord>, ApiResponse> sender = sender(request, (json, count) -> json.put("count", count));
        byte[] body = request.body();
        return body.length <= Worker.MAX_LOOP_BYTES
                ? sender.apply(BatchJson.parse(body))
                : ApiResponse.after(Worker.REQUESTS.run(() -> BatchJson.parse(body)), sender);
    }

    /// Checks the request, and returns the function that broadcasts its records.
    ///
    /// @param complete gets the JSON of the result and the number of records
    private Function<List<NewRecord>, ApiResponse> sender(
            ApiRequest request, BiFunction<JsonObject, Integer, JsonObject> complete) {
        String text = request.parameter("wait").orElse("local");
        if (!WAIT.matcher(text).matches()) {
            throw HttpError.invalid(
                    "'" + text + "' is not valid: use local, majority, all, handled or a number of members");
        } else if (!waitsForConsumers(request)) {
            Wait wait = parseWait(request);
            checkWritable();
            return batch -> ApiResponse.after(sessions.of(request).broadcast(batch, wait), result -> {
                JsonObject json = JsonFormat.acknowledgement(result, 0, !wait.isLocal());
                return response(result.first(), complete.apply(json, result.count()), result::orThrow);
            });
        }
        Duration within = within(request);
        checkWritable();
        return batch -> {
            int count = batch.size(); // the wait must not keep the payloads in memory
            return ApiResponse.after(
                    sessions.of(request).broadcastHandled(batch, within),
                    handling -> ConsumerEndpoint.encode(
                            handling, json -> response(handling.id(), complete.apply(json, count), handling::orThrow)));
        };
    }

    private static boolean waitsForConsumers(ApiRequest request) {
        return request.parameter("wait").equals(Optional.of("handled"));
    }

    ApiResponse broadcastVersion(ApiRequest request) {
        String version = new String(request.body(), StandardCharsets.US_ASCII).strip();
        if (!version.matches("[0-9]{1,18}")) {
            throw HttpError.invalid("the body must be a version: a number of 1 to 18 digits");
        }
        NewRecord record = new NewRecord(VERSION_TOPIC, version.getBytes(StandardCharsets.US_ASCII));
        return sender(request, (json, _) -> json).apply(List.of(record));
    }

    /// The parameters `wait` and `within`.
    static Wait parseWait(ApiRequest request) {
        if (waitsForConsumers(request)) {
            throw HttpError.invalid(
                    "wait=handled applies only to broadcasts: use local, majority, all or a number of members; to wait"
                            + " for the programs that use a key, pass the id of the write to GET /v1/handling");
        }
        Duration within = within(request);
        Wait wait = HttpError.parse(() -> Wait.parse(request.parameter("wait").orElse("local"), within));
        if (request.parameter("within").isPresent() && wait.isLocal()) {
            throw HttpError.invalid("the parameter 'within' needs 'wait' with a number, majority or all");
        }
        return wait;
    }

    private static Duration within(ApiRequest request) {
        return HttpError.parse(
                () -> request.parameter("within").map(Quantity::parseTimeout).orElse(DEFAULT_TIMEOUT));
    }

    private void checkWritable() {
        HttpError.requireWritable(readOnly, "broadcasts");
    }

    private static ApiResponse response(RecordId id, JsonObject json, Runnable check) {
        return WaitResponse.of(201, Map.of("location", "/v1/records/" + id), json, check);
    }
}
