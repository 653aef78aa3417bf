package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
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
import java.util.List;
import java.util.random.RandomGenerator;

/// Uses the mesh for small clusters, and the tree for large ones.
public final class Topology implements Routing {

    private final Settings settings;
    private final Membership membership;
    private final Links links;
    private final Listener listener;
    private final Mesh mesh;
    private final Tree tree;
    private final OriginLinks originLinks;
    private Routing current;
    private List<String> kept = List.of();

    public Topology(
            Context context,
            Settings settings,
            RandomGenerator random,
            Directory directory,
            Links links,
            Logs logs,
            Membership membership,
            Paths paths,
            Listener listener) {
        this.settings = settings;
        this.membership = membership;
        this.links = links;
        this.listener = listener;
        this.mesh = new Mesh(context, settings, random, directory, links, logs, membership, paths, listener);
        this.originLinks = new OriginLinks(logs);
        this.tree = new Tree(context, settings, random, links, membership, paths, originLinks, listener);
        this.current = mesh;
    }

    public OriginLinks originLinks() {
        return originLinks;
    }

    /// See [Hub#overloaded].
    public void overloaded(Link link, long times) {
        mesh.hub().overloaded(link, times);
    }

    @Override
    public void membersChanged() {
        if (!choose()) {
            current.membersChanged();
        }
    }

    /// The limits differ, so that a single member cannot make the whole cluster change back and forth. Between them, a
    /// node follows any peer that uses the tree, because a node that has just started knows no history.
    ///
    /// @return whether the topology has changed
    private boolean choose() {
        int size = membership.memberCount();
        int limit = settings.tree().minMembers();
        boolean isSmall = size <= settings.tree().maxMesh() || !settings.hasConnections();
        if (current == mesh
                && !isSmall
                && (size > limit
                        || links.all().stream().anyMatch(link -> link.route().peerUsesTree()))) {
            mesh.stop();
            current = tree;
            tree.start();
            tree.stayConnected(kept);
            listener.rerouted();
        } else if (current == tree && isSmall) {
            links.all().forEach(link -> link.route().treeEnded());
            tree.stop();
            current = mesh;
            mesh.start();
        } else {
            return false;
        }
        return true;
    }

    @Override
    public boolean sends(Link link, Origin origin, boolean isForwarded) {
        return current.sends(link, origin, isForwarded);
    }

    @Override
    public boolean isForwarding() {
        return current.isForwarding();
    }

    @Override
    public boolean isForwardedBy(Link link, Origin origin) {
        return current.isForwardedBy(link, origin);
    }

    @Override
    public void recordsArrived(Link link, OriginLog log, boolean isRequested) {
        current.recordsArrived(link, log, isRequested);
    }

    @Override
    public long collectNanos(Origin origin) {
        return current.collectNanos(origin);
    }

    @Override
    public boolean receives(Origin origin) {
        return current.receives(origin);
    }

    @Override
    public List<Link> vectorLinks(OriginLog log) {
        return current.vectorLinks(log);
    }

    @Override
    public List<Link> forwardLinks() {
        return current.forwardLinks();
    }

    @Override
    public List<Origin> indirectMembers() {
        return current.indirectMembers();
    }

    @Override
    public Link parent() {
        return current.parent();
    }

    @Override
    public boolean isDetached() {
        return current.isDetached();
    }

    @Override
    public List<Link> memberLinks() {
        return current.memberLinks();
    }

    @Override
    public List<Link> commitLinks() {
        return current.commitLinks();
    }

    @Override
    public Link receiptLink(Origin origin) {
        return current.receiptLink(origin);
    }

    @Override
    public boolean collects(Origin origin) {
        return current.collects(origin);
    }

    @Override
    public boolean trustsForwardedReceipts() {
        return current.trustsForwardedReceipts();
    }

    @Override
    public void compareWithRandomMembers(int count) {
        current.compareWithRandomMembers(count);
    }

    @Override
    public void visit(Member member) {
        current.visit(member);
    }

    @Override
    public void stayConnected(List<String> names) {
        kept = names;
        current.stayConnected(names);
    }

    @Override
    public void linked(Link link) {
        current.linked(link);
    }

    @Override
    public void unlinked(Link link) {
        current.unlinked(link);
    }

    @Override
    public void attached(Link link, Message.Attach attach) {
        current.attached(link, attach);
        choose();
    }

    @Override
    public void expired() {
        current.expired();
    }

    @Override
    public long alarm() {
        return current.alarm();
    }
}
