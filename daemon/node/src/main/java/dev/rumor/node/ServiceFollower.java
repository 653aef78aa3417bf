package dev.rumor.node;

import dev.rumor.api.Catalog;
import dev.rumor.api.NodeException;
import dev.rumor.api.Services;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceInstance;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Passes the instances of a service to a listener of the application, and again after each change.
@NullMarked
final class ServiceFollower implements Runnable {

    private final Services services;
    private final String name;
    private final Consumer<List<ServiceInstance>> listener;
    private CompletableFuture<Catalog> next;
    private boolean isClosed;

    /// @param name empty for all services
    ServiceFollower(Services services, String name, Consumer<List<ServiceInstance>> listener) {
        this.services = services;
        this.name = name;
        this.listener = listener;
        this.next = services.catalog();
    }

    /// Blocks until the watch is closed or the node stops.
    @Override
    public void run() {
        List<ServiceInstance> delivered = null;
        for (Catalog catalog = take(); catalog != null; catalog = take()) {
            List<ServiceInstance> instances = catalog.instancesOrAll(name);
            if (!instances.equals(delivered)) {
                delivered = instances;
                listener.accept(instances);
            }
            request(name.isEmpty() ? services.awaitChange(catalog) : services.awaitChange(catalog, name));
        }
    }

    /// Returns null at the end. A node that is not ready can become ready later.
    private @Nullable Catalog take() {
        while (!isClosed()) {
            try {
                return next.join();
            } catch (CancellationException | CompletionException failure) {
                if (NodeException.of(failure).code() != ErrorCode.NOT_READY) {
                    break;
                }
                request(services.catalog());
            }
        }
        return null;
    }

    private synchronized void request(CompletableFuture<Catalog> catalog) {
        next = catalog;
        if (isClosed) {
            next.cancel(false);
        }
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    synchronized void close() {
        isClosed = true;
        next.cancel(false);
    }
}
