package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Logs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Subscribes to the records of each member of a mesh on the link that [Paths] chooses. A peer sends its own records
/// without a subscription, so a complete mesh in one zone needs no message.
@NullMarked
final class Upstreams {

    /// Links and reports change in bursts, and each subscription can repeat the records that are on the way.
    private static final long UPDATE_NANOS = Duration.ofMillis(250).toNanos();

    /// While a mesh is being built, most missing links will exist soon, and their detours would delay the
    /// handshakes. A detour therefore begins this long after the last new link, or after [#MAX_BUILD_NANOS].
    private static final long BUILD_NANOS = Duration.ofSeconds(4).toNanos();

    private static final long MAX_BUILD_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long AVOID_NANOS = Duration.ofSeconds(30).toNanos();

    private final Context context;
    private final Settings settings;
    private final Links links;
    private final Logs logs;
    private final Membership membership;
    private final Paths paths;

    private Map<Origin, Link> upstreams = new LinkedHashMap<>();

    /// The reachable members to which this node has no working link.
    private List<Origin> indirect = List.of();

    /// The same members, and those whose detours have not begun yet, with the time at which this node noticed them.
    private Map<Origin, Long> missingSince = new LinkedHashMap<>();

    private long linkedAt;
    private long updatedVersion = -1;
    private long nextUpdate;
    private long avoidUntil = Context.NEVER;

    Upstreams(Context context, Settings settings, Links links, Logs logs, Membership membership, Paths paths) {
        this.context = context;
        this.settings = settings;
        this.links = links;
        this.logs = logs;
        this.membership = membership;
        this.paths = paths;
    }

    /// A peer in another zone must not send its records before this node has chosen their way.
    void linked(Link link) {
        if (link.route().subscription() == null && paths.isInOtherZone(link.origin())) {
            subscribe(link, List.of());
        }
        linkedAt = context.now();
        invalidate();
    }

    void invalidate() {
        updatedVersion = -1;
        nextUpdate = Math.max(nextUpdate, context.now());
    }

    /// Another link than the subscribed one has delivered records of this origin on request.
    void arrivedLate(Origin origin, Link from) {
        Link link = upstreams.get(origin);
        if (link != null && link != from && !link.isTo(origin) && link.route().countLateRecords()) {
            link.route().avoid();
            avoidUntil = context.now() + AVOID_NANOS;
            invalidate();
        }
    }

    /// Returns whether the way of receipts has changed.
    boolean update() {
        if (context.now() < alarm()) {
            return false;
        }
        if (context.now() >= avoidUntil) {
            avoidUntil = Context.NEVER;
            links.all().forEach(link -> link.route().forgetLateRecords());
        }
        updatedVersion = version();
        nextUpdate = context.now() + (paths.isOverloaded() ? BUILD_NANOS : UPDATE_NANOS);
        List<Origin> before = indirect;
        findIndirectMembers();
        choose();
        subscribeAll();
        // A change anywhere on a detour can have lost the receipts.
        return !before.isEmpty() || !indirect.isEmpty();
    }

    private long version() {
        return (long) paths.version() + membership.version();
    }

    private void findIndirectMembers() {
        Map<Origin, Long> before = missingSince;
        missingSince = new LinkedHashMap<>();
        for (Member member : membership.others()) {
            if (paths.isReached(member.origin()) && paths.direct(member.origin()) == null) {
                missingSince.put(member.origin(), before.getOrDefault(member.origin(), context.now()));
            }
        }
        boolean isBuilt = context.now() >= linkedAt + BUILD_NANOS;
        indirect = missingSince.entrySet().stream()
                .filter(each -> isBuilt
                        || indirect.contains(each.getKey())
                        || context.now() >= each.getValue() + MAX_BUILD_NANOS)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void choose() {
        Member own = membership.get(settings.name());
        upstreams = new LinkedHashMap<>();
        for (Member member : membership.others()) {
            Origin origin = member.origin();
            if (missingSince.containsKey(origin) && !indirect.contains(origin) && !paths.isInOtherZone(origin)) {
                continue;
            }
            Link link = own == null || own.isActive() ? paths.upstream(origin) : upstreamWhileJoining(origin);
            if (link != null) {
                upstreams.put(origin, link);
            }
        }
    }

    /// No member of the zone depends on a joining one, so it can use any of them for the older records.
    private @Nullable Link upstreamWhileJoining(Origin origin) {
        Link link = paths.upstream(origin);
        if (link == null || !paths.isInOtherZone(link.origin())) {
            return link;
        }
        return links.all().stream()
                .filter(each -> paths.works(each) && paths.canServeZone(each))
                .min(Comparator.comparingLong(each -> Hash.combine(Hash.of(each.origin()), Hash.of(origin))))
                .orElse(link);
    }

    private void subscribeAll() {
        Map<Link, List<Origin>> wanted = new LinkedHashMap<>();
        upstreams.forEach((origin, link) ->
                wanted.computeIfAbsent(link, any -> new ArrayList<>()).add(origin));
        boolean hasForwarders =
                upstreams.entrySet().stream().anyMatch(each -> !each.getValue().isTo(each.getKey()));
        // Without a subscription, a peer with a delivery budget sends its records only to the hub.
        boolean needsAll = !settings.deliveryBudget().isZero() && (hasForwarders || membership.hasZones());
        for (Link link : links.all()) {
            List<Origin> origins = wanted.getOrDefault(link, new ArrayList<>());
            if (!upstreams.containsKey(link.origin()) && !paths.isInOtherZone(link.origin())) {
                origins.add(link.origin()); // nothing is known that is better than this link
            }
            boolean isDefault = !needsAll && origins.equals(List.of(link.origin()));
            if (isDefault
                    ? link.route().subscription() != null
                    : !origins.equals(link.route().subscription())) {
                subscribe(link, isDefault ? null : origins);
            }
        }
    }

    /// @param origins null to end the subscription
    private void subscribe(Link link, @Nullable List<Origin> origins) {
        link.route().subscribed(origins);
        List<Message.Wanted> wanted = (origins == null ? List.of(link.origin()) : origins)
                .stream()
                        .map(origin -> new Message.Wanted(origin, logs.received(origin)))
                        .toList();
        context.send(link, new Message.Subscribe(wanted, origins == null));
    }

    /// Whether some link delivers the records of this origin.
    boolean receives(Origin origin) {
        return upstreams.containsKey(origin);
    }

    List<Origin> indirect() {
        return indirect;
    }

    long alarm() {
        if (!settings.hasConnections()) {
            return Context.NEVER; // no failure detector provides a graph for detours
        }
        return updatedVersion == version() && missingSince.size() == indirect.size()
                ? avoidUntil
                : Math.min(avoidUntil, nextUpdate);
    }
}
