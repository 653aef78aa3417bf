package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.members.Membership;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The connections that a member of a tree opens: those that it keeps, and short visits. It closes each link that it
/// has dialled and that has no use any more, so a seed does not keep a link to every member.
@NullMarked
final class Dials {

    /// How long a visit can take, and how long a link without a use remains open.
    static final long VISIT_NANOS = Duration.ofSeconds(5).toNanos();

    private final Context context;
    private final Links links;
    private final Membership membership;

    private List<String> watched = List.of();
    private List<String> uplinks = List.of();

    /// The members that were chosen for a visit, and when it ends.
    private final Map<String, Long> visits = new LinkedHashMap<>();

    /// The members to which the host connects, and their addresses.
    private final Map<String, List<String>> targets = new LinkedHashMap<>();

    Dials(Context context, Links links, Membership membership) {
        this.context = context;
        this.links = links;
        this.membership = membership;
    }

    void keepWatched(List<String> names) {
        watched = names;
        update();
    }

    void keepUplinks(Collection<String> names) {
        if (names.size() != uplinks.size() || !names.containsAll(uplinks)) {
            uplinks = List.copyOf(names);
            update();
        }
    }

    void visit(String name) {
        if (links.to(name) == null && visits.putIfAbsent(name, context.now() + VISIT_NANOS) == null) {
            update();
        }
    }

    boolean isVisiting(String name) {
        return visits.containsKey(name);
    }

    /// The failure detector also dials, so one visit at a time is enough. More would overload the smaller side of a
    /// partition when it heals.
    boolean canVisit() {
        return watched.isEmpty() || pendingVisits() == 0;
    }

    long pendingVisits() {
        return visits.keySet().stream().filter(name -> links.to(name) == null).count();
    }

    /// Lets the host connect to the current addresses of the wanted members, and to no others.
    void update() {
        Set<String> wanted = new LinkedHashSet<>(watched);
        wanted.addAll(uplinks);
        wanted.addAll(visits.keySet());
        for (String name : List.copyOf(targets.keySet())) {
            if (!wanted.contains(name) || membership.get(name) == null) {
                targets.remove(name);
                context.add(new Effect.Disconnect(name));
            }
        }
        for (String name : wanted) {
            List<String> addresses = membership.addressesOf(name);
            if (membership.get(name) != null && !addresses.equals(targets.put(name, addresses))) {
                context.add(new Effect.Connect(name, addresses));
            }
        }
    }

    void stop() {
        watched = List.of();
        uplinks = List.of();
        visits.clear();
        update();
    }

    void expire() {
        for (Map.Entry<String, Long> visit : List.copyOf(visits.entrySet())) {
            if (context.now() >= visit.getValue()) {
                visits.remove(visit.getKey());
                update();
            }
        }
        for (Link link : List.copyOf(links.all())) {
            if (!link.isDialler() || isUsed(link)) {
                link.route().used(context.now());
            } else if (context.now() >= link.route().usedAt() + VISIT_NANOS && !isVisiting(link.name())) {
                links.close(link, "this node does not need the connection any more");
            }
        }
    }

    private boolean isUsed(Link link) {
        return link.route().isAttached()
                || !link.progress().isComplete()
                || membership.removal(link.origin()) != null // see DisputedRemovals
                || watched.contains(link.name())
                || uplinks.contains(link.name());
    }
}
