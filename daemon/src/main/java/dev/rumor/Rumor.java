package dev.rumor;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorException;
import dev.rumor.client.Selection;
import dev.rumor.client.Told;
import dev.rumor.client.Wait;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.Subscription;
import dev.rumor.node.ListenerSubscription;
import dev.rumor.tcp.Address;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// A node inside an application, with the methods of release 0.1. As in that release, it serves HTTP if it has the
/// setting `http`.
///
/// @deprecated use [dev.rumor.node.Rumor] of the artifact `rumor-node`, which describes the methods
@Deprecated(since = "0.2")
@NullMarked
public final class Rumor implements AutoCloseable {

    private final DaemonNode daemon;
    private final dev.rumor.node.Rumor node;

    private Rumor(DaemonNode daemon) {
        this.daemon = daemon;
        this.node = daemon.rumor();
    }

    public static Rumor start(Config config) throws IOException {
        return new Rumor(DaemonNode.start(config.nodeConfig(), NodeObserver.NONE));
    }

    public String name() {
        return node.name();
    }

    public Optional<Path> dataDir() {
        return node.dataDir();
    }

    public Address address() {
        return Address.of(node.address());
    }

    /// The address of the HTTP interface, if the node has one.
    public Optional<Address> http() {
        return daemon.httpAddress().map(Address::of);
    }

    public CompletableFuture<Rumor> ready() {
        return node.ready().thenApply(ready -> this);
    }

    public CompletableFuture<Void> ended() {
        return daemon.ended().copy();
    }

    public CompletableFuture<RecordId> broadcast(String topic, byte[] payload) {
        return node.broadcast(topic, payload);
    }

    public CompletableFuture<Acknowledgement> broadcast(String topic, byte[] payload, Wait wait) {
        return node.broadcast(topic, payload, wait);
    }

    /// Like [dev.rumor.node.Rumor#receipts], but empty if the node does not know which members have stored the
    /// record.
    public Optional<Receipts> holders(RecordId id) {
        try {
            return Optional.of(node.receipts(id));
        } catch (RumorException failure) {
            if (failure.code() == ErrorCode.NOT_KNOWN) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    public Subscription subscribe(Consumer<ReceivedRecord> records) {
        return subscription(node.subscribe(records));
    }

    public Subscription subscribe(Selection selection, Consumer<Told> listener) {
        return subscription(node.subscribe((ReadOptions) selection, event -> listener.accept((Told) event)));
    }

    private static Subscription subscription(ListenerSubscription subscription) {
        return new Subscription() {
            @Override
            public boolean isClosed() {
                return subscription.isClosed();
            }

            @Override
            public void close() {
                subscription.close();
            }
        };
    }

    @Override
    public void close() {
        daemon.close();
    }
}
