package dev.rumor.services;

import dev.rumor.api.Catalog;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.security.Rights;
import dev.rumor.protocol.Status;
import dev.rumor.wire.Registration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Keeps the catalogue up to date. It builds only the services again whose instances or members have changed.
final class CatalogBuilder {

    /// @param services the [keys][CatalogView#key] of the services that differ from the previous catalogue
    record Update(CatalogView catalog, List<String> services) {}

    private static final Comparator<Instance> ORDER = Comparator.<Instance, String>comparing(each -> each.member)
            .thenComparing(each -> each.definition.id())
            .thenComparing(each -> each.path);

    private final CatalogMembers members;

    /// By member and path.
    private final Map<String, Map<String, Instance>> byMember = new HashMap<>();

    private final Map<String, Set<Instance>> byService = new HashMap<>();
    private final Map<String, Catalog.Service> services = new TreeMap<>();
    private final Set<String> outdated = new HashSet<>();
    private Optional<CatalogView.Members> memberView = Optional.empty();
    private Instant written = Instant.EPOCH;
    private long revision;

    CatalogBuilder(String self, Map<String, String> ownTags) {
        members = new CatalogMembers(self, ownTags);
    }

    void setMembers(List<Status.MemberStatus> list) {
        members.setList(list);
    }

    void setEntry(String member, String path, Optional<Registration> entry, Instant time) {
        written = CatalogService.newer(written, time);
        if (path.equals(RegistrationStore.PREFIX)) {
            members.setEntry(member, entry, time);
            return;
        }
        Map<String, Instance> ofMember = byMember.computeIfAbsent(member, name -> new HashMap<>());
        Instance old = ofMember.remove(path);
        if (old != null) {
            siblings(old).remove(old);
        }
        ServiceDefinition definition = entry.isEmpty() ? null : entry.get().service();
        if (definition != null) {
            Instance added =
                    new Instance(member, path, definition, entry.orElseThrow().states(), time);
            ofMember.put(path, added);
            siblings(added).add(added);
        } else if (ofMember.isEmpty()) {
            byMember.remove(member);
        }
    }

    /// Returns the instances of the same service for a change.
    private Set<Instance> siblings(Instance instance) {
        outdated.add(instance.service());
        return byService.computeIfAbsent(instance.service(), key -> new TreeSet<>(ORDER));
    }

    /// Empty if nothing has changed.
    Optional<Update> build() {
        boolean haveMembersChanged = refreshMembers();
        List<String> changed = new ArrayList<>();
        for (String key : outdated) {
            if (rebuild(key)) {
                changed.add(key);
            }
        }
        outdated.clear();
        if (!haveMembersChanged && changed.isEmpty()) {
            return Optional.empty();
        }
        revision++;
        return memberView.map(view -> new Update(
                new CatalogView(revision, view, new LinkedHashMap<>(services), written, Rights.ALL), changed));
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
            byMember.getOrDefault(name, Map.of()).values().forEach(each -> outdated.add(each.service()));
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
        Set<Instance> stored = byService.getOrDefault(key, Set.of());
        if (stored.isEmpty()) {
            byService.remove(key);
        }
        boolean ignoresAbsence = isIsolated() && stored.stream().noneMatch(this::isPresentAndHealthy);
        List<ServiceInstance> instances = new ArrayList<>(stored.size());
        for (Instance each : stored) {
            CatalogMember member = members.get(each.member);
            if (member != null) {
                instances.add(each.view(member, ignoresAbsence));
            }
        }
        if (instances.isEmpty()) {
            return services.remove(key) != null;
        }
        Catalog.Service before = services.get(key);
        boolean differs = before == null || !instances.equals(before.instances());
        if (differs) {
            services.put(key, new CatalogService(List.copyOf(instances)));
        }
        return differs;
    }

    private boolean isPresentAndHealthy(Instance instance) {
        CatalogMember member = members.get(instance.member);
        return member != null && !member.isAbsent() && instance.statusOfChecks(member) != CheckStatus.CRITICAL;
    }

    private static final class Instance {

        private final String member;
        private final String path;
        private final ServiceDefinition definition;
        private final List<CheckState> checks;
        private final Instant written;
        private @Nullable ServiceInstance view;

        Instance(String member, String path, ServiceDefinition definition, List<CheckState> checks, Instant written) {
            this.member = member;
            this.path = path;
            this.definition = definition;
            this.checks = checks;
            this.written = written;
        }

        String service() {
            return CatalogView.key(definition.name());
        }

        CheckStatus statusOfChecks(CatalogMember owner) {
            return worst(checks).worst(worst(owner.checks()));
        }

        private static CheckStatus worst(List<CheckState> states) {
            CheckStatus worst = CheckStatus.PASSING;
            for (CheckState state : states) {
                worst = worst.worst(state.status());
            }
            return worst;
        }

        ServiceInstance view(CatalogMember owner, boolean ignoresAbsence) {
            CheckStatus status = statusOfChecks(owner);
            if (owner.isAbsent() && !(ignoresAbsence && status == CheckStatus.PASSING)) {
                status = CheckStatus.CRITICAL;
            }
            if (view == null || view.member() != owner || view.status() != status) {
                view = new ServiceInstance(owner, definition, checks, status, written);
            }
            return view;
        }
    }
}
