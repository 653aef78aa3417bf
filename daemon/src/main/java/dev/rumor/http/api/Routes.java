package dev.rumor.http.api;

import dev.rumor.http.Route;
import dev.rumor.node.Config;
import dev.rumor.tcp.TcpHost;
import java.util.List;

/// All routes of the HTTP interface. `openapi.yaml` describes them for clients.
final class Routes {

    /// A version has at most 18 digits.
    private static final int MAX_VERSION_BYTES = 32;

    private Routes() {}

    static List<Route> of(Config config, TcpHost host, SpreadTracker spreads, MetricsEndpoint metrics) {
        BroadcastEndpoint broadcast =
                new BroadcastEndpoint(host, config.maxPayload(), config.get(HttpSettings.READ_ONLY));
        KeyEndpoint keys = new KeyEndpoint(host, config.get(HttpSettings.READ_ONLY));
        KeyListEndpoint keyList = new KeyListEndpoint(host);
        RecordEndpoint records = new RecordEndpoint(host);
        StatusEndpoint status = new StatusEndpoint(host);
        DashboardStream dashboard =
                new DashboardStream(host, spreads, metrics.registry(), config.get(HttpSettings.READ_ONLY));
        HealthEndpoint health = new HealthEndpoint(config, host, metrics::loopSilence);
        StaticPages pages = new StaticPages();
        return List.of(
                Route.write(
                        "POST", "/v1/broadcast", config.maxPayload(), broadcast::broadcast, "topic", "wait", "within"),
                Route.write("PUT", "/gossip", MAX_VERSION_BYTES, broadcast::broadcastVersion),
                Route.get("/v1/keys", keyList::list, "prefix"),
                Route.get("/v1/keys/**", keys::get, "after", "history"),
                Route.write("PUT", "/v1/keys/**", config.maxPayload(), keys::set, "ttl", "while_up", "wait", "within"),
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
                config.get(HttpSettings.METRICS_OPEN)
                        ? Route.probe("/metrics", metrics::scrape).with(Route.Access.OPEN)
                        : Route.probe("/metrics", metrics::scrapeIfAllowed));
    }
}
