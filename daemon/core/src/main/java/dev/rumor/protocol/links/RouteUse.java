package dev.rumor.protocol.links;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.TreeLink;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How the two ends use a link in the mesh and in the tree. The package `routing` decides this.
///
/// The ends change their topology at different times, so a link keeps both kinds of use. For the same reason, each end
/// can consider the other one its parent for a moment.
@NullMarked
public final class RouteUse {

    /// After so many late records, this node prefers another link.
    private static final int MAX_LATE = 3;

    /// The logs that this node has subscribed to; null without a subscription.
    private @Nullable List<Origin> subscription;

    /// The logs that the peer has subscribed to; null without a subscription.
    private @Nullable Set<Origin> peerSubscription;

    /// How often other links have delivered the records that this link should have delivered.
    private int lateRecords;

    private boolean isAvoided;

    /// Whether the peer has announced that it uses the tree.
    private boolean peerUsesTree;

    /// How this node uses the link to a member that is closer to the root of the tree.
    private TreeLink up = TreeLink.NONE;

    /// How the peer uses the link, if this node is closer to the root.
    private TreeLink down = TreeLink.NONE;

    /// Whether [#up] and [#down] are detours, see `Uplinks`.
    private boolean isDetourUp;

    private boolean isDetourDown;

    /// When this link last had a use.
    private long usedAt;

    /// When the tree last began to use the link in another way.
    private long changedAt;

    RouteUse(long connectedAt) {
        this.usedAt = connectedAt;
    }

    // --- the mesh

    /// @param origins null if the subscription has ended
    public void subscribed(@Nullable List<Origin> origins) {
        subscription = origins == null ? null : List.copyOf(origins);
    }

    /// @param origins null if the subscription has ended
    public void peerSubscribed(@Nullable Set<Origin> origins) {
        peerSubscription = origins == null ? null : Collections.unmodifiableSet(origins);
    }

    public @Nullable List<Origin> subscription() {
        return subscription;
    }

    public @Nullable Set<Origin> peerSubscription() {
        return peerSubscription;
    }

    // --- late records

    /// Another link has delivered records in place of this one. Returns whether this has happened too often.
    public boolean countLateRecords() {
        return ++lateRecords >= MAX_LATE;
    }

    public void avoid() {
        assert lateRecords >= MAX_LATE : "only a link that was late too often is avoided";
        isAvoided = true;
    }

    public void forgetLateRecords() {
        lateRecords = 0;
        isAvoided = false;
    }

    public boolean isAvoided() {
        return isAvoided;
    }

    // --- the tree

    /// This node has chosen its use of the link. Returns whether it has to inform the peer.
    public boolean attached(TreeLink use, boolean isDetour) {
        assert !isDetour || use == TreeLink.CHILD : "only the link to the parent can be a detour";
        boolean hasChanged = up != use || isDetourUp != isDetour;
        up = use;
        isDetourUp = isDetour;
        return hasChanged;
    }

    /// Returns whether the peer has another use than before. The begin or end of a detour does not count.
    public boolean peerAttached(Message.Attach attach) {
        boolean isNew = down != attach.use();
        peerUsesTree = true;
        down = attach.use();
        isDetourDown = attach.isDetour();
        return isNew;
    }

    /// The cluster has become small, so an earlier announcement must not make this node return to the tree.
    public void treeEnded() {
        peerUsesTree = false;
    }

    public void useChanged(long now) {
        changedAt = now;
    }

    public void used(long now) {
        assert now >= usedAt : "time never goes back";
        usedAt = now;
    }

    /// Whether one end is the parent of the other, or its backup.
    public boolean isAttached() {
        return up != TreeLink.NONE || down != TreeLink.NONE;
    }

    /// Whether one end is the parent of the other.
    public boolean isTreeEdge() {
        return up == TreeLink.CHILD || leadsToChild();
    }

    public boolean leadsToChild() {
        return down == TreeLink.CHILD;
    }

    public TreeLink up() {
        return up;
    }

    public TreeLink down() {
        return down;
    }

    public boolean isDetourDown() {
        return isDetourDown;
    }

    public boolean peerUsesTree() {
        return peerUsesTree;
    }

    public long usedAt() {
        return usedAt;
    }

    public long changedAt() {
        return changedAt;
    }
}
