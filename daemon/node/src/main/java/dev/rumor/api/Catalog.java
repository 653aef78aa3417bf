package dev.rumor.api;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceInstance;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The members and services of one moment, without the services that the client may not discover. It is immutable,
/// and any thread can read it. Lookups by name ignore the case and take logarithmic time.
public interface Catalog {

    /// The instances of one service. All clients get the same object until an instance, its health or its member
    /// changes, so a front end can cache encoded answers.
    interface Service {

        /// As the first instance spells it.
        String name();

        /// Never empty; sorted by the name of the member, and then by id.
        List<ServiceInstance> instances();

        /// The instances that are not critical.
        List<ServiceInstance> healthy();

        /// The tags of all instances.
        default ServiceTags tags() {
            return cached(ServiceTags.class, service -> new ServiceTags(service.instances()));
        }

        /// The newest write of the instances and their members.
        Instant written();

        /// Computes a value once for each key, and keeps it while the heap has room. Only the first few keys are
        /// kept, so a key can contain parameters of a request. Equal keys must have values of the same type.
        <T> T cached(Object key, Function<Service, T> compute);
    }

    /// Grows with each change on this node. It has no meaning on another node or after a restart.
    long revision();

    CatalogMember self();

    /// Without external nodes, sorted by name. The list keeps its identity while no member changes.
    List<CatalogMember> members();

    Optional<CatalogMember> member(String name);

    /// The members and the external nodes, sorted by name. The list keeps its identity while no member and no entry of
    /// an external node changes.
    default List<CatalogMember> nodes() {
        return members();
    }

    /// A member or an external node.
    default Optional<CatalogMember> node(String name) {
        return member(name);
    }

    /// The fields of an external node that [#node] lacks. If they change, its services get new objects.
    default Optional<ExternalNode> externalNode(String name) {
        return Optional.empty();
    }

    /// Like [#externalNode], for a check that this catalogue shows.
    default Optional<ExternalNode.Check> externalCheck(String node, String id) {
        return Optional.empty();
    }

    /// Sorted by the name in lower case.
    List<Service> services();

    /// Empty if the service has no instance, or if the client may not discover it.
    Optional<Service> service(String name);

    default List<ServiceInstance> instances(String service) {
        return service(service).map(Service::instances).orElse(List.of());
    }

    /// @param service empty for the instances of all services
    default List<ServiceInstance> instancesOrAll(String service) {
        return service.isEmpty()
                ? services().stream().flatMap(each -> each.instances().stream()).toList()
                : instances(service);
    }

    /// The instances of one node, sorted by service and id. This method visits all instances.
    default List<ServiceInstance> instancesOf(CatalogMember member) {
        return services().stream()
                .flatMap(service -> service.instances().stream())
                .filter(instance -> instance.member().name().equals(member.name()))
                .toList();
    }

    /// Whether at least half of the members are absent, see [ServiceInstance#isPresumedHealthy].
    boolean isIsolated();

    /// The newest write of all members and services.
    Instant written();
}
