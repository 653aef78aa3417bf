package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The topology of a small cluster. All members are connected, and each one sends its records directly to all
/// others and collects the receipts for them. Across zones and missing links, other members forward the records
/// ([Upstreams]). Across missing links, they also forward the receipts ([Relay]).
final class Mesh implements Routing {

    /// Each member beyond this number adds to the pause after a [#reroute].
    private static final int SMALL_MESH = 16;

    private static final long REROUTE_NANOS_PER_MEMBER = Duration.ofMillis(100).toNanos();

    private final Context context;
    private final Settings settings;
    private final Directory directory;
    private final Links links;
    private final Membership membership;
    private final RandomGenerator random;
    private final Listener listener;
    private final Paths paths;
    private final Hub hub;
    private final Upstreams upstreams;

    /// The members to which the host connects, and their addresses.
    private final TreeMap<String, List<String>> targets = new TreeMap<>();

    /// The peers that wait for their turn in [#compareWithRandomMembers].
    private final List<Link> uncompared = new ArrayList<>();

    private boolean isReroutePending;
    private long nextReroute = Long.MIN_VALUE;

    Mesh(
            Context context,
            Settings settings,
            RandomGenerator random,
            Directory directory,
            Links links,
            Logs logs,
            Membership membership,
            Paths paths,
            Listener listener) {
        this.context = context;
        this.settings = settings;
        this.random = random;
        this.directory = directory;
        this.links = links;
        this.membership = membership;
        this.listener = listener;
        this.paths = paths;
        this.hub = new Hub(context, settings, links, this::precedes);
        this.upstreams = new Upstreams(context, settings, links, logs, membership, paths);
    }

    Hub hub() {
        return hub;
    }

    void start() {
        membersChanged();
        // A peer that has changed earlier has sent its vector already, so the links keep their positions.
        links.all().forEach(upstreams::linked);
        links.all().forEach(listener::vectorDue);
        listener.rerouted();
    }

    /// The cluster has become large, and its members form a tree.
    void stop() {
        targets.keySet().forEach(name -> context.add(new Effect.Disconnect(name)));
        targets.clear();
        uncompared.clear();
    }

    /// Lets the host connect to new members, and disconnect from removed ones.
    @Override
    public void membersChanged() {
        if (!settings.hasConnections()) {
            return;
        }
        TreeMap<String, List<String>> wanted = new TreeMap<>();
        for (Member member : membership.others()) {
            wanted.put(member.name(), membership.addressesOf(member.name()));
        }
        for (String name : List.copyOf(targets.keySet())) {
            if (!wanted.containsKey(name)) {
                targets.remove(name);
                context.add(new Effect.Disconnect(name));
            }
        }
        wanted.forEach((name, addresses) -> {
            if (!addresses.equals(targets.put(name, addresses))) {
                context.add(new Effect.Connect(name, addresses));
            }
        });
    }

    @Override
    public boolean sends(Link link, Origin origin, boolean isForwarded) {
        if (!settings.gossip().isPushEnabled()) {
            return false;
        }
        if (link.route().peerSubscription() != null) {
            return link.route().peerSubscription().contains(origin);
        }
        boolean isOwn = directory.isOwn(origin);
        Link collector = hub.isUsed() && isOwn ? hub.link() : null;
        return isOwn ? collector == null || link == collector : hub.isUsed() && isForwarded;
    }

    @Override
    public boolean isForwarding() {
        return false;
    }

    @Override
    public boolean isForwardedBy(Link link, Origin origin) {
        return hub.isUsed() && directory.isOwn(origin) && link == hub.link();
    }

    @Override
    public long collectNanos(Origin origin) {
        return hub.isUsed() ? hub.wait(directory.isOwn(origin)) : 0;
    }

    @Override
    public boolean receives(Origin origin) {
        return settings.gossip().isPushEnabled() && (upstreams.receives(origin) || links.to(origin) != null);
    }

    @Override
    public List<Link> vectorLinks(OriginLog log) {
        return List.of();
    }

    @Override
    public List<Link> forwardLinks() {
        return links.all().stream()
                .filter(link -> link.route().peerSubscription() != null
                        && !link.route().peerSubscription().stream().allMatch(directory::isOwn))
                .toList();
    }

    @Override
    public List<Origin> indirectMembers() {
        return upstreams.indirect();
    }

    @Override
    public Link parent() {
        return null;
    }

    @Override
    public boolean isDetached() {
        return false;
    }

    @Override
    public List<Link> memberLinks() {
        return List.copyOf(links.all());
    }

    @Override
    public List<Link> commitLinks() {
        return memberLinks();
    }

    @Override
    public boolean collects(Origin origin) {
        return hasReceipts()
                && !indirectMembers().contains(origin)
                && (directory.isOwn(origin) || links.to(origin) == null && collectsForAbsent());
    }

    /// A host without connections does not need receipts, because it keeps all records.
    private boolean hasReceipts() {
        return settings.hasConnections();
    }

    @Override
    public Link receiptLink(Origin origin) {
        if (!hasReceipts() || directory.isOwn(origin)) {
            return null;
        }
        if (indirectMembers().contains(origin)) {
            return paths.nextHop(origin);
        }
        Link link = links.to(origin);
        return link == null && trustsForwardedReceipts() ? lowestLink() : link;
    }

    /// Whether this node has the lowest name of all members that it reaches. This member collects the receipts
    /// for logs whose origin is not reachable. It also sends them to the member with the next name, which may
    /// reach the origin.
    private boolean isLowest() {
        Link lowest = lowestLink();
        return lowest == null || precedes(null, lowest);
    }

    /// With security, each member finds out for itself which members have the records of an absent origin.
    private boolean collectsForAbsent() {
        return !trustsForwardedReceipts() || isLowest();
    }

    private Link lowestLink() {
        return links.all().stream()
                .reduce((one, other) -> precedes(other, one) ? other : one)
                .orElse(null);
    }

    /// Orders the members by name, but those that are behind come last. Null stands for this node.
    private boolean precedes(Link one, Link other) {
        Origin first = one == null ? directory.origin() : one.origin();
        Origin second = other == null ? directory.origin() : other.origin();
        return membership.isBehind(first) == membership.isBehind(second)
                ? first.name().compareTo(second.name()) < 0
                : membership.isBehind(second);
    }

    // --- events

    @Override
    public void linked(Link link) {
        // Without connections, peers do not announce that they have started again. They request what they lack.
        if (!settings.hasConnections()) {
            link.progress().positionLearned();
        }
        upstreams.linked(link);
        listener.vectorDue(link);
        reroute();
    }

    @Override
    public void unlinked(Link link) {
        upstreams.invalidate();
        reroute();
    }

    /// Sends the receipts for all origins again. While a large mesh is being built, doing so for each link would cost
    /// more than the handshakes, so the changes share one repetition.
    private void reroute() {
        isReroutePending = context.now() < nextReroute;
        if (!isReroutePending) {
            long others = Math.max(0, membership.memberCount() - SMALL_MESH);
            nextReroute = context.now() + others * REROUTE_NANOS_PER_MEMBER * (paths.isOverloaded() ? 4 : 1);
            listener.rerouted();
        }
    }

    @Override
    public boolean trustsForwardedReceipts() {
        return !context.hasSecurity();
    }

    /// Each peer has its turn before one is repeated, because a single link can be the only way to many members.
    @Override
    public void compareWithRandomMembers(int count) {
        uncompared.removeIf(link -> links.get(link.id()) == null);
        List<Link> rest = new ArrayList<>(links.all());
        for (int k = 0; k < count && !rest.isEmpty(); k++) {
            if (uncompared.isEmpty()) {
                uncompared.addAll(rest);
            }
            Link peer = uncompared.remove(random.nextInt(uncompared.size()));
            rest.remove(peer);
            listener.comparisonDue(peer);
        }
    }

    @Override
    public void visit(Member member) {}

    @Override
    public void stayConnected(List<String> names) {}

    @Override
    public void attached(Link link, Message.Attach attach) {
        link.route().peerAttached(attach); // the peer has already more members in its list, and uses the tree
    }

    @Override
    public void recordsArrived(Link link, OriginLog log, boolean isRequested) {
        if (isRequested) {
            upstreams.arrivedLate(log.origin(), link);
        } else {
            hub.recordsArrived(link);
        }
    }

    @Override
    public void expired() {
        hub.expired();
        if (upstreams.update() || isReroutePending) {
            reroute();
        }
    }

    @Override
    public long alarm() {
        return Math.min(Math.min(hub.alarm(), upstreams.alarm()), isReroutePending ? nextReroute : Context.NEVER);
    }
}
