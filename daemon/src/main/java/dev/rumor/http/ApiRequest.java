package dev.rumor.http;

import dev.rumor.client.security.Rights;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A complete HTTP request.
///
/// @param pathParameters the parts of the path that matched a `*` or `**` of the route
/// @param headers by their names in lower case
/// @param body empty if the request has none
public record ApiRequest(
        List<String> pathParameters,
        Map<String, String> queryParameters,
        Map<String, String> headers,
        byte[] body,
        Rights rights) {

    /// @throws HttpError if the client lacks the right
    public void require(Rights.Action action, String subject) {
        refuseIf(rights.denial(action, subject));
    }

    /// @param denial the result of a check of [#rights]
    public void refuseIf(Optional<String> denial) {
        if (denial.isPresent()) {
            throw HttpError.of(HttpResponseStatus.FORBIDDEN, denial.get());
        }
    }

    public Optional<String> parameter(String name) {
        return Optional.ofNullable(queryParameters.get(name));
    }

    /// @param name in lower case
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /// Whether the client has asked for this content type.
    public boolean accepts(String type) {
        return header("accept").orElse("").contains(type);
    }
}
