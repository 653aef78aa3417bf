package dev.rumor;

import dev.rumor.client.Address;
import dev.rumor.host.NodeObserver;
import dev.rumor.http.api.HttpSettings;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node with its HTTP interface, if it has one.
public final class DaemonNode implements AutoCloseable {

    private final Rumor rumor;
    private final Optional<HttpApi> http;
    private final CompletableFuture<Void> ended;

    private DaemonNode(Rumor rumor, Optional<HttpApi> http) {
        this.rumor = rumor;
        this.http = http;
        this.ended = rumor.ended().whenComplete((done, stopped) -> http.ifPresent(HttpApi::close));
    }

    /// @throws IOException with a sentence for the user if the node cannot listen, or cannot use its data
    /// directory
    public static DaemonNode start(Config config, NodeObserver observer) throws IOException {
        Optional<Address> address = config.find(HttpSettings.HTTP);
        if (address.isEmpty()) {
            return new DaemonNode(Rumor.start(config, observer), Optional.empty());
        }
        Logger log = LoggerFactory.getLogger("rumor." + config.name());
        HttpApi http = new HttpApi(config, address.get(), log);
        try {
            Rumor rumor = Rumor.start(config, http.observer().and(observer));
            http.open(rumor);
            if (!config.isSecured()) {
                Config.warnIfReachable(http.address(), log);
            }
            return new DaemonNode(rumor, Optional.of(http));
        } catch (IOException | RuntimeException failed) {
            http.close();
            throw failed;
        }
    }

    public Rumor rumor() {
        return rumor;
    }

    /// The address of the HTTP interface, with the port that the system chose.
    public Optional<Address> httpAddress() {
        return http.map(HttpApi::address);
    }

    /// Completes like [Rumor#ended], but only after the HTTP interface is closed.
    CompletableFuture<Void> ended() {
        return ended;
    }

    /// Starts to stop the node. An ephemeral node first leaves the cluster, so this takes some time.
    CompletableFuture<Void> stop() {
        Thread.ofVirtual().name("rumor-stop-" + rumor.name()).start(rumor::close);
        return ended.exceptionally(stopped -> null);
    }

    @Override
    public void close() {
        stop().join();
    }
}
