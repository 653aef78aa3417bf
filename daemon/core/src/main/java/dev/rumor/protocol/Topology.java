package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.TreeLink;
import java.util.List;
import java.util.random.RandomGenerator;

/// Uses the mesh for small clusters, and the tree for large ones.
final class Topology implements Routing {

    private final Settings settings;
    private final Membership membership;
    private final Mesh mesh;
    private final Tree tree;
    private Routing current;
    private List<String> kept = List.of();

    Topology(
            Context context,
            Settings settings,
            RandomGenerator random,
            Directory directory,
            Links links,
            Membership membership,
            Listener listener) {
        this.settings = settings;
        this.membership = membership;
        this.mesh = new Mesh(context, settings, random, directory, links, membership, listener);
        this.tree = new Tree(context, settings, random, links, membership, listener);
        this.current = mesh;
    }

    @Override
    public void membersChanged() {
        // The limits differ, so that a single member cannot make the whole cluster change back and forth.
        int size = membership.all().size();
        int limit = settings.tree().minMembers();
        if (current == mesh && size > limit && settings.hasConnections()) {
            mesh.stop();
            current = tree;
            tree.start();
            tree.stayConnected(kept);
        } else if (current == tree && size <= limit - limit / 9) {
            tree.stop();
            current = mesh;
            mesh.start();
        } else {
            current.membersChanged();
        }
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
    public void recordsArrived(Link link, boolean isRequested) {
        current.recordsArrived(link, isRequested);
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
    public List<Link> vectorLinks() {
        return current.vectorLinks();
    }

    @Override
    public boolean announces(OriginLog log) {
        return current.announces(log);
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
    public boolean isSecondRoot() {
        return current.isSecondRoot();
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
    public void attached(Link link, TreeLink use) {
        current.attached(link, use);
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
