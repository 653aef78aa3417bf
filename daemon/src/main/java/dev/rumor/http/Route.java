package dev.rumor.http;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A method and path, and the handler for them. `http.api.Routes` lists all routes of a node.
///
/// @param path its segments; `*` matches any segment, and `**` at the end matches one or more segments
/// @param maxBodyBytes 0 if the request must not have a body
/// @param queryParameters the allowed parameters
/// @param isProbe whether this is a health check or the metrics. Any host name and parameters are accepted,
///     because load balancers and Prometheus add their own, and the response contains no user data.
/// @param isWrite whether the request changes data, so that web pages of other origins must not send it
public record Route(
        String method,
        List<String> path,
        int maxBodyBytes,
        Set<String> queryParameters,
        boolean isProbe,
        boolean isWrite,
        Access access,
        RouteHandler handler) {

    /// The requirements for a request if the node uses security.
    public enum Access {
        OPEN,
        /// The request uses HTTPS, or comes from the same host.
        ENCRYPTED,
        /// The request also has a token or a client certificate. The handler checks the rights.
        AUTHENTICATED
    }

    private static final String ANY = "*";
    private static final String REST = "**";

    public static Route get(String path, RouteHandler handler, String... queryParameters) {
        return new Route(
                "GET", segments(path), 0, Set.of(queryParameters), false, false, Access.AUTHENTICATED, handler);
    }

    public static Route probe(String path, RouteHandler handler) {
        return new Route("GET", segments(path), 0, Set.of(), true, false, Access.AUTHENTICATED, handler);
    }

    public static Route write(
            String method, String path, int maxBodyBytes, RouteHandler handler, String... queryParameters) {
        return new Route(
                method,
                segments(path),
                maxBodyBytes,
                Set.of(queryParameters),
                false,
                true,
                Access.AUTHENTICATED,
                handler);
    }

    public Route with(Access required) {
        return new Route(method, path, maxBodyBytes, queryParameters, isProbe, isWrite, required, handler);
    }

    static List<String> segments(String path) {
        return Arrays.asList(path.split("/", -1));
    }

    /// The segments that match a `*`, and the text that matches `**`. Empty if the path does not match.
    Optional<List<String>> match(List<String> segments) {
        boolean hasRest = path.getLast().equals(REST);
        if (hasRest ? segments.size() < path.size() : segments.size() != path.size()) {
            return Optional.empty();
        }
        List<String> parameters = new ArrayList<>();
        for (int k = 0; k < path.size(); k++) {
            if (path.get(k).equals(REST)) {
                parameters.add(String.join("/", segments.subList(k, segments.size())));
            } else if (path.get(k).equals(ANY)) {
                parameters.add(segments.get(k));
            } else if (!path.get(k).equals(segments.get(k))) {
                return Optional.empty();
            }
        }
        return Optional.of(parameters);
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
