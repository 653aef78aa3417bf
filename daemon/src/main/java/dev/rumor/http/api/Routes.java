package dev.rumor.http.api;

import dev.rumor.api.NodeApi;
import dev.rumor.http.Route;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/// All routes of the HTTP interface. `openapi.yaml` describes them for clients.
public final class Routes {

    /// A version has at most 18 digits.
    private static final int MAX_VERSION_BYTES = 32;

    private Routes() {}

    /// @param isReadOnly see [HttpSettings#READ_ONLY]
    /// @param hasOpenMetrics see [HttpSettings#METRICS_OPEN]
    /// @param isJoining whether the node must catch up with another node before it is ready
    public record Options(boolean isReadOnly, boolean hasOpenMetrics, boolean isJoining) {}

    /// @param loop the HTTP event loop
    public static List<Route> of(
            NodeApi node, Options options, Metrics daemonMetrics, Spreads spreads, ScheduledExecutorService loop) {
        Sessions sessions = new Sessions(node, daemonMetrics);
        BroadcastEndpoint broadcast = new BroadcastEndpoint(sessions, options.isReadOnly());
        KeyEndpoint keys = new KeyEndpoint(sessions, options.isReadOnly());
        KeyListEndpoint keyList = new KeyListEndpoint(sessions);
        RecordEndpoint records = new RecordEndpoint(sessions);
        StatusEndpoint status = new StatusEndpoint(sessions);
        DashboardStream dashboard = new DashboardStream(sessions, spreads, daemonMetrics, options.isReadOnly(), loop);
        HealthEndpoint health = new HealthEndpoint(sessions, daemonMetrics, options.isJoining());
        MetricsEndpoint metrics = new MetricsEndpoint(daemonMetrics);
        StaticPages pages = new StaticPages();
        return List.of(
                Route.write(
                        "POST", "/v1/broadcast", node.maxPayload(), broadcast::broadcast, "topic", "wait", "within"),
                Route.write("PUT", "/gossip", MAX_VERSION_BYTES, broadcast::broadcastVersion),
                Route.get("/v1/keys", keyList::list, "prefix"),
                Route.get("/v1/keys/**", keys::get, "after", "history"),
                Route.write("PUT", "/v1/keys/**", node.maxPayload(), keys::set, "ttl", "while_up", "wait", "within"),
                Route.write("DELETE", "/v1/keys/**", 0, keys::delete, "wait", "within"),
                Route.get("/v1/records", records::records, "after", "topic", "limit"),
                Route.get("/v1/records/*/*", records::record),
                Route.get("/v1/records/*/*/*", records::record), // an id of release 0.1
                Route.get("/v1/stream", records::stream, "from", "topic"),
                Route.get("/v1/status", status::status),
                Route.get("/v1/status/*/*", status::receipts),
                Route.get("/v1/status/*/*/*", status::receipts), // an id of release 0.1
                Route.get("/v1/members", status::members),
                Route.get("/v1/watch", dashboard::watch),
                Route.get("/", pages::dashboard).with(Route.Access.ENCRYPTED),
                Route.get("/openapi.yaml", pages::openApi).with(Route.Access.OPEN),
                Route.probe("/live", health::live).with(Route.Access.OPEN),
                Route.probe("/ready", health::ready).with(Route.Access.OPEN),
                options.hasOpenMetrics()
                        ? Route.probe("/metrics", metrics::scrape).with(Route.Access.OPEN)
                        : Route.probe("/metrics", metrics::scrapeIfAllowed));
    }
}
