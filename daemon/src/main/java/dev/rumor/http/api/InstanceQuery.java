package dev.rumor.http.api;

import dev.rumor.api.Catalog;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.ServiceLimits;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.HttpError;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The instances that a request selects.
///
/// @param service empty for all services
@NullMarked
record InstanceQuery(String service, Optional<String> tag, boolean isHealthyOnly) {

    static InstanceQuery of(ApiRequest request) {
        boolean isHealthyOnly = KeyEndpoint.flag(request, "healthy");
        String service = request.pathParameters().isEmpty()
                ? ""
                : HttpError.parse(
                        ServiceLimits::serviceName, request.pathParameters().getFirst());
        return new InstanceQuery(service, request.parameter("tag"), isHealthyOnly);
    }

    List<ServiceInstance> select(Catalog catalog) {
        return (service.isEmpty() ? catalog.services().stream() : catalog.service(service).stream())
                .flatMap(each -> (isHealthyOnly ? each.healthy() : each.instances()).stream())
                .filter(each -> tag.isEmpty() || each.definition().tags().contains(tag.get()))
                .toList();
    }
}
