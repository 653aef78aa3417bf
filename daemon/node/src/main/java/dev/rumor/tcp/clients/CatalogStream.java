package dev.rumor.tcp.clients;

import dev.rumor.api.Catalog;
import dev.rumor.api.CatalogBatch;
import dev.rumor.api.NodeException;
import dev.rumor.api.Reclaimable;
import dev.rumor.api.Session;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceInstance;
import dev.rumor.wire.clients.Request;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The answer to one request for the catalogue, in parts. It belongs to the event loop of the connection.
@NullMarked
final class CatalogStream {

    /// So many of the largest instances fit into a frame, together with their members.
    private static final int PART_SIZE = 16;

    /// A stream that waits for a change holds only the listing, because the other services change meanwhile.
    private record Position(Catalog catalog, Listing listing) {}

    private record Listing(List<ServiceInstance> instances, List<CatalogMember> members) {

        int size() {
            return Math.max(instances.size(), members.size());
        }
    }

    private final Session session;
    private final Request.Catalog request;
    private final Executor loop;

    /// Outlasts the heartbeats while the node is not ready.
    private @Nullable CompletableFuture<Catalog> reading;

    private @Nullable Reclaimable<Position> position;
    private int sent;
    private boolean isClosed;

    CatalogStream(Session session, Request.Catalog request, Executor loop) {
        this.session = session;
        this.request = request;
        this.loop = loop;
    }

    CompletableFuture<CatalogBatch> next() {
        Position held;
        try {
            held = position == null ? null : position.get();
        } catch (NodeException reclaimed) {
            return CompletableFuture.failedFuture(reclaimed);
        }
        if (held == null) {
            return read(null);
        }
        Listing current = held.listing();
        if (reading != null) {
            return read(current);
        } else if (sent < current.size()) {
            return CompletableFuture.completedFuture(nextPart(current));
        }
        Catalog known = held.catalog();
        CompletableFuture<Catalog> change = request.service().isEmpty()
                ? session.services().awaitChange(known)
                : session.services().awaitChange(known, request.service());
        // The new read checks the rights again. A client that has lost them must get an error, not an empty list.
        return change.completeOnTimeout(null, ClientHandler.HEARTBEAT_SECONDS, TimeUnit.SECONDS)
                .thenComposeAsync(changed -> read(current), loop);
    }

    private CompletableFuture<CatalogBatch> read(@Nullable Listing previous) {
        if (isClosed) {
            return CompletableFuture.completedFuture(CatalogBatch.HEARTBEAT);
        }
        if (reading == null) {
            reading =
                    request.listsMembers() ? readMembers() : session.services().discover(request.service());
        }
        return reading.thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), ClientHandler.HEARTBEAT_SECONDS, TimeUnit.SECONDS)
                .thenApplyAsync(
                        result -> result.map(newest -> beginList(newest, previous))
                                .orElse(CatalogBatch.HEARTBEAT),
                        loop);
    }

    /// Does not wait, because operators list the members to learn why a node is not ready.
    private CompletableFuture<Catalog> readMembers() {
        return session.isReady()
                ? session.services().catalog()
                : CompletableFuture.failedFuture(new NodeException(ErrorCode.NOT_READY, "the node is not ready"));
    }

    private CatalogBatch beginList(Catalog newest, @Nullable Listing previous) {
        List<ServiceInstance> newInstances =
                request.listsMembers() ? List.of() : newest.instancesOrAll(request.service());
        List<CatalogMember> newMembers = request.listsMembers() ? newest.members() : List.of();
        boolean isUnchanged =
                previous != null && newInstances.equals(previous.instances()) && newMembers.equals(previous.members());
        Listing current = new Listing(newInstances, newMembers);
        reading = null;
        position = new Reclaimable<>(new Position(newest, current));
        if (isUnchanged) {
            return CatalogBatch.HEARTBEAT;
        }
        sent = 0;
        return nextPart(current);
    }

    private CatalogBatch nextPart(Listing current) {
        int from = sent;
        sent += PART_SIZE;
        boolean completes = sent >= current.size();
        return new CatalogBatch(
                part(current.instances(), from),
                part(current.members(), from),
                completes,
                completes && !request.follows());
    }

    private static <T> List<T> part(List<T> all, int from) {
        return List.copyOf(all.subList(Math.min(from, all.size()), Math.min(from + PART_SIZE, all.size())));
    }

    /// A wait for a change ends by itself at the next heartbeat.
    void close() {
        isClosed = true;
        if (reading != null) {
            reading.cancel(false);
        }
    }
}
