package dev.rumor.tcp.clients;

import dev.rumor.api.CatalogBatch;
import dev.rumor.api.ServiceChange;
import dev.rumor.api.Services;
import dev.rumor.api.Session;
import dev.rumor.wire.clients.Request;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Translates the requests of one client about services. It belongs to the event loop of the connection.
@NullMarked
final class ServiceHandler {

    private final Session session;
    private final Executor loop;
    private @Nullable CatalogStream stream;

    ServiceHandler(Session session, Executor loop) {
        this.session = session;
        this.loop = loop;
    }

    /// The result of a removal is whether the instance or the check existed. Other changes have no result.
    static CompletableFuture<?> apply(ServiceChange change, Services services) {
        return switch (change) {
            case ServiceChange.Register register -> services.register(register.service());
            case ServiceChange.Deregister deregister -> services.deregister(deregister.id());
            case ServiceChange.AddCheck add -> services.addCheck(add.check());
            case ServiceChange.RemoveCheck remove -> services.removeCheck(remove.id());
            case ServiceChange.UpdateCheck update ->
                services.updateCheck(update.id(), update.status(), update.output());
            case ServiceChange.Maintenance mode -> services.maintenance(mode.id(), mode.isEnabled(), mode.reason());
        };
    }

    /// Returns the next part of the answer. Call [#endRead] before another request.
    CompletableFuture<CatalogBatch> next(Request.Catalog request) {
        if (stream == null) {
            stream = new CatalogStream(session, request, loop);
        }
        return stream.next();
    }

    void endRead() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }
}
