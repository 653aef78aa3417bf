package dev.rumor.services.catalog;

import dev.rumor.api.ExternalNode;
import dev.rumor.api.ExternalNode.Check;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.internal.Contents;
import dev.rumor.services.catalog.ServiceBuilder.Instance;
import dev.rumor.services.catalog.ServiceBuilder.Place;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.wire.entries.ExternalEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The entries of one external node at one moment. The node exists as long as it has any entry. Names and ids ignore
/// the case, as in Consul.
///
/// @param key the [CatalogView#key] of its name, with which all its paths begin
record ExternalHost(String key, SortedTree<String, Stored> entries) {

    record Stored(String path, ExternalEntry entry, Instant written) {}

    static ExternalHost empty(String name) {
        return new ExternalHost(CatalogView.key(name), SortedTree.empty());
    }

    String servicePath(String id) {
        return key + "/" + RegistrationStore.path(CatalogView.key(id));
    }

    String checkPath(String id) {
        return key + "/checks/"
                + RegistrationStore.path(CatalogView.key(id)).substring(RegistrationStore.PREFIX.length());
    }

    String path(ExternalEntry entry) {
        if (entry.service() != null) {
            return servicePath(entry.service().id());
        }
        return entry.check() == null ? key : checkPath(entry.check().state().id());
    }

    /// An equal entry keeps its time, so a program that registers periodically wakes no watcher.
    ExternalHost with(String path, @Nullable ExternalEntry entry, Instant written) {
        return get(path).equals(Optional.ofNullable(entry))
                ? this
                : new ExternalHost(key, entries.with(path, entry == null ? null : new Stored(path, entry, written)));
    }

    boolean exists() {
        return !entries.isEmpty();
    }

    Optional<ExternalEntry> get(String path) {
        return Optional.ofNullable(entries.get(path)).map(Stored::entry);
    }

    /// The entry of the node itself sorts first. The node must exist.
    ExternalNode node() {
        return entries.first().entry().node();
    }

    Optional<ServiceDefinition> service(String id) {
        return get(servicePath(id)).map(ExternalEntry::service);
    }

    Optional<Check> check(String id) {
        return get(checkPath(id)).map(ExternalEntry::check);
    }

    /// @param serviceId empty for the checks of the node itself
    List<Stored> checksOf(String serviceId) {
        return checksByService().getOrDefault(CatalogView.key(serviceId), List.of());
    }

    Map<String, List<Stored>> checksByService() {
        Map<String, List<Stored>> groups = new HashMap<>();
        for (Stored each : entries.values()) {
            if (each.entry().check() instanceof Check check) {
                groups.computeIfAbsent(CatalogView.key(check.state().serviceId()), _ -> new ArrayList<>())
                        .add(each);
            }
        }
        return groups;
    }

    CatalogMember describe() {
        List<Stored> checks = checksOf("");
        ExternalNode node = node();
        return new Contents.OfCatalogMember(
                        node.name(),
                        "",
                        node.address(),
                        0,
                        "",
                        node.meta(),
                        false,
                        states(checks),
                        newest(entries.first(), checks))
                .result();
    }

    /// By path. A check whose instance was removed concurrently appears nowhere.
    Map<String, Instance> instances(CatalogMember owner) {
        Map<String, List<Stored>> groups = checksByService();
        Map<String, Instance> instances = new HashMap<>();
        for (Stored each : entries.values()) {
            if (each.entry().service() instanceof ServiceDefinition service) {
                List<Stored> checks = groups.getOrDefault(CatalogView.key(service.id()), List.of());
                Object details = List.of(node(), checks, groups.getOrDefault("", List.of()));
                Place place = new Place(owner.name(), service.id(), each.path());
                ServiceBuilder.External external = new ServiceBuilder.External(owner, details);
                instances.put(
                        each.path(), new Instance(place, service, states(checks), newest(each, checks), external));
            }
        }
        return instances;
    }

    private static List<CheckState> states(List<Stored> checks) {
        return checks.stream()
                .map(each -> Objects.requireNonNull(each.entry().check()).state())
                .sorted(Comparator.comparing(CheckState::id))
                .toList();
    }

    private static Instant newest(Stored owner, List<Stored> checks) {
        return checks.stream().map(Stored::written).reduce(owner.written(), CatalogService::newer);
    }
}
