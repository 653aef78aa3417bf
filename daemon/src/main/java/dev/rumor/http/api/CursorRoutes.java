package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.wire.CursorTracker;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.Route;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/// The requests that have their cursor in the body, because proxies accept only a few KiB in a URL or a header. They
/// have their own paths, so that a `POST` that was meant as a write still fails.
@NullMarked
final class CursorRoutes {

    private CursorRoutes() {}

    static List<Route> of(RecordEndpoint records, KeyListEndpoint keyList, KeyEndpoint keys) {
        return List.of(
                route("/v1/after/records", records::records, "topic", "topics", "limit", "suffixes"),
                route("/v1/after/stream", records::stream, "topic", "topics", "suffixes", "contact"),
                route("/v1/after/keys", keyList::watch, "prefix", "stable", "suffixes"),
                route("/v1/after/keys/**", keys::get, "history", "stable"));
    }

    private static Route route(String path, BiFunction<ApiRequest, String, ApiResponse> handler, String... parameters) {
        return Route.query(
                path,
                CursorTracker.MAX_CHARACTERS,
                request -> handler.apply(request, new String(request.body(), UTF_8).strip()),
                parameters);
    }
}
