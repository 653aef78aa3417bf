package dev.rumor.services.catalog;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.registry.NoticeItems;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps the instances of one service up to date. It visits only the instances that have changed.
@NullMarked
final class ServiceBuilder {

    record Place(String member, String id, String path) implements Comparable<Place> {

        private static final Comparator<Place> ORDER =
                Comparator.comparing(Place::member).thenComparing(Place::id).thenComparing(Place::path);

        @Override
        public int compareTo(Place other) {
            return ORDER.compare(this, other);
        }
    }

    /// @param details everything that an answer about the instance can show, but that a [ServiceInstance] lacks
    record External(CatalogMember node, Object details) {}

    /// An instance as it was written.
    ///
    /// @param external null for an instance of a member
    record Instance(
            Place place,
            ServiceDefinition definition,
            List<CheckState> checks,
            Instant written,
            @Nullable External external) {

        String service() {
            return CatalogView.key(definition.name());
        }

        private ServiceInstance view(CatalogMember owner, HealthNotice notice, boolean ignoresAbsence) {
            List<CheckState> current = NoticeItems.apply(notice, place.id(), checks);
            CheckStatus status = worst(current).worst(worst(owner.checks()));
            if (owner.isAbsent() && !(ignoresAbsence && status == CheckStatus.PASSING)) {
                status = CheckStatus.CRITICAL;
            }
            return new Contents.OfServiceInstance(owner, definition, current, status, written).result();
        }

        private static CheckStatus worst(List<CheckState> states) {
            CheckStatus worst = CheckStatus.PASSING;
            for (CheckState state : states) {
                worst = worst.worst(state.status());
            }
            return worst;
        }
    }

    private final CatalogMembers members;
    private final Map<Place, Instance> stored = new HashMap<>();
    private final Set<Place> presentAndHealthy = new HashSet<>();
    private Set<Place> outdated = new HashSet<>();
    private SortedTree<Place, ServiceInstance> views = SortedTree.empty();
    private boolean ignoresAbsence;

    ServiceBuilder(CatalogMembers members) {
        this.members = members;
    }

    /// Call this also if only the member of the instance has changed.
    void put(Instance instance) {
        stored.put(instance.place(), instance);
        outdated.add(instance.place());
    }

    void remove(Instance instance) {
        stored.remove(instance.place());
        outdated.add(instance.place());
    }

    boolean isEmpty() {
        return stored.isEmpty();
    }

    /// Applies the changes, and returns whether the [#service] differs now.
    boolean refresh(boolean isIsolated) {
        outdated.forEach(this::countHealth);
        if (ignoresAbsence != (isIsolated && presentAndHealthy.isEmpty())) {
            ignoresAbsence = !ignoresAbsence;
            outdated.addAll(stored.keySet());
        }
        boolean differs = false;
        for (Place place : outdated) {
            ServiceInstance view = view(place, ignoresAbsence);
            // An external instance is put only after a change, which its view need not show.
            if (!Objects.equals(view, views.get(place))
                    || view != null && view.member().isExternal()) {
                views = views.with(place, view);
                differs = true;
            }
        }
        outdated = new HashSet<>(); // a set keeps its largest table, and each iteration visits all of it
        return differs;
    }

    private void countHealth(Place place) {
        ServiceInstance view = view(place, false);
        // Nobody checks an external instance, so it must not get all traffic of an isolated node.
        if (view != null && view.isHealthy() && !view.member().isExternal()) {
            presentAndHealthy.add(place);
        } else {
            presentAndHealthy.remove(place);
        }
    }

    private @Nullable ServiceInstance view(Place place, boolean withoutAbsence) {
        Instance instance = stored.get(place);
        if (instance != null && instance.external() != null) {
            return instance.view(instance.external().node(), HealthNotice.NONE, false);
        }
        CatalogMember member = members.get(place.member());
        HealthNotice notice = members.notice(place.member());
        return instance == null || member == null || NoticeItems.removes(notice, place.id())
                ? null
                : instance.view(member, notice, withoutAbsence);
    }

    /// Null if no member has an instance.
    @Nullable
    CatalogService service() {
        return views.isEmpty() ? null : new CatalogService(views);
    }
}
