package dev.rumor.consul.catalog;

import static dev.rumor.consul.syntax.JsonShape.TEXTS;

import dev.rumor.api.Catalog;
import dev.rumor.api.Services;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.index.ContentHash;
import dev.rumor.consul.index.IndexKind;
import dev.rumor.consul.index.Indexes;
import dev.rumor.consul.index.Numbering;
import dev.rumor.consul.query.BlockingQueries;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.QueryResult;
import dev.rumor.consul.query.ResultCache;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.http.HttpError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Serves `/catalog` and `/health` with blocking queries and cached results.
public final class CatalogRoutes {

    /// The part of the catalogue on which a result depends.
    private enum Scope {
        SERVICE,
        NODES,
        ALL
    }

    private record Key(String path, RowSelection selection, List<Rights.Rule> rights, IndexKind kind) {}

    private static final long MAX_CACHE_BYTES = 64 << 20;
    private static final Object NO_SERVICE = new Object();

    private final RouteTable routes;
    private final BlockingQueries queries;
    private final String datacenter;
    private final ResultCache cache =
            new ResultCache(Math.min(MAX_CACHE_BYTES, Runtime.getRuntime().maxMemory() / 16));

    private CatalogRoutes(RouteTable routes, BlockingQueries queries, String datacenter) {
        this.routes = routes;
        this.queries = queries;
        this.datacenter = datacenter;
    }

    public static void addTo(RouteTable routes, BlockingQueries queries, String datacenter) {
        CatalogRoutes catalog = new CatalogRoutes(routes, queries, datacenter);
        catalog.add("/health/service/**", Scope.SERVICE, CatalogQuery::health);
        catalog.add("/health/checks/**", Scope.SERVICE, CatalogQuery::checksOfService);
        catalog.add("/health/node/**", Scope.ALL, CatalogQuery::checksOfNode);
        catalog.add("/health/state/**", Scope.ALL, CatalogQuery::checksInState);
        catalog.add("/catalog/services", Scope.ALL, CatalogQuery::services);
        catalog.add("/catalog/service/**", Scope.SERVICE, CatalogQuery::service);
        catalog.add("/catalog/nodes", Scope.NODES, CatalogQuery::nodes);
        catalog.add("/catalog/node/**", Scope.ALL, CatalogQuery::node);
        catalog.add("/catalog/node-services/**", Scope.ALL, CatalogQuery::nodeServices);
        routes.get("/catalog/datacenters", _ -> TEXTS.response(List.of(datacenter)));
    }

    private void add(String path, Scope scope, Function<CatalogQuery, QueryResult> compute) {
        routes.getFiltered(path, request -> {
            if (path.endsWith("**") && request.name().isEmpty()) {
                throw HttpError.invalid("missing name: use /v1" + path.replace("**", "NAME"));
            }
            return queries.answer(request, new Question(request, scope, compute));
        });
    }

    private final class Question implements BlockingQueries.Query {

        private final ConsulRequest request;
        private final Scope scope;
        private final Function<CatalogQuery, QueryResult> compute;
        private final RowSelection selection;

        /// Equal for all clients that see the whole result.
        private final List<Rights.Rule> rights;

        Question(ConsulRequest request, Scope scope, Function<CatalogQuery, QueryResult> compute) {
            this.request = request;
            this.scope = scope;
            this.compute = compute;
            this.selection = RowSelection.of(request);
            boolean isShared = scope == Scope.NODES
                    || scope == Scope.SERVICE && request.rights().allows(Rights.Action.DISCOVER, request.name());
            this.rights = isShared ? Rights.ALL.rules() : request.rights().rules();
        }

        @Override
        public long id() {
            Rights client = request.rights();
            return client.equals(Rights.ALL) ? resultId() : ContentHash.add(question(), client.name());
        }

        private long question() {
            long path = ContentHash.add(request.route().hashCode(), request.name());
            return ContentHash.add(path, selection.hashCode());
        }

        private long resultId() {
            long question = question();
            // Most reads see the whole result, and need not hash the rules.
            return rights.equals(Rights.ALL.rules()) ? ContentHash.add(question, 1) : ContentHash.add(question, rights);
        }

        @Override
        public CompletableFuture<BlockingQueries.Reading> read(IndexKind kind) {
            Services services = request.session().services();
            return services.catalog()
                    .thenCompose(catalog -> result(catalog, kind)
                            .thenApply(result -> new BlockingQueries.Reading(
                                    result,
                                    () -> scope == Scope.SERVICE
                                            ? services.awaitChange(catalog, request.name())
                                            : services.awaitChange(catalog))));
        }

        /// The catalogue contains only the services that the client may discover. A result is shared only for the
        /// same source object, so it never reveals other services. The rights only keep the entries apart.
        private CompletableFuture<QueryResult> result(Catalog catalog, IndexKind kind) {
            Object source = switch (scope) {
                case SERVICE ->
                    catalog.service(request.name()).map(Object.class::cast).orElse(NO_SERVICE);
                case NODES -> catalog.nodes();
                case ALL -> catalog;
            };
            return cache.get(new Key(request.route(), selection, rights, kind), source, () -> {
                Numbering numbering = queries.indexes().numbering(kind, Indexes.Source.CATALOG, catalog.revision());
                numbering.detach();
                CatalogVersions versions = new CatalogVersions(numbering, resultId());
                return selection
                        .worker()
                        .run(() -> compute.apply(new CatalogQuery(
                                catalog,
                                selection,
                                new CatalogShapes(datacenter, versions, new ExternalFields(catalog)),
                                versions)));
            });
        }
    }
}
