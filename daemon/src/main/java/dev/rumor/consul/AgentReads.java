package dev.rumor.consul;

import dev.rumor.api.Services;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.consul.index.ContentHash;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Lists the instances and checks of this member. Unlike the catalogue, they have the latest output of each check.
record AgentReads(String node, Services.Local local, RowSelection selection) {

    static void addTo(ConsulRoutes routes) {
        routes.getFiltered("/agent/services", request -> read(request, AgentReads::services));
        routes.getFiltered("/agent/checks", request -> read(request, AgentReads::checks));
        routes.get("/agent/service/**", request -> {
            // Without this check, a client that deregisters with GET would read the 404 as "already removed".
            if (request.name().matches("register|(deregister|maintenance)/.*")) {
                throw HttpError.withStatus(405, "method GET not allowed: use PUT");
            }
            if (!request.parameter("hash").isEmpty()) {
                throw Unsupported.error("this path cannot wait for a hash; watch /v1/health/service/NAME");
            }
            return read(request, AgentReads::service);
        });
    }

    static ApiResponse read(ConsulRequest request, Function<AgentReads, ApiResponse> answer) {
        Services services = request.session().services();
        RowSelection selection = RowSelection.of(request);
        // The worker requests the list, so that the waiting requests do not hold one list each.
        return ApiResponse.after(services.catalog(), catalog -> {
            String node = catalog.self().name();
            return selection
                    .worker()
                    .respond(() ->
                            answer.apply(new AgentReads(node, services.local().join(), selection)));
        });
    }

    private ApiResponse services() {
        return byId(CatalogShapes.AGENT_SERVICE, local.services().stream(), ServiceDefinition::id);
    }

    private ApiResponse checks() {
        return byId(CatalogShapes.CHECK, checkRows(), row -> row.state().id());
    }

    Stream<CheckRow> checkRows() {
        Map<String, ServiceDefinition> owners = new HashMap<>();
        local.services().forEach(service -> owners.put(service.id(), service));
        return local.checks().stream().map(check -> {
            ServiceDefinition owner = owners.get(check.serviceId());
            return owner == null
                    ? new CheckRow(node, check, "", List.of(), Instant.EPOCH)
                    : new CheckRow(node, check, owner.name(), owner.tags(), Instant.EPOCH);
        });
    }

    private ApiResponse service() {
        ServiceDefinition service = local.services().stream()
                .filter(each -> each.id().equals(selection.name()))
                .findFirst()
                .orElseThrow(() -> new HttpError(
                        ErrorCode.NOT_KNOWN, "unknown service ID: /v1/agent/services lists those of this member"));
        String hash = Long.toHexString(ContentHash.add(0, CatalogShapes.AGENT_SERVICE.encode(service)));
        byte[] body =
                CatalogShapes.agentService().text("ContentHash", _ -> hash).encode(service);
        return new ApiResponse.Full(200, ApiResponse.JSON, Map.of("X-Consul-Contenthash", hash), body);
    }

    private <T> ApiResponse byId(JsonShape<T> shape, Stream<T> rows, Function<T, String> id) {
        Map<String, T> selected = new HashMap<>();
        selection.filtered(shape, rows).forEach(row -> selected.put(id.apply(row), row));
        return new JsonShape.MapOf<>(shape).response(selected);
    }
}
