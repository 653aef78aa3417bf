package dev.rumor.http;

import dev.rumor.client.security.Rights;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The conventions in which the APIs of two ports differ. The defaults are those of Rumor's own API.
@NullMarked
public interface Dialect {

    Dialect OWN = new Dialect() {};

    default ApiResponse.Full render(HttpError error) {
        return error.toResponse();
    }

    /// Whether a request may have unknown and repeated parameters.
    default boolean acceptsAnyParameter() {
        return false;
    }

    /// The credentials of a request in the format of the header `Authorization`, or null.
    default @Nullable String authorization(HttpHeaders headers, Map<String, List<String>> parameters) {
        return headers.get(HttpHeaderNames.AUTHORIZATION);
    }

    /// The rights of a request from a loopback address that has no credentials.
    default Optional<Rights> loopbackRights() {
        return Optional.empty();
    }

    /// A constant answer that replaces the refusal of a request without credentials. The handler does not run.
    default Optional<ApiResponse.Full> answerForStranger(
            Route route, HttpHeaders headers, Map<String, List<String>> parameters) {
        return Optional.empty();
    }

    /// Completes the error for a request without credentials.
    default String tokenAdvice() {
        return "send the header 'Authorization: Bearer VALUE' with the bearer value of a token file,"
                + " see 'rumor access'";
    }

    /// Completes the error for an unknown path.
    default String pathAdvice(List<Route> routes) {
        return "known paths: "
                + routes.stream().map(Route::toString).distinct().sorted().collect(Collectors.joining(", "));
    }
}
