package dev.rumor.tcp;

import dev.rumor.client.Address;
import dev.rumor.host.PeriodicChecks;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.security.NodeSecurity;
import dev.rumor.storage.DiskTask;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Applies the credentials and revocations of a secured node to its connections.
@NullMarked
final class HostCredentials {

    private final NodeSecurity security;
    private final FeatureHost host;
    private final HostConnections connections;
    private final Logger log;

    HostCredentials(NodeSecurity security, FeatureHost host, HostConnections connections, Logger log) {
        this.security = security;
        this.host = host;
        this.connections = connections;
        this.log = log;
    }

    /// @param listen the configured address
    /// @param bound the address on which the host listens
    void admitLocalCommands(Address listen, InetSocketAddress bound) throws IOException {
        String name = bound.getAddress().isAnyLocalAddress() ? "127.0.0.1" : listen.host();
        security.saveLocalToken(new Address(name, bound.getPort()));
        security.dataDir()
                .ifPresent(
                        directory -> connections.listener().bindLocal(directory, connections.clients()::accepted, log));
    }

    /// Call this method before the features start, so that the links follow new credentials first.
    void updatePeersOnChange() {
        security.onReload(() -> host.tryPost(connections.peers()::credentialsChanged));
        security.onChange(() -> host.tryPost(connections.peers()::revocationsChanged));
    }

    /// Reads the files regularly until the host has ended, and closes the connections of revoked clients.
    void start(CompletableFuture<Void> ended) {
        security.onChange(connections.clients()::closeRevoked);
        Runnable refresh = new DiskTask("rumor-credentials", () -> security.refresh(log));
        refresh.run();
        Future<?> reload = PeriodicChecks.start(host.loop(), refresh);
        ended.whenComplete((done, problem) -> reload.cancel(false));
    }
}
