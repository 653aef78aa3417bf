package dev.rumor.http.api;

import dev.rumor.api.NodeApi;
import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.http.Route;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;

/// All routes of the HTTP interface. `openapi.yaml` describes them for clients.
public final class Routes {

    /// A version has at most 18 digits.
    private static final int MAX_VERSION_BYTES = 32;

    /// The plan of a deployment also contains the unchanged values, so it can be far larger than a record.
    private static final int DEPLOYMENT_BYTES = 4 << 20;

    private static final int BATCH_BYTES = 4 << 20;

    private Routes() {}

    /// @param isReadOnly see [HttpSettings#READ_ONLY]
    /// @param hasOpenMetrics see [HttpSettings#METRICS_OPEN]
    /// @param isJoining whether the node must catch up with another node before it is ready
    public record Options(boolean isReadOnly, boolean hasOpenMetrics, boolean isJoining) {}

    /// The routes for rollouts and deployments.
    public static List<Route> ofRollouts(NodeApi node, Options options, Metrics daemonMetrics, PlanReader reader) {
        RolloutEndpoint rollouts = new RolloutEndpoint(new Sessions(node, daemonMetrics), reader, options.isReadOnly());
        // Base64 and the escapes of JSON make a value larger.
        int maxBody = Math.min(2 * node.maxPayload() + (64 << 10), RumorClient.MAX_PAYLOAD_BYTES);
        return List.of(
                Route.get("/v1/rollouts", rollouts::list, "hide_values"),
                Route.write("POST", "/v1/rollouts", maxBody, rollouts::start, "author", "hide_values"),
                Route.get("/v1/rollouts/*", rollouts::status, "values", "wait", "hide_values"),
                Route.write("POST", "/v1/rollouts/*/abort", 0, rollouts::abort, "author", "hide_values"),
                Route.write("POST", "/v1/rollouts/*/resume", 0, rollouts::resume, "author", "tolerate", "hide_values"),
                Route.write("POST", "/v1/rollouts/*/promote", 0, rollouts::promote, "author", "hide_values"),
                Route.write("POST", "/v1/rollouts/*/approve", 0, rollouts::approve, "author", "hide_values"),
                Route.write("POST", "/v1/rollouts/*/undo", 0, rollouts::undo, "author", "message", "hide_values"),
                Route.write(
                        "POST",
                        "/v1/deployments",
                        Math.max(maxBody, DEPLOYMENT_BYTES),
                        rollouts::deploy,
                        "author",
                        "dry_run",
                        "hide_values"));
    }

    /// The routes for services and their discovery.
    ///
    /// @param address of the HTTP interface
    public static List<Route> ofServices(
            NodeApi node, Options options, Metrics daemonMetrics, DefinitionReader reader, Address address) {
        Sessions sessions = new Sessions(node, daemonMetrics);
        ServiceEndpoint reads = new ServiceEndpoint(sessions);
        RegistrationEndpoint writes = new RegistrationEndpoint(sessions, reader, options.isReadOnly());
        PrometheusTargets targets = new PrometheusTargets(sessions, address);
        int maxBody = RegistrationEndpoint.MAX_BODY_BYTES;
        return List.of(
                Route.get("/v1/services", reads::instances, "tag", "healthy"),
                Route.get("/v1/services/*", reads::instances, "tag", "healthy"),
                Route.get("/v1/health", reads::summary),
                Route.write("POST", "/v1/instances", maxBody, writes::register),
                Route.write("DELETE", "/v1/instances/**", 0, writes::deregister),
                Route.get("/v1/checks", reads::checks),
                Route.write("POST", "/v1/checks", maxBody, writes::addCheck),
                Route.write("PUT", "/v1/checks/**", maxBody, writes::updateCheck, "status"),
                Route.write("DELETE", "/v1/checks/**", 0, writes::removeCheck),
                Route.write("PUT", "/v1/maintenance", maxBody, writes::startMaintenance),
                Route.write("DELETE", "/v1/maintenance", 0, writes::endMaintenance),
                Route.write("PUT", "/v1/maintenance/**", maxBody, writes::startMaintenance),
                Route.write("DELETE", "/v1/maintenance/**", 0, writes::endMaintenance),
                Route.get("/v1/prometheus/services", targets::services, "tag", "healthy"),
                Route.get("/v1/prometheus/services/*", targets::services, "tag", "healthy"),
                Route.get("/v1/prometheus/members", targets::members));
    }

    /// @param loop the HTTP event loop
    public static List<Route> of(
            NodeApi node, Options options, Metrics daemonMetrics, Spreads spreads, ScheduledExecutorService loop) {
        Sessions sessions = new Sessions(node, daemonMetrics);
        BroadcastEndpoint broadcast = new BroadcastEndpoint(sessions, options.isReadOnly());
        KeyEndpoint keys = new KeyEndpoint(sessions, options.isReadOnly());
        KeyListEndpoint keyList = new KeyListEndpoint(sessions);
        FolderEndpoint folders = new FolderEndpoint(sessions);
        ReaderLimit readers = new ReaderLimit();
        RecordEndpoint records = new RecordEndpoint(sessions, readers);
        StatusEndpoint status = new StatusEndpoint(sessions);
        DashboardStream dashboard = new DashboardStream(sessions, spreads, options.isReadOnly(), loop);
        HealthEndpoint health = new HealthEndpoint(sessions, daemonMetrics, options.isJoining());
        MetricsEndpoint metrics = new MetricsEndpoint(daemonMetrics);
        StaticPages pages = new StaticPages();
        // The largest payload must fit in Base64.
        int maxBatch = Math.max(BATCH_BYTES, node.maxPayload() / 2 * 3);
        String[] setParameters = {"ttl", "flags", "while_up", "wait", "within", "message", "author"};
        List<Route> history = new HistoryEndpoint(sessions, options.isReadOnly()).routes();
        List<Route> usage = new UsageEndpoint(sessions, options.isReadOnly()).routes();
        List<Route> schemas = new SchemaEndpoint(sessions, options.isReadOnly()).routes();
        ProcessEndpoint processes = new ProcessEndpoint(sessions, loop, options.isReadOnly());
        List<Route> consumers = processes.reportingRefusals(
                new ConsumerEndpoint(sessions, processes, readers, options.isReadOnly()).routes());
        List<Route> watches =
                processes.reportingRefusals(new NamedWatchEndpoint(sessions, processes, options.isReadOnly()).routes());
        List<Route> caches = new CacheEndpoint(sessions, options.isReadOnly()).routes();
        List<Route> cursors = CursorRoutes.of(records, keyList, keys);
        List<Route> others = List.of(
                Route.write(
                        "POST", "/v1/broadcast", node.maxPayload(), broadcast::broadcast, "topic", "wait", "within"),
                Route.write("POST", "/v1/broadcasts", maxBatch, broadcast::broadcastBatch, "wait", "within"),
                Route.get("/v1/broadcasts", records::latest, "before", Route.TOPICS),
                Route.write("PUT", "/gossip", MAX_VERSION_BYTES, broadcast::broadcastVersion),
                Route.get("/v1/keys", keyList::list, "prefix", "stable", "suffixes"),
                Route.get("/v1/keys/**", keys::get, "after", "history", "stable"),
                Route.write("PUT", "/v1/keys/**", node.maxPayload(), keys::set, setParameters),
                Route.write("DELETE", "/v1/keys/**", 0, keys::delete, "wait", "within", "message", "author"),
                Route.get("/v1/records", records::records, "after", "topic", "topics", "limit", "suffixes"),
                Route.get("/v1/records/*/**", records::record), // a saved id of 0.1 has three parts
                Route.get("/v1/stream", records::stream, "from", "topic", "topics", "suffixes", "contact"),
                Route.get("/v1/status", status::status),
                Route.get("/v1/status/*/**", status::receipts),
                Route.get("/v1/members", status::members),
                Route.get("/v1/tokens", status::tokens),
                Route.get("/v1/members/*", status::diagnosis),
                Route.get("/v1/doctor", status::doctor),
                Route.get("/v1/watch", dashboard::watch),
                Route.get("/v1/folders", folders::list, "prefix", "from", "limit", "preview", "stable"),
                Route.get("/v1/access", new AccessEndpoint(node, options.isReadOnly())::describe),
                Route.get("/ui/*", new DashboardFiles()::file).with(Route.Access.OPEN),
                Route.get("/", pages::dashboard).with(Route.Access.ENCRYPTED),
                Route.get("/openapi.yaml", pages::openApi).with(Route.Access.OPEN),
                Route.probe("/live", health::live).with(Route.Access.OPEN),
                Route.probe("/ready", health::ready).with(Route.Access.OPEN),
                options.hasOpenMetrics()
                        ? Route.probe("/metrics", metrics::scrape).with(Route.Access.OPEN)
                        : Route.probe("/metrics", metrics::scrapeIfAllowed));
        return Stream.of(others, history, usage, schemas, consumers, watches, processes.routes(), caches, cursors)
                .flatMap(List::stream)
                .toList();
    }
}
