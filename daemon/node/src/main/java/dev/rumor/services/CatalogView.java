package dev.rumor.services;

import dev.rumor.api.Catalog;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.security.Rights;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The catalogue of one moment for one client.
final class CatalogView implements Catalog {

    /// @param byName contains each exact name, and its [#key] unless another member has that name
    record Members(
            CatalogMember self, List<CatalogMember> all, Map<String, CatalogMember> byName, boolean isIsolated) {}

    private final long revision;
    private final Members members;
    private final Map<String, Service> services;
    private final Instant written;
    private final Rights rights;

    /// @param services by [#key], and in this order
    CatalogView(long revision, Members members, Map<String, Service> services, Instant written, Rights rights) {
        this.revision = revision;
        this.members = members;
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
                : new CatalogView(revision, members, services, written, client);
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
        return members.self();
    }

    @Override
    public List<CatalogMember> members() {
        return members.all();
    }

    @Override
    public Optional<CatalogMember> member(String name) {
        return Optional.ofNullable(members.byName().get(members.byName().containsKey(name) ? name : key(name)));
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
