package dev.rumor.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Finds the [Route] for a request and validates the request line and the headers.
final class Router {

    static final Router EMPTY = new Router(List.of(), Set.of());

    private static final int MAX_QUOTED_LENGTH = 80;

    private final List<Route> routes;
    private final OriginCheck originCheck;

    /// @param hostNames additional host names that the `Host` header may contain, in lower case
    Router(Collection<Route> routes, Set<String> hostNames) {
        this.routes = List.copyOf(routes);
        this.originCheck = new OriginCheck(hostNames);
    }

    /// @param request without its body
    record Match(Route route, ApiRequest request) {}

    /// @throws HttpError if no route accepts the request
    Match match(HttpRequest request) {
        try {
            QueryStringDecoder url = new QueryStringDecoder(request.uri());
            Map.Entry<Route, List<String>> found = find(request.method(), url.path());
            Route route = found.getKey();
            if (!route.isProbe()) {
                originCheck.check(request.headers(), route.isWrite());
            }
            checkBodyLength(request, route);
            Map<String, String> headers = new HashMap<>();
            request.headers()
                    .forEach(each -> headers.putIfAbsent(each.getKey().toLowerCase(Locale.ROOT), each.getValue()));
            return new Match(
                    route,
                    new ApiRequest(
                            found.getValue(),
                            queryParameters(route, url),
                            headers,
                            new byte[0],
                            AccessControl.ANONYMOUS));
        } catch (IllegalArgumentException invalid) {
            throw HttpError.of(HttpResponseStatus.BAD_REQUEST, "invalid percent-encoding in the URL");
        }
    }

    private Map.Entry<Route, List<String>> find(HttpMethod method, String path) {
        List<String> segments = Route.segments(path);
        Set<String> methods = new TreeSet<>();
        for (Route each : routes) {
            Optional<List<String>> parameters = each.match(segments);
            if (parameters.isPresent() && each.acceptsMethod(method.name())) {
                return Map.entry(each, parameters.get());
            }
            parameters.ifPresent(any -> methods.add(each.method()));
        }
        if (methods.isEmpty()) {
            throw HttpError.of(
                    HttpResponseStatus.NOT_FOUND, "unknown path " + printable(path) + "; known paths: " + knownPaths());
        }
        if (methods.contains("GET")) {
            methods.add("HEAD");
        }
        throw new HttpError(
                HttpResponseStatus.METHOD_NOT_ALLOWED.code(),
                printable(path) + " supports only " + String.join(", ", methods),
                Map.of("allow", String.join(", ", methods)));
    }

    private String knownPaths() {
        return routes.stream().map(Route::toString).distinct().sorted().collect(Collectors.joining(", "));
    }

    private static String printable(String text) {
        String printable = text.replaceAll("[^ -~]", "?");
        return printable.substring(0, Math.min(printable.length(), MAX_QUOTED_LENGTH));
    }

    private static void checkBodyLength(HttpRequest request, Route route) {
        long length = HttpUtil.getContentLength(request, 0L);
        if (route.maxBodyBytes() == 0 && (length != 0 || HttpUtil.isTransferEncodingChunked(request))) {
            throw HttpError.of(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "this request must not have a body");
        } else if (length > route.maxBodyBytes()) {
            throw bodyTooLarge(route);
        }
    }

    static HttpError bodyTooLarge(Route route) {
        return HttpError.of(
                HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                "the body is too large: the limit is " + route.maxBodyBytes() + " bytes");
    }

    private static Map<String, String> queryParameters(Route route, QueryStringDecoder url) {
        Map<String, String> parameters = new HashMap<>();
        if (route.isProbe()) {
            return parameters;
        }
        url.parameters().forEach((name, values) -> {
            if (!route.queryParameters().contains(name)) {
                String known = String.join(", ", new TreeSet<>(route.queryParameters()));
                throw HttpError.of(
                        HttpResponseStatus.BAD_REQUEST,
                        "unknown parameter '" + printable(name) + "'"
                                + (known.isEmpty() ? "" : "; known parameters: " + known));
            } else if (values.size() > 1) {
                throw HttpError.of(
                        HttpResponseStatus.BAD_REQUEST, "the parameter '" + name + "' occurs more than once");
            }
            parameters.put(name, values.getFirst());
        });
        return parameters;
    }
}
