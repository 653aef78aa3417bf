package dev.rumor.consul.agent;

import dev.rumor.api.Catalog;
import dev.rumor.api.Services;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.consul.catalog.CatalogShapes;
import dev.rumor.consul.catalog.CheckRow;
import dev.rumor.consul.catalog.RowSelection;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.consul.syntax.ObjectShape;
import dev.rumor.http.ApiResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Lists the instances and checks of this member. Unlike the catalogue, they have the latest output of each check.
///
/// @param catalog not newer than `local`
public record AgentReads(Catalog catalog, Services.Local local, RowSelection selection) {

    public static void addTo(RouteTable routes, String datacenter) {
        JsonShape<ServiceDefinition> shape = serviceShape(datacenter);
        routes.getFiltered("/agent/services", request -> read(request, agent -> agent.services(shape)));
        routes.getFiltered("/agent/checks", request -> read(request, AgentReads::checks));
        routes.get("/agent/service/**", request -> AgentService.answer(request, datacenter));
    }

    static ObjectShape<ServiceDefinition> serviceShape(String datacenter) {
        return CatalogShapes.agentService().text("Datacenter", _ -> datacenter);
    }

    static ApiResponse read(ConsulRequest request, Function<AgentReads, ApiResponse> answer) {
        Services services = request.session().services();
        RowSelection selection = RowSelection.of(request);
        // The worker requests the list, so that the waiting requests do not hold one list each.
        return ApiResponse.after(
                services.catalog(),
                catalog -> selection
                        .worker()
                        .respond(() -> answer.apply(
                                new AgentReads(catalog, services.local().join(), selection))));
    }

    private ApiResponse services(JsonShape<ServiceDefinition> shape) {
        return byId(shape, local.services().stream(), ServiceDefinition::id);
    }

    private ApiResponse checks() {
        return byId(CatalogShapes.CHECK, checkRows(), row -> row.state().id());
    }

    Stream<CheckRow> checkRows() {
        String node = catalog.self().name();
        Map<String, ServiceDefinition> owners = new HashMap<>();
        local.services().forEach(service -> owners.put(service.id(), service));
        return local.checks().stream().map(check -> {
            ServiceDefinition owner = owners.get(check.serviceId());
            return owner == null
                    ? new CheckRow(node, check, "", List.of(), Instant.EPOCH)
                    : new CheckRow(node, check, owner.name(), owner.tags(), Instant.EPOCH);
        });
    }

    private <T> ApiResponse byId(JsonShape<T> shape, Stream<T> rows, Function<T, String> id) {
        Map<String, T> selected = new HashMap<>();
        selection.filtered(shape, rows).forEach(row -> selected.put(id.apply(row), row));
        return new JsonShape.MapOf<>(shape).response(selected);
    }
}
