package dev.rumor.http.api;

import dev.rumor.api.Catalog;
import dev.rumor.api.NodeException;
import dev.rumor.api.Reclaimable;
import dev.rumor.api.Services;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.json.ServiceJson;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.StreamedBody;
import dev.rumor.http.Worker;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Lists instances and checks, and follows the instances.
@NullMarked
final class ServiceEndpoint {

    private final Sessions sessions;

    ServiceEndpoint(Sessions sessions) {
        this.sessions = sessions;
    }

    ApiResponse instances(ApiRequest request) {
        InstanceQuery query = InstanceQuery.of(request);
        Services services = sessions.of(request).services();
        return ApiResponse.after(
                services.discover(query.service()),
                catalog -> request.prefers(ApiResponse.EVENT_STREAM, ApiResponse.JSON)
                        ? new ApiResponse.Streamed(ApiResponse.EVENT_STREAM, new Changes(services, query, catalog))
                        : JsonArrays.response(query.select(catalog), ServiceJson::instance));
    }

    ApiResponse checks(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).services().local(),
                local -> JsonArrays.response(local.checks(), ServiceJson::check));
    }

    ApiResponse summary(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).services().discover(""),
                catalog -> Worker.RESPONSES.respond(() -> ApiResponse.json(CatalogSummary.of(catalog))));
    }

    /// Each event has all selected instances, so a slow client skips states, and needs no cursor to reconnect.
    private final class Changes implements StreamedBody {

        private final Services services;
        private final InstanceQuery query;

        private record Sent(Catalog catalog, List<ServiceInstance> instances) {}

        /// Has no catalogue while the client reads an event.
        private CompletableFuture<Catalog> latest;

        private @Nullable Reclaimable<Sent> sent;

        Changes(Services services, InstanceQuery query, Catalog first) {
            this.services = services;
            this.query = query;
            latest = CompletableFuture.completedFuture(first);
        }

        @Override
        public void next(Consumer<Supplier<Part>> receiver) {
            Sent last = sent == null ? null : sent.get();
            List<ServiceInstance> known = last == null ? null : last.instances();
            sent = null;
            if (last != null) {
                latest = query.service().isEmpty()
                        ? services.awaitChange(last.catalog())
                        : services.awaitChange(last.catalog(), query.service());
            }
            latest.whenComplete((catalog, failure) -> receiver.accept(() -> {
                if (failure != null) {
                    throw NodeException.of(failure);
                }
                return part(catalog, known);
            }));
        }

        private Part part(Catalog catalog, @Nullable List<ServiceInstance> known) {
            List<ServiceInstance> instances = query.select(catalog);
            boolean isUnchanged = instances.equals(known);
            sent = new Reclaimable<>(new Sent(catalog, instances));
            latest = new CompletableFuture<>();
            // Each part delays the comment that keeps the connection open, so a part must not be empty.
            return isUnchanged
                    ? new Part(List.of(Piece.COMMENT), 0, false)
                    : JsonArrays.event(instances, ServiceJson::instance);
        }

        @Override
        public boolean isAlive() {
            return sessions.isNodeAlive();
        }

        @Override
        public void close() {
            latest.cancel(false);
        }
    }
}
