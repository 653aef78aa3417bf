package dev.rumor.http;

import dev.rumor.client.ErrorCode;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Finds the [Route] for a request and validates the request line and the headers.
final class Router {

    private static final String LONG_CURSOR = "; send a longer cursor as the body of POST /v1/after/...";
    private static final int MAX_QUOTED_LENGTH = 80;

    private final List<Route> routes;
    private final OriginCheck originCheck;
    private final Dialect dialect;

    /// @param hostNames additional host names that the `Host` header may contain, in lower case
    Router(Collection<Route> routes, Set<String> hostNames, Dialect dialect) {
        this.dialect = dialect;
        this.routes = List.copyOf(routes);
        this.originCheck = new OriginCheck(hostNames);
    }

    record Match(
            Route route, List<String> pathParameters, Map<String, List<String>> queryParameters, HttpHeaders headers) {}

    /// The error for a request that is not valid HTTP, or null.
    HttpError malformed(HttpRequest request) {
        Throwable failure = request.decoderResult().cause();
        return failure == null ? originCheck.invalidHost(request) : malformed(failure);
    }

    static HttpError malformed(Throwable failure) {
        return switch (failure) {
            case TooLongHttpLineException line ->
                new HttpError(
                        HttpResponseStatus.REQUEST_URI_TOO_LONG,
                        ErrorCode.TOO_LARGE,
                        "the request line is too long: the limit is " + HttpServer.MAX_REQUEST_LINE_BYTES + " bytes"
                                + LONG_CURSOR);
            case TooLongHttpHeaderException header ->
                new HttpError(
                        HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                        ErrorCode.TOO_LARGE,
                        "the headers are too long: the limit is " + HttpServer.MAX_HEADER_BYTES + " bytes"
                                + LONG_CURSOR);
            default -> HttpError.invalid("invalid HTTP request");
        };
    }

    /// @throws HttpError if no route accepts the request
    Match match(HttpRequest request) {
        try {
            RequestTarget url = RequestTarget.parse(request.uri());
            url.authority().ifPresent(authority -> OriginCheck.replaceHost(request.headers(), authority));
            String path = url.path();
            for (Route route : routes) {
                List<String> parameters = route.acceptsMethod(request.method().name()) ? route.match(path) : null;
                if (parameters != null) {
                    if (!route.isProbe()) {
                        originCheck.check(request.headers(), route.isWrite());
                    }
                    checkBody(request, route);
                    return new Match(route, parameters, queryParameters(route, url), request.headers());
                }
            }
            throw noRoute(path);
        } catch (IllegalArgumentException invalid) {
            throw HttpError.invalid("invalid percent-encoding in the URL: write % as %25");
        }
    }

    private HttpError noRoute(String path) {
        Set<String> methods = routes.stream()
                .filter(each -> each.match(path) != null)
                .map(Route::method)
                .collect(Collectors.toCollection(TreeSet::new));
        if (methods.isEmpty()) {
            return new HttpError(
                    HttpResponseStatus.NOT_FOUND,
                    ErrorCode.INVALID,
                    "unknown path " + printable(path) + "; " + dialect.pathAdvice(routes));
        }
        if (methods.contains("GET")) {
            methods.add("HEAD");
        }
        return new HttpError(
                HttpResponseStatus.METHOD_NOT_ALLOWED,
                ErrorCode.INVALID,
                printable(path) + " supports only " + String.join(", ", methods),
                Map.of("allow", String.join(", ", methods)));
    }

    private static String printable(String text) {
        String printable = text.replaceAll("[^ -~]", "?");
        return printable.substring(0, Math.min(printable.length(), MAX_QUOTED_LENGTH));
    }

    private static void checkBody(HttpRequest request, Route route) {
        long length = HttpUtil.getContentLength(request, 0L);
        if (route.maxBodyBytes() == 0 && (length != 0 || HttpUtil.isTransferEncodingChunked(request))) {
            throw new HttpError(ErrorCode.TOO_LARGE, "this request must not have a body");
        } else if (length > route.maxBodyBytes()) {
            throw bodyTooLarge(route);
        } else if (route.maxBodyBytes() > 0 && request.headers().contains(HttpHeaderNames.CONTENT_RANGE)) {
            // A part must not be stored as the whole value (RFC 9110, section 14.5).
            throw HttpError.invalid("Content-Range is not supported: send the complete body in one request");
        }
    }

    static HttpError bodyTooLarge(Route route) {
        return new HttpError(
                ErrorCode.TOO_LARGE, "the body is too large: the limit is " + route.maxBodyBytes() + " bytes");
    }

    private Map<String, List<String>> queryParameters(Route route, RequestTarget url) {
        if (route.isProbe()) {
            return Map.of();
        }
        Map<String, List<String>> parameters = url.parameters();
        if (dialect.acceptsAnyParameter()) {
            return parameters;
        }
        parameters.forEach((name, values) -> {
            if (name.equals(RequiredRelease.PARAMETER)) {
                values.forEach(RequiredRelease::check);
            } else if (!route.queryParameters().contains(name)) {
                String known = String.join(", ", new TreeSet<>(route.queryParameters()));
                throw HttpError.invalid("unknown parameter '" + printable(name) + "'"
                        + (known.isEmpty() ? "" : "; known parameters: " + known));
            } else if (values.size() > 1 && !Route.REPEATED.contains(name)) {
                throw HttpError.invalid("the parameter '" + name + "' occurs more than once");
            }
        });
        return parameters;
    }
}
