package dev.rumor.consul.query;

import dev.rumor.api.NodeApi;
import dev.rumor.client.ErrorCode;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Collects the routes of the Consul API, and applies the rules that they share. Paths follow `/v1`, and the first
/// route that matches is used.
public final class RouteTable {

    /// @param allowsLocalCas see `ConsulSettings.LOCAL_CAS`
    /// @param isUnknown404 see `ConsulSettings.UNKNOWN_404`
    public record Options(String datacenter, boolean allowsLocalCas, boolean isUnknown404, boolean isReadOnly) {

        public void requireWritable() {
            if (isReadOnly) {
                throw new HttpError(ErrorCode.DENIED, "this node refuses changes over HTTP (--http-read-only)");
            }
        }
    }

    /// Like [dev.rumor.http.RouteHandler].
    @FunctionalInterface
    public interface Handler {
        ApiResponse handle(ConsulRequest request);
    }

    /// Consul's limit for a value and for a transaction.
    public static final int MAX_BODY_BYTES = 512 << 10;

    public static final Duration MAX_WAIT = Duration.ofSeconds(5);
    public static final ApiResponse EMPTY = ApiResponse.ok(ConsulDialect.TEXT, "");

    private final NodeApi node;
    private final Options options;
    private final List<Route> routes = new ArrayList<>();

    public RouteTable(NodeApi node, Options options) {
        this.node = node;
        this.options = options;
    }

    public List<Route> routes() {
        return List.copyOf(routes);
    }

    public Options options() {
        return options;
    }

    /// A request with a `filter` is refused.
    public void get(String path, Handler handler) {
        getFiltered(path, withoutFilter(handler));
    }

    /// The handler must apply the `filter`, or refuse it.
    public void getFiltered(String path, Handler handler) {
        routes.add(Route.get("/v1" + path, request -> handler.handle(open(path, request))));
    }

    public void put(String path, Handler handler) {
        write("PUT", path, MAX_BODY_BYTES, handler);
    }

    public void write(String method, String path, int maxBodyBytes, Handler handler) {
        withBody(method, path, maxBodyBytes, request -> {
            options.requireWritable();
            return handler.handle(request);
        });
    }

    /// The handler must call [Options#requireWritable] before any change.
    public void withBody(String method, String path, int maxBodyBytes, Handler handler) {
        Handler checked = withoutFilter(handler);
        routes.add(Route.write(method, "/v1" + path, maxBodyBytes, request -> checked.handle(open(path, request))));
    }

    private static Handler withoutFilter(Handler handler) {
        return request -> {
            if (request.has("filter")
                    && !String.join("", request.parameters("filter")).isEmpty()) {
                throw HttpError.invalid("this path does not support the parameter 'filter'");
            }
            return handler.handle(request);
        };
    }

    private ConsulRequest open(String path, ApiRequest http) {
        ConsulRequest request = new ConsulRequest(path, http, node.open(http.client(), MAX_WAIT));
        if (!http.queryParameters().isEmpty()) {
            checkParameters(request);
        }
        return request;
    }

    public void checkDatacenter(String datacenter) {
        if (!datacenter.isEmpty() && !datacenter.equalsIgnoreCase(options.datacenter())) {
            throw HttpError.withStatus(
                    500, "No path to datacenter: this cluster is '" + options.datacenter() + "' (--datacenter)");
        }
    }

    private void checkParameters(ConsulRequest request) {
        checkDatacenter(request.parameter("dc"));
        for (String scope : List.of("ns", "partition", "peer", "sameness-group")) {
            String value = request.parameter(scope);
            boolean isDefault = value.equals("default") && (scope.equals("ns") || scope.equals("partition"));
            if (!value.isEmpty() && !isDefault) {
                throw HttpError.invalid("the parameter '" + scope + "' is not supported: Rumor has no namespaces,"
                        + " partitions or peered clusters");
            }
        }
        if (request.has("stale") && request.has("consistent")) {
            throw HttpError.invalid("the parameters 'stale' and 'consistent' exclude each other");
        } else if (request.parameters("filter").size() > 1) {
            throw HttpError.invalid("the parameter 'filter' occurs more than once; combine the filters with 'and'");
        }
    }
}
