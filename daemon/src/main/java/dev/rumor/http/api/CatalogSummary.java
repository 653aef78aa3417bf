package dev.rumor.http.api;

import dev.rumor.api.Catalog;
import dev.rumor.api.ExternalNode;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.json.ServiceJson;
import dev.rumor.client.text.JsonObject;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The number of instances of each service and the failing checks, for the dashboard.
@NullMarked
final class CatalogSummary {

    private static final int MAX_ROWS = 500;

    private CatalogSummary() {}

    static JsonObject of(Catalog catalog) {
        Stream<JsonObject> ofMembers = catalog.nodes().stream().flatMap(each -> failing(each, each.checks()));
        Stream<JsonObject> ofInstances = catalog.services().stream()
                .flatMap(service -> service.instances().stream())
                .flatMap(each -> failing(each.member(), each.checks()));
        List<JsonObject> failing =
                Stream.concat(ofMembers, ofInstances).limit(MAX_ROWS + 1).toList();
        return new JsonObject()
                .put("isolated", catalog.isIsolated())
                .put("services", listed(catalog).map(CatalogSummary::counts).toList())
                .put("failing", failing.stream().limit(MAX_ROWS).toList())
                .put("truncated", Math.max(catalog.services().size(), failing.size()) > MAX_ROWS);
    }

    /// A list that is cut must not hide the failing services.
    private static Stream<Catalog.Service> listed(Catalog catalog) {
        if (catalog.services().size() <= MAX_ROWS) {
            return catalog.services().stream();
        }
        Predicate<Catalog.Service> fails =
                service -> service.instances().stream().anyMatch(each -> each.status() == CheckStatus.CRITICAL);
        return Stream.concat(
                        catalog.services().stream().filter(fails),
                        catalog.services().stream().filter(fails.negate()))
                .limit(MAX_ROWS);
    }

    private static Stream<JsonObject> failing(CatalogMember member, List<CheckState> checks) {
        return checks.stream()
                .filter(check -> check.status() != CheckStatus.PASSING)
                .map(check -> ServiceJson.check(check).put("member", member.name()));
    }

    private static JsonObject counts(Catalog.Service service) {
        JsonObject json = new JsonObject().put("name", service.name());
        for (CheckStatus status : CheckStatus.values()) {
            json.put(
                    status.label(),
                    service.instances().stream()
                            .filter(each -> each.status() == status)
                            .count());
        }
        return json.put(
                "unchecked",
                service.instances().stream().filter(CatalogSummary::isUnchecked).count());
    }

    private static boolean isUnchecked(ServiceInstance instance) {
        return instance.status() == CheckStatus.PASSING
                && Stream.concat(instance.checks().stream(), instance.member().checks().stream())
                        .allMatch(check -> check.kind().equals(ExternalNode.Check.KIND));
    }
}
