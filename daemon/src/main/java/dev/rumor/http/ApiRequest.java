package dev.rumor.http;

import dev.rumor.api.Principal;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A complete HTTP request.
///
/// @param pathParameters the parts of the path that matched a `*` or `**` of the route
/// @param body empty if the request has none
/// @param answered completes on the HTTP event loop when the response is known, or the client has disconnected
public record ApiRequest(
        List<String> pathParameters,
        Map<String, String> queryParameters,
        HttpHeaders headers,
        byte[] body,
        Principal client,
        CompletableFuture<Void> answered) {

    public Optional<String> parameter(String name) {
        return Optional.ofNullable(queryParameters.get(name));
    }

    public Optional<String> header(CharSequence name) {
        return Optional.ofNullable(headers.get(name));
    }

    /// Whether the client has asked for this content type.
    public boolean accepts(String type) {
        return header(HttpHeaderNames.ACCEPT).orElse("").contains(type);
    }
}
