package dev.rumor.http.api;

import dev.rumor.client.json.UsageJson;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import dev.rumor.http.Worker;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Asks the members which of their clients use a key or a prefix, and makes them forget one.
@NullMarked
record UsageEndpoint(Sessions sessions, boolean isReadOnly) {
    List<Route> routes() {
        return List.of(
                Route.get(
                        "/v1/usage",
                        request -> ask(request, request.parameter("prefix").orElse(""), true),
                        "prefix"),
                Route.get("/v1/usage/**", request -> ask(request, KeyEndpoint.key(request), false)),
                Route.write(
                        "DELETE",
                        "/v1/usage",
                        0,
                        request -> forget(request, request.parameter("prefix").orElse(""), true),
                        "prefix",
                        "client",
                        "host"),
                Route.write(
                        "DELETE",
                        "/v1/usage/**",
                        0,
                        request -> forget(request, KeyEndpoint.key(request), false),
                        "client",
                        "host"));
    }

    private ApiResponse ask(ApiRequest request, String key, boolean isPrefix) {
        return ApiResponse.after(
                sessions.of(request).usage(key, isPrefix),
                usage -> Worker.RESPONSES.respond(() -> ApiResponse.json(UsageJson.format(usage))));
    }

    private ApiResponse forget(ApiRequest request, String key, boolean isPrefix) {
        HttpError.requireWritable(isReadOnly, "to forget readers");
        String client =
                request.parameter("client").orElseThrow(() -> HttpError.invalid("the parameter 'client' is missing"));
        String host = request.parameter("host").orElse("");
        return ApiResponse.after(
                sessions.of(request).forgetReader(key, isPrefix, client, host),
                hosts -> ApiResponse.json(UsageJson.forgotten(hosts)));
    }
}
