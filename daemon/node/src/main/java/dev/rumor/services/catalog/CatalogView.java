package dev.rumor.services.catalog;

import dev.rumor.api.Catalog;
import dev.rumor.api.ExternalNode;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.security.Rights;
import dev.rumor.services.catalog.ExternalHosts.Shown;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The catalogue of one moment for one client.
final class CatalogView implements Catalog {

    static final class Members {

        private final CatalogMember self;
        private final SortedTree<String, CatalogMember> byName;
        private final boolean isIsolated;
        private final Lazy<List<CatalogMember>> all;

        /// The first member with each [#key].
        private final Lazy<Map<String, CatalogMember>> byKey;

        Members(CatalogMember self, SortedTree<String, CatalogMember> byName, boolean isIsolated) {
            this.self = self;
            this.byName = byName;
            this.isIsolated = isIsolated;
            this.all = new Lazy<>(byName::values);
            this.byKey = new Lazy<>(() -> all.get().stream()
                    .collect(Collectors.toMap(each -> key(each.name()), each -> each, (first, later) -> first)));
        }

        boolean isIsolated() {
            return isIsolated;
        }

        Optional<CatalogMember> find(String name) {
            return Optional.ofNullable(byName.get(name))
                    .or(() -> Optional.ofNullable(byName.get(key(name))))
                    .or(() -> Optional.ofNullable(byKey.get().get(key(name))));
        }
    }

    /// @param external by [#key]
    record Nodes(Members members, SortedTree<String, Shown> external, Lazy<List<CatalogMember>> all) {

        Nodes(Members members, SortedTree<String, Shown> external) {
            this(
                    members,
                    external,
                    new Lazy<>(() -> Stream.concat(
                                    members.all.get().stream(),
                                    external.values().stream().map(Shown::node))
                            .sorted(Comparator.comparing(CatalogMember::name))
                            .toList()));
        }
    }

    private final long revision;
    private final Nodes nodes;
    private final Members members;
    private final SortedTree<String, Service> services;
    private final Instant written;
    private final Rights rights;

    /// @param services by [#key]
    CatalogView(long revision, Nodes nodes, SortedTree<String, Service> services, Instant written, Rights rights) {
        this.revision = revision;
        this.nodes = nodes;
        this.members = nodes.members();
        this.services = services;
        this.written = written;
        this.rights = rights;
    }

    static String key(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    Catalog restrictedTo(Rights client) {
        return client.allows(Rights.Action.DISCOVER, "")
                ? this
                : new CatalogView(revision, nodes, services, written, client);
    }

    private boolean isVisible(Service service) {
        return rights.allows(Rights.Action.DISCOVER, service.name());
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public CatalogMember self() {
        return members.self;
    }

    @Override
    public List<CatalogMember> members() {
        return members.all.get();
    }

    @Override
    public Optional<CatalogMember> member(String name) {
        return members.find(name);
    }

    @Override
    public List<CatalogMember> nodes() {
        return nodes.all().get();
    }

    @Override
    public Optional<CatalogMember> node(String name) {
        return external(name).map(Shown::node).or(() -> member(name));
    }

    @Override
    public Optional<ExternalNode> externalNode(String name) {
        return external(name).map(each -> each.host().node());
    }

    @Override
    public Optional<ExternalNode.Check> externalCheck(String node, String id) {
        return external(node).flatMap(each -> each.host().check(id));
    }

    private Optional<Shown> external(String name) {
        return Optional.ofNullable(nodes.external().get(key(name)));
    }

    @Override
    public List<Service> services() {
        return services.values().stream().filter(this::isVisible).toList();
    }

    @Override
    public Optional<Service> service(String name) {
        return Optional.ofNullable(services.get(key(name))).filter(this::isVisible);
    }

    @Override
    public boolean isIsolated() {
        return members.isIsolated();
    }

    @Override
    public Instant written() {
        return written;
    }
}
