package dev.rumor.daemon;

import dev.rumor.client.Address;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A node with the interfaces that are switched on: HTTP, the Consul API and DNS.
public final class DaemonNode implements AutoCloseable {

    private final Rumor rumor;
    private final FrontEnds frontEnds;
    private final CompletableFuture<Void> ended;

    private DaemonNode(Rumor rumor, FrontEnds frontEnds) {
        this.rumor = rumor;
        this.frontEnds = frontEnds;
        this.ended = rumor.ended().whenComplete((done, stopped) -> frontEnds.close());
    }

    /// @throws IOException with a sentence for the user if the node cannot listen, or cannot use its data
    /// directory
    public static DaemonNode start(NodeConfig config, NodeObserver observer) throws IOException {
        FrontEnds frontEnds = new FrontEnds(config);
        Optional<Rumor> rumor = Optional.empty();
        try {
            frontEnds.bind();
            rumor = Optional.of(AssembledNode.start(config, frontEnds.observerWith(observer)));
            frontEnds.open(rumor.get());
            return new DaemonNode(rumor.get(), frontEnds);
        } catch (IOException | RuntimeException failed) {
            rumor.ifPresent(Rumor::close);
            frontEnds.close();
            throw failed;
        }
    }

    public Rumor rumor() {
        return rumor;
    }

    /// The address of the HTTP interface, with the port that the system chose.
    public Optional<Address> httpAddress() {
        return frontEnds.address(FrontEnds.Kind.HTTP);
    }

    public Optional<Address> consulAddress() {
        return frontEnds.address(FrontEnds.Kind.CONSUL);
    }

    /// The address of the DNS server, for both UDP and TCP.
    public Optional<Address> dnsAddress() {
        return frontEnds.address(FrontEnds.Kind.DNS);
    }

    void reloadServiceFiles() {
        frontEnds.reloadServiceFiles();
    }

    /// Completes like [Rumor#ended], but only after the interfaces are closed.
    public CompletableFuture<Void> ended() {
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
