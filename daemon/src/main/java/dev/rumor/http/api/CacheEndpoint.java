package dev.rumor.http.api;

import dev.rumor.client.RumorClient;
import dev.rumor.client.caches.CachePurges;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import dev.rumor.http.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Purges the caches of all processes.
@NullMarked
record CacheEndpoint(Sessions sessions, boolean isReadOnly) {

    private static final int MAX_BODY_BYTES = 4 << 20;

    List<Route> routes() {
        return List.of(
                Route.write("POST", "/v1/caches/*/purge", MAX_BODY_BYTES, this::purge, "within"),
                Route.write("POST", "/v1/caches/*/clear", 0, request -> purge(request, CachePurges.CLEAR), "within"));
    }

    private ApiResponse purge(ApiRequest request) {
        byte[] body = request.body();
        return body.length <= Worker.MAX_LOOP_BYTES
                ? purge(request, keys(body))
                : ApiResponse.after(Worker.REQUESTS.run(() -> keys(body)), keys -> purge(request, keys));
    }

    private static List<String> keys(byte[] body) {
        return JsonBody.keys(body, RumorClient.MAX_RECORDS);
    }

    private ApiResponse purge(ApiRequest request, List<String> keys) {
        HttpError.requireWritable(isReadOnly, "to purge caches");
        Duration within = HttpError.parse(
                () -> request.parameter("within").map(Quantity::parseTimeout).orElse(CachePurges.DEFAULT_WITHIN));
        return ApiResponse.after(
                sessions.of(request).consumers().purge(request.pathParameters().getFirst(), keys, within),
                handling -> ConsumerEndpoint.encode(
                        handling, json -> WaitResponse.of(201, Map.of(), json, handling::orThrow)));
    }
}
