package dev.rumor.http.api;

import dev.rumor.client.text.UsageJson;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.Route;
import dev.rumor.http.Worker;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Asks the members which of their clients use a key or a prefix.
@NullMarked
record UsageEndpoint(Sessions sessions) {
    List<Route> routes() {
        return List.of(
                Route.get(
                        "/v1/usage",
                        request -> ask(request, request.parameter("prefix").orElse(""), true),
                        "prefix"),
                Route.get("/v1/usage/**", request -> ask(request, KeyEndpoint.key(request), false)));
    }

    private ApiResponse ask(ApiRequest request, String key, boolean isPrefix) {
        return ApiResponse.after(
                sessions.of(request).usage(key, isPrefix),
                usage -> Worker.RESPONSES.respond(() -> ApiResponse.json(UsageJson.format(usage))));
    }
}
