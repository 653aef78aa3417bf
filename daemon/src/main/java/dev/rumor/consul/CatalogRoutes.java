package dev.rumor.consul;

import static dev.rumor.consul.JsonShape.TEXTS;

import dev.rumor.api.Catalog;
import dev.rumor.api.Services;
import dev.rumor.client.security.Rights;
import dev.rumor.http.HttpError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Serves `/catalog` and `/health` with blocking queries and cached results.
final class CatalogRoutes {

    /// The part of the catalogue on which a result depends.
    private enum Scope {
        SERVICE,
        MEMBERS,
        ALL
    }

    private record Key(String path, RowSelection selection, List<Rights.Rule> rights) {}

    private static final long MAX_CACHE_BYTES = 64 << 20;
    private static final Object NO_SERVICE = new Object();

    private final ConsulRoutes routes;
    private final BlockingQueries queries;
    private final CatalogShapes shapes;
    private final ResultCache cache =
            new ResultCache(Math.min(MAX_CACHE_BYTES, Runtime.getRuntime().maxMemory() / 16));

    private CatalogRoutes(ConsulRoutes routes, BlockingQueries queries, String datacenter) {
        this.routes = routes;
        this.queries = queries;
        this.shapes = new CatalogShapes(datacenter);
    }

    static void addTo(ConsulRoutes routes, BlockingQueries queries, String datacenter) {
        CatalogRoutes catalog = new CatalogRoutes(routes, queries, datacenter);
        catalog.add("/health/service/**", Scope.SERVICE, CatalogQuery::health);
        catalog.add("/health/checks/**", Scope.SERVICE, CatalogQuery::checksOfService);
        catalog.add("/health/node/**", Scope.ALL, CatalogQuery::checksOfNode);
        catalog.add("/health/state/**", Scope.ALL, CatalogQuery::checksInState);
        catalog.add("/catalog/services", Scope.ALL, CatalogQuery::services);
        catalog.add("/catalog/service/**", Scope.SERVICE, CatalogQuery::service);
        catalog.add("/catalog/nodes", Scope.MEMBERS, CatalogQuery::nodes);
        catalog.add("/catalog/node/**", Scope.ALL, CatalogQuery::node);
        catalog.add("/catalog/node-services/**", Scope.ALL, CatalogQuery::nodeServices);
        routes.get("/catalog/datacenters", _ -> TEXTS.response(List.of(datacenter)));
    }

    private void add(String path, Scope scope, Function<CatalogQuery, QueryResult> compute) {
        routes.getFiltered(path, request -> {
            if (path.endsWith("**") && request.name().isEmpty()) {
                throw HttpError.invalid("missing name: use /v1" + path.replace("**", "NAME"));
            }
            Services services = request.session().services();
            return queries.answer(
                    request,
                    () -> services.catalog()
                            .thenCompose(catalog -> result(request, catalog, scope, compute)
                                    .thenApply(result -> new BlockingQueries.Reading(
                                            result,
                                            () -> scope == Scope.SERVICE
                                                    ? services.awaitChange(catalog, request.name())
                                                    : services.awaitChange(catalog)))));
        });
    }

    /// The catalogue contains only the services that the client may discover. A result is shared only for the same
    /// source object, so it never reveals other services. The rights in the key only keep the entries apart.
    private CompletableFuture<QueryResult> result(
            ConsulRequest request, Catalog catalog, Scope scope, Function<CatalogQuery, QueryResult> compute) {
        Object source = switch (scope) {
            case SERVICE ->
                catalog.service(request.name()).map(Object.class::cast).orElse(NO_SERVICE);
            case MEMBERS -> catalog.members();
            case ALL -> catalog;
        };
        boolean isShared = scope != Scope.ALL && source != NO_SERVICE;
        RowSelection selection = RowSelection.of(request);
        Key key = new Key(
                request.route(),
                selection,
                isShared ? List.of() : request.rights().rules());
        return cache.get(
                key, source, selection.worker(), () -> compute.apply(new CatalogQuery(catalog, selection, shapes)));
    }
}
