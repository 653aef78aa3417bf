package dev.rumor.daemon;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.rumor.api.NodeApi;
import dev.rumor.client.Address;
import dev.rumor.consul.definitions.DefinitionJson;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.host.NodeObserver;
import dev.rumor.http.HttpDropReason;
import dev.rumor.http.HttpLimits;
import dev.rumor.http.HttpServer;
import dev.rumor.http.RequiredRelease;
import dev.rumor.http.Route;
import dev.rumor.http.api.DefinitionReader;
import dev.rumor.http.api.HttpSettings;
import dev.rumor.http.api.PlanReader;
import dev.rumor.http.api.Routes;
import dev.rumor.monitor.DaemonMetrics;
import dev.rumor.monitor.SpreadTracker;
import dev.rumor.net.Sockets;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.NodeSettings;
import dev.rumor.node.Rumor;
import dev.rumor.protocol.cluster.Details;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Starts the HTTP server of a node and connects it to the node. [Routes] lists the paths.
final class HttpApi implements AutoCloseable {

    private final NodeConfig config;
    private final Address requestedAddress;
    private final HttpServer server;
    private final DaemonMetrics metrics;
    private final SpreadTracker spreads = new SpreadTracker(System::nanoTime);

    /// Binds the port. Connections are accepted after [#open].
    ///
    /// @throws IOException with a message for the user if the port cannot be bound, or the limits conflict
    HttpApi(NodeConfig config, Address address, Logger log) throws IOException {
        this.config = config;
        this.requestedAddress = address;
        AtomicLongArray drops = new AtomicLongArray(HttpDropReason.values().length);
        this.server = listen(address, limits(config, log), drops, log);
        this.metrics = new DaemonMetrics(server, drops);
    }

    static HttpLimits limits(NodeConfig config, Logger log) throws IOException {
        long maxFiles = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                        && system.getMaxFileDescriptorCount() > 0
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        int connections = config.find(HttpSettings.MAX_CONNECTIONS)
                .orElse(HttpLimits.defaultConnections(
                        maxFiles, Runtime.getRuntime().maxMemory(), config.isSecured()));
        int streams = config.find(HttpSettings.MAX_STREAMS).orElse(HttpLimits.defaultStreams(connections));
        if (streams >= connections) {
            throw new IOException("--http-max-streams is " + streams + ", but must be less than --http-max-connections,"
                    + " which is " + connections + ", so that other requests have room");
        }
        if (connections >= maxFiles) {
            log.warn(
                    "--http-max-connections is {}, but this process can open only {} files; "
                            + "raise the limit (ulimit -n)",
                    connections,
                    maxFiles);
        }
        return new HttpLimits(connections, streams);
    }

    private static HttpServer listen(Address address, HttpLimits limits, AtomicLongArray drops, Logger log)
            throws IOException {
        InetSocketAddress resolved = Sockets.resolve(address);
        try {
            return HttpServer.listen(resolved, limits, reason -> drops.incrementAndGet(reason.ordinal()), log);
        } catch (IOException failed) {
            throw Sockets.listenFailure(address, failed.getCause());
        }
    }

    /// The observer that the node needs for the metrics and the dashboard.
    NodeObserver observer() {
        return metrics.observer().and(spreads);
    }

    /// Starts to accept connections.
    void open(Rumor rumor) {
        NodeApi node = AssembledNode.of(rumor).api();
        connect(server, node, RequiredRelease.HEADER);
        Routes.Options options = new Routes.Options(
                config.get(HttpSettings.READ_ONLY),
                config.get(HttpSettings.METRICS_OPEN),
                !config.get(NodeSettings.FIRST)
                        && !config.get(NodeSettings.SEEDS).isEmpty());
        DefinitionReader reader = new DefinitionReader(
                body -> DefinitionJson.nativeService(JsonFields.parse(body)),
                body -> DefinitionJson.nativeCheck(JsonFields.parse(body)));
        PlanReader plans = new PlanReader(RolloutPlanJson::rollout, RolloutPlanJson::deployment);
        List<Route> routes = new ArrayList<>(Routes.of(node, options, metrics, spreads, server.loop()));
        routes.addAll(Routes.ofServices(node, options, metrics, reader, address()));
        routes.addAll(Routes.ofRollouts(node, options, metrics, plans));
        // Peers refuse a long detail. The member's own address replaces the wildcard.
        boolean fits = (Details.HTTP + "=" + address()).length() <= Details.MAX_PAIR_CHARACTERS;
        AssembledNode.of(rumor)
                .setDetail(
                        Details.HTTP,
                        fits ? address().toString() : "0.0.0.0:" + address().port());
        server.serve(routes, hostNames(config, requestedAddress));
    }

    static void connect(HttpServer server, NodeApi node) {
        connect(server, node, Map.of());
    }

    /// @param headers for each response
    private static void connect(HttpServer server, NodeApi node, Map<String, String> headers) {
        node.authenticator().ifPresent(server::secure);
        server.addHeaders(() -> node.outOfContact()
                .map(time -> {
                    Map<String, String> all = new HashMap<>(headers);
                    all.put("rumor-out-of-contact", Long.toString(time.toSeconds()));
                    return all;
                })
                .orElse(headers));
    }

    HttpServer server() {
        return server;
    }

    static Set<String> hostNames(NodeConfig config, Address requestedAddress) {
        return Stream.concat(
                        config.get(HttpSettings.HOSTS).stream(),
                        Stream.concat(
                                        Stream.of(requestedAddress, config.get(NodeSettings.LISTEN)),
                                        config.find(NodeSettings.ADVERTISE).stream())
                                .map(each -> each.host().toLowerCase(Locale.ROOT)))
                .collect(Collectors.toSet());
    }

    /// The address with the actual port, which the system chose if port 0 was requested.
    Address address() {
        return new Address(requestedAddress.host(), server.address().getPort());
    }

    DaemonMetrics metrics() {
        return metrics;
    }

    @Override
    public void close() {
        server.close();
        metrics.close();
    }
}
