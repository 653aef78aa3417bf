package dev.rumor.protocol.routing;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.liveness.Reachability;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the link that leads to a source of records. One rule covers direct links, detours and zones:
///
/// The members are ordered by their distance from the source in the graph of the failure detector, and then by hash.
/// A node uses the first member before itself to which it has a working link, and prefers those of its own zone.
///
/// The source is first, so a direct link wins within a zone. Only the first member of another zone finds no such
/// member in its zone, so the records enter each zone once. Each step leads to an earlier member, so there is no cycle
/// while the nodes have the same graph. A step always exists, because the edges of the graph are links.
///
/// A path through a member that is [behind][Membership#isBehind] is longer than any other path.
@NullMarked
public final class Paths {

    private final Settings settings;
    private final Membership membership;
    private final Links links;

    private @Nullable Reachability detector;

    /// The distances from each source for which they were needed in this [#version].
    private final Map<Origin, Map<Origin, Integer>> distances = new LinkedHashMap<>();

    private int distancesVersion = -1;
    private int replacements;

    public Paths(Settings settings, Membership membership, Links links) {
        this.settings = settings;
        this.membership = membership;
        this.links = links;
    }

    public void use(Reachability newDetector) {
        replacements = version() + 1;
        detector = newDetector;
    }

    /// Changes with the graph.
    int version() {
        return detector == null ? 0 : replacements + detector.version();
    }

    /// Whether this node has evidence that a path leads to the member at the moment.
    public boolean isReached(Origin member) {
        return detector != null && detector.isReachable(member);
    }

    /// The number of reachable nodes, including this one.
    int reachable() {
        return detector == null ? 1 : detector.reachable();
    }

    /// See [Reachability#isOverloaded].
    public boolean isOverloaded() {
        return detector != null && detector.isOverloaded();
    }

    /// The host needs much longer to close a silent link than the detector needs to notice the silence.
    boolean works(Link link) {
        return detector == null || !detector.isSilent(link.origin());
    }

    /// The working link to this member, or null.
    @Nullable
    Link direct(Origin member) {
        Link link = links.to(member);
        return link != null && works(link) ? link : null;
    }

    /// False for an unknown member, and without connections, where records travel only on direct links.
    boolean isInOtherZone(Origin origin) {
        Member member = settings.hasConnections() && membership.hasZones() ? membership.get(origin) : null;
        Member own = member == null ? null : membership.get(settings.name());
        return member != null && own != null && !own.zone().equals(member.zone());
    }

    /// Whether the link leads from another zone into that of the origin.
    boolean leadsIntoZoneOf(Link link, Origin origin) {
        Member writer = isInOtherZone(origin) ? membership.get(origin) : null;
        Member peer = writer == null ? null : membership.get(link.origin());
        return writer != null && peer != null && writer.zone().equals(peer.zone());
    }

    /// The link on which a message for this member leaves, or null. Zones do not matter, because only one copy exists.
    @Nullable
    Link nextHop(Origin member) {
        Link direct = direct(member);
        return direct != null ? direct : first(earlierLinks(member));
    }

    /// The link on which this node should receive the records of this source, or null.
    @Nullable
    Link upstream(Origin source) {
        Link direct = direct(source);
        if (direct != null && !isInOtherZone(source)) {
            return direct;
        }
        List<Link> earlier = earlierLinks(source);
        return earlier.stream().filter(this::canServeZone).findFirst().orElse(first(earlier));
    }

    /// A joining member has to fetch the older records first.
    boolean canServeZone(Link link) {
        Member member = membership.get(link.origin());
        return member != null
                && member.isActive()
                && !link.route().isAvoided()
                && !membership.isBehind(member.origin())
                && !isInOtherZone(member.origin());
    }

    private static @Nullable Link first(List<Link> links) {
        return links.isEmpty() ? null : links.getFirst();
    }

    private List<Link> earlierLinks(Origin source) {
        Reachability graph = detector;
        if (graph == null || !graph.isReachable(source)) {
            return List.of();
        }
        if (distancesVersion != version() + membership.listVersion()) {
            distancesVersion = version() + membership.listVersion();
            distances.clear();
        }
        Map<Origin, Integer> distance =
                distances.computeIfAbsent(source, any -> graph.distancesFrom(source, membership::isBehind));
        long seed = Hash.of(source);
        Comparator<Origin> order = Comparator.<Origin>comparingInt(
                        each -> distance.getOrDefault(each, Integer.MAX_VALUE))
                .thenComparingLong(each -> Hash.combine(Hash.of(each), seed));
        return links.all().stream()
                .filter(link -> distance.containsKey(link.origin()) && works(link))
                .filter(link -> order.compare(link.origin(), graph.self()) < 0)
                .sorted(Comparator.comparing(Link::origin, order))
                .toList();
    }
}
