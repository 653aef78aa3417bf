package dev.rumor.http.api;

import dev.rumor.api.Catalog;
import dev.rumor.api.Session;
import dev.rumor.client.Address;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Lists instances and members for the `http_sd_configs` of Prometheus. Critical instances and absent members are
/// targets too, so that `up` reports them.
///
/// @param ownAddress of the HTTP interface of this node
@NullMarked
record PrometheusTargets(Sessions sessions, Address ownAddress) {

    ApiResponse services(ApiRequest request) {
        InstanceQuery query = InstanceQuery.of(request);
        return ApiResponse.after(
                sessions.of(request).services().discover(query.service()),
                catalog -> JsonArrays.response(
                        query.select(catalog).stream()
                                .filter(each -> each.port() != 0)
                                .toList(),
                        PrometheusTargets::instance));
    }

    /// Needs no right, like the member list.
    ApiResponse members(ApiRequest request) {
        Session session = sessions.of(request);
        return ApiResponse.after(
                session.services().catalog(),
                catalog -> ApiResponse.after(session.overview(), node -> members(catalog, node)));
    }

    private ApiResponse members(Catalog catalog, Session.Overview node) {
        List<Map.Entry<CatalogMember, Address>> targets = new ArrayList<>();
        for (CatalogMember member : catalog.members()) {
            // A loopback address of another host would lead Prometheus to the wrong daemon.
            boolean isOnThisHost = member.address().equals(catalog.self().address()) || isLoopback(member.address());
            listener(member, node)
                    .map(each -> each.host().matches("[0.:]+") ? new Address(member.address(), each.port()) : each)
                    .filter(each -> isOnThisHost || !isLoopback(each.host()))
                    .ifPresent(each -> targets.add(Map.entry(member, each)));
        }
        return JsonArrays.response(targets, each -> group(each.getValue(), labels(each.getKey())));
    }

    private Optional<Address> listener(CatalogMember member, Session.Overview node) {
        if (member.name().equals(node.status().name())) {
            return Optional.of(ownAddress);
        }
        try {
            return Optional.ofNullable(node.httpAddresses().get(member.name())).map(Address::parse);
        } catch (IllegalArgumentException invalid) {
            return Optional.empty(); // one member must not hide the others
        }
    }

    private static boolean isLoopback(String host) {
        return host.matches("(?i)localhost|127\\.[0-9.]+|[0:]+1");
    }

    private static JsonObject instance(ServiceInstance instance) {
        Map<String, String> labels = labels(instance.member());
        labels.put("service", instance.name());
        labels.put("service_id", instance.id());
        labels.put("health", instance.status().label());
        labels.put("tags", "," + String.join(",", instance.definition().tags()) + ",");
        addPairs(labels, "service_metadata_", instance.definition().meta());
        return group(new Address(instance.address(), instance.port()), labels);
    }

    private static Map<String, String> labels(CatalogMember member) {
        Map<String, String> labels = new TreeMap<>();
        labels.put("member", member.name());
        labels.put("member_absent", Boolean.toString(member.isAbsent()));
        addPairs(labels, "member_tag_", member.tags());
        return labels;
    }

    /// Prometheus 2 refuses the whole response if the name of a label has other characters.
    private static void addPairs(Map<String, String> labels, String prefix, Map<String, String> pairs) {
        pairs.forEach((name, value) -> labels.put(prefix + name.replaceAll("\\W", "_"), value));
    }

    private static JsonObject group(Address target, Map<String, String> labels) {
        JsonObject json = new JsonObject();
        labels.forEach((name, value) -> json.put("__meta_rumor_" + name, value));
        return new JsonObject().put("targets", List.of(target.toString())).put("labels", json);
    }
}
