package dev.rumor.client;

import dev.rumor.proto.client.v2.CatalogRequest;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Returns all instances of a service, and again after each change, see [RumorClient#watchService]. If the
/// connection is lost, the watch continues at another node. A slow application can miss lists, but not the newest.
///
/// Use a watch on one thread. Only [#close] and [#reconnect] may be called on another thread.
@NullMarked
public final class ServiceWatch implements Iterator<List<ServiceInstance>>, AutoCloseable {

    private final String service;
    private final Reconnector<CatalogReader> reconnector;
    private List<ServiceInstance> newest = List.of();
    private @Nullable List<ServiceInstance> delivered;

    private ServiceWatch(
            String service,
            List<Address> nodes,
            ConnectOptions connect,
            Consumer<String> log,
            Consumer<Connection> prepare) {
        this.service = Arguments.required(service, "service");
        this.reconnector = new Reconnector<>(nodes, connect, ClientIdentity.UNNAMED, log, connection -> {
            prepare.accept(connection);
            return start(connection);
        });
    }

    /// Connects to the first node that can be reached.
    ///
    /// @param service empty for all services
    /// @param nodes one or more nodes of the same cluster
    /// @param log called with a message when a connection is lost, and when the watch continues
    /// @throws RumorException if no node answers, or if the client may not discover the service
    public static ServiceWatch open(String service, List<Address> nodes, ConnectOptions connect, Consumer<String> log) {
        return open(service, nodes, connect, log, connection -> {});
    }

    /// @param prepare gets each connection before the watch uses it
    static ServiceWatch open(
            String service,
            List<Address> nodes,
            ConnectOptions connect,
            Consumer<String> log,
            Consumer<Connection> prepare) {
        ServiceWatch watch = new ServiceWatch(service, nodes, connect, log, prepare);
        watch.reconnector.open();
        return watch;
    }

    private CatalogReader start(Connection connection) {
        CatalogReader reader = new CatalogReader(
                connection, CatalogRequest.newBuilder().setService(service).setFollow(true));
        newest = reader.next(CatalogMessages::instances);
        return reader;
    }

    /// Waits for a list that differs from the previous one. Returns false when the watch was closed.
    ///
    /// @throws RumorException if a node refuses the request permanently
    @Override
    public boolean hasNext() {
        return hasReceived() || reconnector.call(this::receive);
    }

    private boolean hasReceived() {
        return !newest.equals(delivered);
    }

    private boolean receive(CatalogReader reader) {
        while (!hasReceived()) {
            newest = reader.next(CatalogMessages::instances);
        }
        return true;
    }

    @Override
    public List<ServiceInstance> next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        delivered = newest;
        return newest;
    }

    /// See [KeyWatch#reconnect].
    public void reconnect(ConnectOptions connect) {
        reconnector.renew(connect);
    }

    /// Ends the watch. If [#hasNext] is waiting on another thread, it returns false.
    @Override
    public void close() {
        reconnector.close();
    }
}
