package dev.rumor.consul.catalog;

import dev.rumor.api.ExternalNode;
import dev.rumor.api.Services;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.consul.definitions.DefinitionJson;
import dev.rumor.consul.definitions.StatedCheckJson;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/// Changes external nodes, with their instances and checks.
public record CatalogWrites(JsonFields json, Services services) {

    public static void addTo(RouteTable routes) {
        add(routes, "/catalog/register", CatalogWrites::register);
        add(routes, "/catalog/deregister", CatalogWrites::deregister);
    }

    private static void add(RouteTable routes, String path, Function<CatalogWrites, CompletableFuture<?>> write) {
        routes.put(path, request -> {
            try {
                JsonFields json = JsonFields.parse(request.body());
                routes.checkDatacenter(json.text("Datacenter"));
                DefinitionJson.requireDefaultNamespace(json);
                CatalogWrites catalog = new CatalogWrites(json, request.reader().services());
                return ApiResponse.after(write.apply(catalog), _ -> JsonShape.BOOLEAN.response(true));
            } catch (IllegalArgumentException invalid) {
                throw HttpError.invalid(String.valueOf(invalid.getMessage()));
            }
        });
    }

    private CompletableFuture<?> register() {
        ExternalNode node = new ExternalNode(
                json.text("Node"),
                json.text("ID"),
                json.text("Address"),
                json.textMap("TaggedAddresses"),
                json.textMap("NodeMeta"));
        List<ExternalNode.Check> checks = Stream.concat(
                        json.objects("Checks").stream(), Stream.of(json.object("Check")))
                .filter(check -> !check.isZero())
                .map(check -> StatedCheckJson.read(check, node.name()))
                .toList();
        Optional<ServiceDefinition> service = Optional.of(json.object("Service"))
                .filter(each -> !each.isZero())
                .map(CatalogWrites::service);
        boolean keepsNode = json.flag("SkipNodeUpdate");
        json.refuseOthers(
                "a registration has Node, ID, Address, TaggedAddresses, NodeMeta, SkipNodeUpdate, Service, Check and"
                        + " Checks",
                "WriteRequest",
                "Token");
        return services.registerExternal(new ExternalNode.Update(node, keepsNode, service, checks));
    }

    /// Programs that copy an instance from an answer also send its indexes.
    private static ServiceDefinition service(JsonFields json) {
        ServiceDefinition service = DefinitionJson.instance(json, "Service");
        json.refuseOthers(
                "an external service has Service, ID, Address, TaggedAddresses, Port, Tags, Meta and Weights",
                "CreateIndex",
                "ModifyIndex",
                "ContentHash",
                "Datacenter");
        return service;
    }

    private CompletableFuture<?> deregister() {
        String node = ExternalNode.parseName(json.text("Node"));
        // A misspelt field would remove the whole node.
        json.refuseOthers(
                "a removal has Node, and ServiceID or CheckID",
                "ServiceID",
                "CheckID",
                "Address",
                "WriteRequest",
                "Token");
        return services.deregisterExternal(node, json.text("ServiceID"), json.text("CheckID"));
    }
}
