package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.TreeLink;
import dev.rumor.protocol.origins.OriginLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The topology of a large cluster. Each record travels along all links of one tree, so that each member
/// receives one copy. Receipts travel to the root, which announces which records are committed.
///
/// Each member chooses its parent itself, see [Uplinks]. A second link carries only version vectors. If records appear
/// in these vectors but do not arrive from the parent, the member requests them on the second link.
final class Tree implements Routing {

    private static final long CHECK_NANOS = Duration.ofMillis(200).toNanos();

    /// The number of concurrent dials with which a small group of members searches for others.
    private static final int SEARCHES = 8;

    private final Context context;
    private final Settings settings;
    private final RandomGenerator random;
    private final Links links;
    private final Membership membership;
    private final Paths paths;
    private final OriginLinks originLinks;
    private final Listener listener;
    private final Dials dials;

    private Uplinks uplinks;

    /// The links that this node has announced as its parent and its backup, or null.
    private Link parent;

    private Link backup;

    /// The links on which this node forwards records away from the root.
    private List<Link> children = List.of();

    /// The members whose parent this node replaces if it fails.
    private List<Link> backupChildren = List.of();

    private boolean hasDetourChild;

    /// Whether this process has ever reached most members.
    private boolean hadMajority;

    private long nextCheck = Context.NEVER;

    Tree(
            Context context,
            Settings settings,
            RandomGenerator random,
            Links links,
            Membership membership,
            Paths paths,
            OriginLinks originLinks,
            Listener listener) {
        this.listener = listener;
        this.context = context;
        this.settings = settings;
        this.random = random;
        this.links = links;
        this.membership = membership;
        this.paths = paths;
        this.originLinks = originLinks;
        this.dials = new Dials(context, links, membership);
    }

    // --- the links of the tree

    void start() {
        nextCheck = context.now();
        uplinks = new Uplinks(context, settings, links, membership, paths);
        for (Link link : links.all()) {
            link.route().used(context.now());
            if (link.route().up() == TreeLink.NONE) {
                context.send(link, new Message.Attach(TreeLink.NONE)); // see Topology
            }
            use(link, TreeLink.NONE, false);
            if (link.route().down() != TreeLink.NONE) {
                listener.vectorDue(link); // the peer has attached while this node used the mesh
            }
        }
        updateChildren();
        update();
    }

    /// The cluster has become small, and its members connect to all others.
    ///
    /// The links keep their uses. A peer can miss the short time in which the cluster is small, and then does not
    /// attach again.
    void stop() {
        nextCheck = Context.NEVER;
        dials.stop();
        parent = null;
        backup = null;
        children = List.of();
    }

    @Override
    public void membersChanged() {
        dials.update();
        update();
    }

    private void update() {
        dials.keepUplinks(uplinks.update(hasDetourChild));
        Link oldParent = parent;
        Link oldBackup = backup;
        parent = uplinks.parent();
        backup = uplinks.backup();
        assert parent == null || parent != backup : "the parent cannot be its own backup";
        for (Link link : new Link[] {oldParent, oldBackup}) {
            if (link != null && link != parent && link != backup && links.get(link.id()) == link) {
                use(link, TreeLink.NONE, false);
            }
        }
        if (parent != null) {
            use(parent, TreeLink.CHILD, uplinks.isDetour());
        }
        if (backup != null) {
            use(backup, TreeLink.BACKUP, false);
        }
        if (parent != oldParent) {
            listener.rerouted();
        }
    }

    private void use(Link link, TreeLink use, boolean isDetour) {
        boolean isNew = link.route().up() != use;
        if (link.route().attached(use, isDetour)) {
            context.send(link, new Message.Attach(use, isDetour));
        }
        if (isNew) {
            changed(link);
        }
    }

    /// Both ends send their vectors when they start to send each other records.
    private void changed(Link link) {
        link.progress().restart();
        link.route().useChanged(context.now());
        if (link.route().isAttached()) {
            listener.vectorDue(link);
        }
    }

    @Override
    public void attached(Link link, Message.Attach attach) {
        boolean isNew = link.route().peerAttached(attach);
        updateChildren();
        if (isNew) {
            changed(link);
        }
    }

    private void updateChildren() {
        children =
                links.all().stream().filter(link -> link.route().leadsToChild()).toList();
        backupChildren = links.all().stream()
                .filter(link -> link.route().down() == TreeLink.BACKUP)
                .toList();
        hasDetourChild = children.stream().anyMatch(link -> link.route().isDetourDown());
    }

    @Override
    public void linked(Link link) {
        if (dials.isVisiting(link.name())) {
            listener.comparisonDue(link);
        }
        update();
        if (link.route().up() == TreeLink.NONE
                && membership.memberCount() <= settings.tree().minMembers()) {
            context.send(link, new Message.Attach(TreeLink.NONE)); // see Topology
        }
    }

    @Override
    public void unlinked(Link link) {
        updateChildren();
        uplinks.unlinked(link);
        if (link == parent || link == backup) {
            update();
        }
    }

    @Override
    public void recordsArrived(Link link, OriginLog log, boolean isRequested) {
        if (isRequested) {
            uplinks.arrivedLate(link);
        } else {
            originLinks.heardFrom(log, link);
        }
    }

    // --- routes

    @Override
    public boolean sends(Link link, Origin origin, boolean isForwarded) {
        return isForwarded && link.route().isTreeEdge();
    }

    @Override
    public boolean isForwarding() {
        return true;
    }

    @Override
    public boolean isForwardedBy(Link link, Origin origin) {
        return true;
    }

    @Override
    public long collectNanos(Origin origin) {
        return 0;
    }

    @Override
    public boolean receives(Origin origin) {
        return parent != null || !children.isEmpty();
    }

    /// Members that are closer to the root need only records that this node or its children have written.
    @Override
    public List<Link> vectorLinks(OriginLog log) {
        Link source = originLinks.towards(log);
        boolean isFromBelow = log.origin().name().equals(settings.name())
                || source != null && source.route().leadsToChild();
        return backup != null && isFromBelow
                ? Stream.concat(backupChildren.stream(), Stream.of(backup))
                        .distinct()
                        .toList()
                : backupChildren;
    }

    @Override
    public List<Link> memberLinks() {
        return links.all().stream().filter(link -> link.route().isTreeEdge()).toList();
    }

    @Override
    public List<Link> forwardLinks() {
        return memberLinks();
    }

    @Override
    public List<Link> commitLinks() {
        return children;
    }

    @Override
    public Link receiptLink(Origin origin) {
        return parent;
    }

    @Override
    public Link parent() {
        return parent;
    }

    @Override
    public boolean isDetached() {
        return parent == null && uplinks.reachesOlderMember();
    }

    @Override
    public List<Origin> indirectMembers() {
        return List.of();
    }

    @Override
    public boolean collects(Origin origin) {
        return parent == null;
    }

    @Override
    public boolean trustsForwardedReceipts() {
        return true;
    }

    // --- other connections

    /// A connection costs much more than a comparison. The existing links lead to all reachable members, so only
    /// the others get a visit.
    @Override
    public void compareWithRandomMembers(int count) {
        List<Member> members = membership.ranked();
        List<Link> peers = new ArrayList<>(links.all());
        for (int k = 0; k < count && members.size() > 1; k++) {
            Member member = members.get(random.nextInt(members.size()));
            Link link = links.to(member.name());
            if (link != null) {
                listener.comparisonDue(link);
            } else if (!paths.isReached(member.origin()) && dials.canVisit() && !paths.isOverloaded()) {
                visit(member);
            } else if (!peers.isEmpty()) {
                listener.comparisonDue(peers.remove(random.nextInt(peers.size())));
            }
        }
    }

    /// A partition can put all neighbours of a few members on the other side. Only random dials then find the members
    /// of their own side. A node that starts does not search, because the whole fleet may be starting.
    private void searchOwnSide() {
        hadMajority |= 2 * paths.reachable() > membership.memberCount();
        if (hadMajority && dials.pendingVisits() < SEARCHES / paths.reachable()) {
            Member member = membership.all().get(random.nextInt(membership.memberCount()));
            if (!paths.isReached(member.origin())) {
                visit(member);
            }
        }
    }

    @Override
    public void stayConnected(List<String> names) {
        dials.keepWatched(names);
    }

    @Override
    public void visit(Member member) {
        if (!member.name().equals(settings.name())) {
            dials.visit(member.name());
        }
    }

    // --- time

    @Override
    public void expired() {
        if (context.now() < nextCheck) {
            return;
        }
        long lateNanos = context.now() - nextCheck;
        nextCheck = context.now() + CHECK_NANOS;
        dials.expire();
        searchOwnSide();
        uplinks.expire(lateNanos > CHECK_NANOS ? lateNanos : 0);
        update();
    }

    @Override
    public long alarm() {
        return nextCheck;
    }
}
