package dev.rumor.consul.catalog;

import static dev.rumor.consul.syntax.JsonShape.TEXTS;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.Catalog;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceInstance;
import dev.rumor.consul.index.ContentHash;
import dev.rumor.consul.query.QueryResult;
import dev.rumor.consul.syntax.JsonBytes;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.consul.syntax.ObjectShape;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Computes the results of `/catalog` and `/health`. Nodes with the same catalogue produce the same bytes, and
/// therefore the same portable index.
record CatalogQuery(Catalog catalog, RowSelection selection, CatalogShapes shapes, CatalogVersions versions) {

    private static final Comparator<ServiceInstance> BY_ID =
            Comparator.comparing(ServiceInstance::id, String.CASE_INSENSITIVE_ORDER);

    /// The limit of a response allows for three times its size, and a tag in a set needs about 90 bytes.
    private static final int TAG_BYTES = 30;

    QueryResult health() {
        boolean onlyPassing = selection.wantsOnlyPassing();
        List<ServiceInstance> rows = new ArrayList<>();
        instances().filter(selection::hasTags).forEach(each -> {
            if (!onlyPassing || each.status() == CheckStatus.PASSING) {
                rows.add(each);
            } else {
                // A check can fail and pass again without a write, and must then have a new index.
                CheckRow.affecting(each).forEach(shapes.versionOfCheck::apply);
            }
        });
        return list(shapes.health, rows.stream(), serviceWritten());
    }

    QueryResult service() {
        return list(shapes.flat, instances().filter(selection::hasTags), serviceWritten());
    }

    QueryResult checksOfService() {
        return checks(instances().flatMap(CheckRow::ofInstance), serviceWritten());
    }

    QueryResult checksOfNode() {
        return checks(checksOf(catalog.node(selection.name()).stream(), instancesOfNode()), catalog.written());
    }

    QueryResult checksInState() {
        String state = selection.name();
        Stream<CheckRow> rows = checksOf(selectedNodes(), allInstances())
                .filter(row ->
                        state.equals("any") || row.state().status().label().equals(state));
        return checks(rows, catalog.written());
    }

    QueryResult nodes() {
        Instant written = catalog.nodes().stream()
                .map(CatalogMember::written)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        return list(shapes.node, selectedNodes().sorted(selection.byNode(catalog, CatalogMember::name)), written);
    }

    /// The index also covers the instances, because clients watch this list to learn about any registration.
    QueryResult services() {
        Map<String, Set<String>> tags = new HashMap<>();
        long hash = 0;
        long bytes = 0;
        for (ServiceInstance each : selection.filtered(shapes.flat, allInstances())) {
            Set<String> ofService = tags.computeIfAbsent(each.name(), _ -> new TreeSet<>());
            for (String tag : each.definition().tags()) {
                bytes += ofService.add(tag) ? TAG_BYTES + tag.length() : 0;
            }
            JsonBytes.checkSize(bytes);
            hash = ContentHash.add(hash, each.member().name() + " " + each.address() + " " + each.definition());
        }
        Map<String, List<String>> lists = new HashMap<>();
        tags.forEach((name, set) -> lists.put(name, List.copyOf(set)));
        return QueryResult.json(new JsonShape.MapOf<>(TEXTS).encode(lists), versions.ofResult(hash, catalog.written()));
    }

    QueryResult node() {
        Map<String, ServiceInstance> byId = new HashMap<>();
        selection.filtered(shapes.service, instancesOfNode()).forEach(each -> byId.put(each.id(), each));
        return nodeWith(new JsonShape.MapOf<>(shapes.service), byId, "null");
    }

    QueryResult nodeServices() {
        List<ServiceInstance> rows =
                selection.filtered(shapes.service, instancesOfNode().sorted(BY_ID));
        return nodeWith(new JsonShape.ListOf<>(shapes.service), rows, "{\"Node\":null,\"Services\":null}");
    }

    private <T> QueryResult nodeWith(JsonShape<T> shape, T services, String ifUnknown) {
        JsonShape<CatalogMember> node = new ObjectShape<CatalogMember>()
                .output("Node", shapes.node, member -> member)
                .output("Services", shape, _ -> services);
        byte[] body = catalog.node(selection.name()).map(node::encode).orElse(ifUnknown.getBytes(UTF_8));
        return result(body, catalog.written());
    }

    private Stream<CatalogMember> selectedNodes() {
        return catalog.nodes().stream().filter(selection::hasNodeMeta);
    }

    private Stream<ServiceInstance> instances() {
        Comparator<ServiceInstance> byNode =
                selection.byNode(catalog, each -> each.member().name());
        return catalog.instances(selection.name()).stream()
                .filter(each -> selection.hasNodeMeta(each.member()))
                .sorted(byNode.thenComparing(BY_ID));
    }

    private Stream<ServiceInstance> allInstances() {
        return catalog.services().stream()
                .flatMap(service -> service.instances().stream())
                .filter(each -> selection.hasNodeMeta(each.member()));
    }

    private Stream<ServiceInstance> instancesOfNode() {
        return catalog.node(selection.name()).map(catalog::instancesOf).orElse(List.of()).stream();
    }

    private Instant serviceWritten() {
        return catalog.service(selection.name()).map(Catalog.Service::written).orElse(Instant.EPOCH);
    }

    private static Stream<CheckRow> checksOf(Stream<CatalogMember> members, Stream<ServiceInstance> instances) {
        return Stream.concat(members.flatMap(CheckRow::ofMember), instances.flatMap(CheckRow::ofInstance));
    }

    private QueryResult checks(Stream<CheckRow> rows, Instant written) {
        Comparator<CheckRow> order = selection.byNode(catalog, CheckRow::node).thenComparing(CheckRow.ORDER);
        return list(shapes.check, rows.sorted(order), written);
    }

    private <T> QueryResult list(JsonShape<T> shape, Stream<T> rows, Instant written) {
        return result(new JsonShape.ListOf<>(shape).encode(selection.filtered(shape, rows)), written);
    }

    private QueryResult result(byte[] body, Instant written) {
        return QueryResult.json(body, versions.ofResult(ContentHash.add(0, body), written));
    }
}
