package dev.rumor.services.catalog;

import dev.rumor.api.Catalog;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.catalog.ServiceBuilder.Instance;
import dev.rumor.services.catalog.ServiceBuilder.Place;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.wire.entries.ExternalEntry;
import dev.rumor.wire.entries.Registration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Keeps the catalogue up to date. A change takes time only for the instances and members that it concerns.
public final class CatalogBuilder {

    /// @param services the [keys][CatalogView#key] of the services that differ from the previous catalogue
    public record Update(CatalogView catalog, List<String> services) {}

    private final CatalogMembers members;
    private final ExternalHosts external = new ExternalHosts();

    /// By member and path.
    private final Map<String, Map<String, Instance>> byMember = new HashMap<>();

    private final Map<String, ServiceBuilder> byService = new HashMap<>();
    private final Set<String> outdated = new TreeSet<>();
    private SortedTree<String, Catalog.Service> services = SortedTree.empty();
    private Optional<CatalogView.Members> memberView = Optional.empty();
    private Optional<CatalogView.Nodes> nodeView = Optional.empty();
    private Instant written = Instant.EPOCH;
    private long revision;

    public CatalogBuilder(String self, Map<String, String> ownTags) {
        members = new CatalogMembers(self, ownTags);
    }

    public ExternalHosts external() {
        return external;
    }

    public void setMembers(List<Status.MemberStatus> list) {
        members.setList(list);
    }

    public void setNotice(String member, HealthNotice notice) {
        members.setNotice(member, notice);
    }

    public void setEntry(String member, String path, Optional<Registration> entry, Instant time) {
        written = CatalogService.newer(written, time);
        if (path.equals(RegistrationStore.PREFIX)) {
            members.setEntry(member, entry, time);
            return;
        }
        Map<String, Instance> ofMember = byMember.computeIfAbsent(member, name -> new HashMap<>());
        Instance old = ofMember.remove(path);
        if (old != null) {
            serviceOf(old).remove(old);
        }
        ServiceDefinition definition = entry.isEmpty() ? null : entry.get().service();
        if (definition != null) {
            Instance added = new Instance(
                    new Place(member, definition.id(), path),
                    definition,
                    entry.orElseThrow().states(),
                    time,
                    null);
            ofMember.put(path, added);
            serviceOf(added).put(added);
        } else if (ofMember.isEmpty()) {
            byMember.remove(member);
        }
    }

    /// See [ExternalHosts#set].
    public void setExternal(String path, Optional<ExternalEntry> entry, Instant time) {
        written = CatalogService.newer(written, time);
        external.set(path, entry.orElse(null), time);
    }

    /// Returns the service of the instance for a change.
    private ServiceBuilder serviceOf(Instance instance) {
        outdated.add(instance.service());
        return byService.computeIfAbsent(instance.service(), key -> new ServiceBuilder(members));
    }

    /// Empty if nothing has changed.
    public Optional<Update> build() {
        boolean haveNodesChanged = refreshNodes();
        List<String> changed = new ArrayList<>();
        for (String key : outdated) {
            if (rebuild(key)) {
                changed.add(key);
            }
        }
        outdated.clear();
        if (!haveNodesChanged && changed.isEmpty()) {
            return Optional.empty();
        }
        revision++;
        return nodeView.map(
                view -> new Update(new CatalogView(revision, view, services, written, Rights.ALL), changed));
    }

    private boolean refreshNodes() {
        boolean hasChanged = refreshMembers();
        hasChanged |= external.refresh(
                name -> memberView.flatMap(view -> view.find(name)).isPresent(), this::serviceOf);
        if (hasChanged) {
            nodeView = memberView.map(view -> new CatalogView.Nodes(view, external.shown()));
        }
        return hasChanged;
    }

    private boolean refreshMembers() {
        List<String> changed = members.refresh();
        if (changed.isEmpty()) {
            return false;
        }
        boolean wasIsolated = isIsolated();
        memberView = members.snapshot();
        if (isIsolated() != wasIsolated) {
            outdated.addAll(byService.keySet());
        }
        for (String name : changed) {
            external.memberChanged(name);
            byMember.getOrDefault(name, Map.of())
                    .values()
                    .forEach(each -> serviceOf(each).put(each));
            CatalogMember member = members.get(name);
            written = member == null ? written : CatalogService.newer(written, member.written());
        }
        return true;
    }

    private boolean isIsolated() {
        return memberView.filter(CatalogView.Members::isIsolated).isPresent();
    }

    /// Returns whether the service has changed.
    private boolean rebuild(String key) {
        ServiceBuilder builder = Objects.requireNonNull(byService.get(key));
        boolean differs = builder.refresh(isIsolated());
        if (differs) {
            services = services.with(key, builder.service());
        }
        if (builder.isEmpty()) {
            byService.remove(key);
        }
        return differs;
    }
}
