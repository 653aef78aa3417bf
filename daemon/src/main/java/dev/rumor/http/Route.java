package dev.rumor.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// A method and path, and the handler for them. `http.api.Routes` lists all routes of a node.
///
/// @param path its segments; `*` matches any segment, and `**` at the end matches one or more segments
/// @param maxBodyBytes 0 if the request must not have a body
/// @param queryParameters the allowed parameters
/// @param isProbe whether this is a health check or the metrics. Any host name and parameters are accepted,
///     because load balancers and Prometheus add their own, and the response contains no user data.
/// @param isWrite whether the request changes data, so that web pages of other origins must not send it
/// @param onRefusal gets the parameters of a request whose credentials or rights are not accepted
public record Route(
        String method,
        List<String> path,
        int maxBodyBytes,
        Set<String> queryParameters,
        boolean isProbe,
        boolean isWrite,
        Access access,
        RouteHandler handler,
        Consumer<Map<String, List<String>>> onRefusal) {

    /// The requirements for a request if the node uses security.
    public enum Access {
        OPEN,
        /// The request uses HTTPS, or comes from the same host.
        ENCRYPTED,
        /// The request also has a token or a client certificate. The node checks the rights.
        AUTHENTICATED
    }

    public static final String TOPICS = "topics";

    /// The parameters that may occur several times. No separator is possible, because their values can contain any.
    static final Set<String> REPEATED = Set.of(TOPICS, "key");

    private static final String ANY = "*";
    private static final String REST = "**";

    private static Route of(
            String method, String path, int maxBodyBytes, boolean isWrite, RouteHandler handler, String... parameters) {
        return new Route(
                method,
                segments(path),
                maxBodyBytes,
                Set.of(parameters),
                false,
                isWrite,
                Access.AUTHENTICATED,
                handler,
                _ -> {});
    }

    public static Route get(String path, RouteHandler handler, String... queryParameters) {
        return of("GET", path, 0, false, handler, queryParameters);
    }

    /// A `POST` that changes nothing.
    public static Route query(String path, int maxBodyBytes, RouteHandler handler, String... queryParameters) {
        return of("POST", path, maxBodyBytes, false, handler, queryParameters);
    }

    public static Route probe(String path, RouteHandler handler) {
        return new Route("GET", segments(path), 0, Set.of(), true, false, Access.AUTHENTICATED, handler, _ -> {});
    }

    public static Route write(
            String method, String path, int maxBodyBytes, RouteHandler handler, String... queryParameters) {
        return of(method, path, maxBodyBytes, true, handler, queryParameters);
    }

    public Route with(Access required) {
        return new Route(method, path, maxBodyBytes, queryParameters, isProbe, isWrite, required, handler, onRefusal);
    }

    public Route whenRefused(Consumer<Map<String, List<String>>> listener) {
        return new Route(method, path, maxBodyBytes, queryParameters, isProbe, isWrite, access, handler, listener);
    }

    private static List<String> segments(String path) {
        return List.of(path.split("/", -1));
    }

    /// The segments that match a `*`, and the text that matches `**`. Null if the path does not match.
    List<String> match(String requested) {
        List<String> parameters = List.of();
        int start = 0;
        for (String segment : path) {
            if (start > requested.length()) {
                return null;
            }
            int end = start + segment.length();
            if (segment.equals(ANY) || segment.equals(REST)) {
                int slash = segment.equals(REST) ? -1 : requested.indexOf('/', start);
                end = slash < 0 ? requested.length() : slash;
                parameters = parameters.isEmpty() ? new ArrayList<>() : parameters;
                parameters.add(requested.substring(start, end));
            } else if (end < requested.length() && requested.charAt(end) != '/'
                    || !requested.startsWith(segment, start)) {
                return null;
            }
            start = end + 1;
        }
        return start > requested.length() ? parameters : null;
    }

    /// A route for `GET` also accepts `HEAD`.
    boolean acceptsMethod(String requested) {
        return method.equals(requested) || method.equals("GET") && requested.equals("HEAD");
    }

    @Override
    public String toString() {
        return String.join("/", path).replace(REST, ANY).replace(ANY, "…");
    }
}
