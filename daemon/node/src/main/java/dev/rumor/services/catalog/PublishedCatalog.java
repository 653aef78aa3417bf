package dev.rumor.services.catalog;

import dev.rumor.api.Catalog;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.client.security.Rights;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The newest catalogue, and the requests that wait for the next one. Any thread can use it.
public final class PublishedCatalog {

    /// The key of the requests that wait for any change.
    private static final Optional<String> ANY = Optional.empty();

    private final Map<Optional<String>, Map<CompletableFuture<Catalog>, Principal>> waiters = new HashMap<>();
    private volatile @Nullable CatalogView current;
    private volatile boolean isOpen;
    private @Nullable NodeException stop;

    public PublishedCatalog() {}

    /// Empty until the node has been ready, and knows which members are absent. An earlier catalogue would list a host
    /// that has failed while this node was stopped.
    public Optional<Catalog> current(Rights rights) {
        CatalogView view = isOpen ? current : null;
        return view == null ? Optional.empty() : Optional.of(view.restrictedTo(rights));
    }

    /// For the tags and checks of the members, which do not depend on their absence. Empty until the node has been
    /// ready.
    public Optional<Catalog> newest() {
        return Optional.ofNullable(current);
    }

    public CompletableFuture<Catalog> awaitFirst(Principal client) {
        return await(client, ANY, catalog -> true);
    }

    public CompletableFuture<Catalog> awaitChange(Principal client, Catalog since) {
        return await(client, ANY, catalog -> catalog.revision() != since.revision());
    }

    public CompletableFuture<Catalog> awaitChange(Principal client, Catalog since, String service) {
        // No service has an empty name. The client must not learn when a service changes that it may not discover.
        String key = client.rights().allows(Rights.Action.DISCOVER, service) ? CatalogView.key(service) : "";
        return await(
                client, Optional.of(key), catalog -> !catalog.service(service).equals(since.service(service)));
    }

    private synchronized CompletableFuture<Catalog> await(
            Principal client, Optional<String> key, Predicate<Catalog> isNew) {
        if (stop != null) {
            return CompletableFuture.failedFuture(stop);
        }
        Optional<Catalog> known = current(client.rights()).filter(isNew);
        if (known.isPresent()) {
            return CompletableFuture.completedFuture(known.get());
        }
        CompletableFuture<Catalog> waiter = new CompletableFuture<>();
        waiters.computeIfAbsent(key, none -> new LinkedHashMap<>()).put(waiter, client);
        waiter.whenComplete((catalog, failure) -> remove(key, waiter));
        return waiter;
    }

    private synchronized void remove(Optional<String> key, CompletableFuture<Catalog> waiter) {
        Map<CompletableFuture<Catalog>, Principal> group = waiters.get(key);
        if (group != null && group.remove(waiter) != null && group.isEmpty()) {
            waiters.remove(key);
        }
    }

    public void publish(CatalogBuilder.Update update) {
        CatalogView catalog = update.catalog();
        List<Map<CompletableFuture<Catalog>, Principal>> due = new ArrayList<>();
        synchronized (this) {
            current = catalog;
            Stream.concat(update.services().stream().map(Optional::of), Stream.of(ANY))
                    .filter(key -> isOpen)
                    .forEach(key -> Optional.ofNullable(waiters.remove(key)).ifPresent(due::add));
        }
        due.forEach(group -> group.forEach((waiter, client) -> waiter.complete(catalog.restrictedTo(client.rights()))));
    }

    /// Lets the clients see the newest catalogue, and all later ones.
    public void open() {
        CatalogView catalog = current;
        if (isOpen || catalog == null) {
            return;
        }
        Map<CompletableFuture<Catalog>, Principal> due;
        synchronized (this) {
            isOpen = true;
            due = waiters.remove(ANY);
        }
        if (due != null) {
            due.forEach((waiter, client) -> waiter.complete(catalog.restrictedTo(client.rights())));
        }
    }

    public void close(NodeException reason) {
        List<CompletableFuture<Catalog>> open = new ArrayList<>();
        synchronized (this) {
            stop = reason;
            waiters.values().forEach(group -> open.addAll(group.keySet()));
        }
        open.forEach(waiter -> waiter.completeExceptionally(reason));
    }
}
