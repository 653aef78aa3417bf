package dev.rumor.http.api;

import dev.rumor.client.Address;
import dev.rumor.host.NodeObserver;
import dev.rumor.http.HttpDropReason;
import dev.rumor.http.HttpServer;
import dev.rumor.node.Config;
import dev.rumor.node.NodeSettings;
import dev.rumor.node.Rumor;
import dev.rumor.net.Sockets;
import dev.rumor.tcp.TcpHost;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// Starts the HTTP server of a node and connects it to the node. [Routes] lists the paths.
public final class HttpApi implements AutoCloseable {

    private final Config config;
    private final Address requestedAddress;
    private final HttpServer server;
    private final MetricsEndpoint metrics;
    private final SpreadTracker spreads = new SpreadTracker(System::nanoTime);

    /// Binds the port. Connections are accepted after [#open].
    ///
    /// @throws IOException with a message for the user if the port cannot be bound
    public HttpApi(Config config, Address address, Logger log) throws IOException {
        this.config = config;
        this.requestedAddress = address;
        AtomicLongArray drops = new AtomicLongArray(HttpDropReason.values().length);
        this.server = listen(address, drops, log);
        this.metrics = new MetricsEndpoint(server, drops);
    }

    private static HttpServer listen(Address address, AtomicLongArray drops, Logger log) throws IOException {
        InetSocketAddress resolved = Sockets.resolve(address);
        try {
            return HttpServer.listen(resolved, reason -> drops.incrementAndGet(reason.ordinal()), log);
        } catch (IOException failed) {
            throw Sockets.listenFailure(address, failed.getCause());
        }
    }

    /// The observer that the node needs for the metrics and the dashboard.
    public NodeObserver observer() {
        return metrics.observer().and(spreads);
    }

    /// Starts to accept connections.
    public void open(Rumor rumor) {
        TcpHost host = rumor.host();
        host.security().ifPresent(server::secure);
        server.serve(Routes.of(config, host, spreads, metrics), hostNames());
    }

    private Set<String> hostNames() {
        return Stream.concat(
                        config.get(HttpSettings.HOSTS).stream(),
                        Stream.concat(
                                        Stream.of(requestedAddress, config.get(NodeSettings.LISTEN)),
                                        config.find(NodeSettings.ADVERTISE).stream())
                                .map(each -> each.host().toLowerCase(Locale.ROOT)))
                .collect(Collectors.toSet());
    }

    /// The address with the actual port, which the system chose if port 0 was requested.
    public Address address() {
        return new Address(requestedAddress.host(), server.address().getPort());
    }

    @Override
    public void close() {
        server.close();
        metrics.close();
    }
}
