package dev.rumor.daemon;

import dev.rumor.api.NodeApi;
import dev.rumor.client.Address;
import dev.rumor.consul.ConsulRoutes;
import dev.rumor.consul.ConsulSettings;
import dev.rumor.consul.agent.AgentHost;
import dev.rumor.consul.index.IndexKind;
import dev.rumor.consul.index.Indexes;
import dev.rumor.consul.query.ConsulDialect;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.http.HttpLimits;
import dev.rumor.http.HttpServer;
import dev.rumor.http.api.HttpSettings;
import dev.rumor.net.Sockets;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.Rumor;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Starts the server for the Consul API and connects it to the node. [RouteTable] lists the paths.
@NullMarked
final class ConsulApi implements AutoCloseable {

    private final NodeConfig config;
    private final Address requestedAddress;
    private final HttpServer server;
    private final Logger log;
    private Optional<Indexes> indexes = Optional.empty();

    /// Binds the port. Connections are accepted after [#open].
    ///
    /// @param http the server of Rumor's own API, whose limits and metrics then cover both ports
    /// @throws IOException with a message for the user if the port cannot be bound, or the limits conflict
    ConsulApi(NodeConfig config, Address address, Optional<HttpServer> http, Logger log) throws IOException {
        this.config = config;
        this.log = log;
        this.requestedAddress = address;
        InetSocketAddress resolved = Sockets.resolve(address);
        HttpLimits limits = http.isPresent() ? http.get().limits() : HttpApi.limits(config, log);
        try {
            this.server = http.isPresent()
                    ? http.get().listenAlso(resolved)
                    : HttpServer.listen(resolved, limits, reason -> {}, log);
        } catch (IOException failed) {
            throw Sockets.listenFailure(address, failed.getCause());
        }
    }

    /// Starts to accept connections.
    void open(Rumor rumor, AgentHost host) {
        NodeApi node = AssembledNode.of(rumor).api();
        HttpApi.connect(server, node);
        server.setDialect(new ConsulDialect(config.find(ConsulSettings.LOOPBACK_RIGHTS)));
        RouteTable.Options options = new RouteTable.Options(
                config.get(ProgramSettings.DATACENTER),
                config.get(ConsulSettings.LOCAL_CAS),
                config.get(ConsulSettings.UNKNOWN_404),
                config.get(HttpSettings.READ_ONLY));
        indexes = Optional.of(new Indexes(rumor.dataDir(), indexKind() == IndexKind.PORTABLE, log));
        server.serve(
                ConsulRoutes.of(node, options, host, indexes.get(), server.loop()),
                HttpApi.hostNames(config, requestedAddress));
    }

    /// With local `cas`, a program can read an index at one daemon and use it for `cas` at another.
    private IndexKind indexKind() {
        Optional<IndexKind> chosen = config.find(ConsulSettings.INDEXES);
        if (chosen.isEmpty() && config.get(ConsulSettings.LOCAL_CAS)) {
            log.info("--consul-local-cas selects portable indexes; Micronaut, APISIX and programs that need a rising"
                    + " ModifyIndex require --consul-indexes counted");
            return IndexKind.PORTABLE;
        }
        return chosen.orElse(IndexKind.COUNTED);
    }

    /// The address with the actual port, which the system chose if port 0 was requested.
    Address address() {
        return new Address(requestedAddress.host(), server.address().getPort());
    }

    @Override
    public void close() {
        server.close();
        indexes.ifPresent(Indexes::close);
    }
}
