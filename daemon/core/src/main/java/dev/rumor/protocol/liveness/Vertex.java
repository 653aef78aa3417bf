package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One origin in the [Graph]. A simulation has one for each pair of members, so each field counts.
final class Vertex {

    final Origin origin;

    @Nullable
    Report report;

    /// The member has been unreachable for some time. Its old edges must not revive other members when it returns, so
    /// the report counts only after a peer has sent or offered it again.
    boolean isExpired;

    /// See [Challenges].
    boolean isOverruled;

    boolean isReachable;

    /// The previous vertex on a path from this node; null if there is no path. These edges form a spanning tree, so a
    /// lost edge needs a search only of the branch behind it.
    @Nullable
    Vertex parent;

    /// When the report has arrived, or the reachability has changed.
    long changedAt;

    /// See [Holders].
    private long holders;

    /// Whether the report is new, and has come from this node or along the tree. Otherwise, the peers in the tree may
    /// have it already.
    boolean isFresh;

    Vertex(Origin origin) {
        this.origin = origin;
    }

    /// Call this before [#setReport], if the report comes from its member or from a peer.
    void noteArrival(Report next, long now) {
        isFresh = report == null || report.version() != next.version();
        holders = 0;
        changedAt = now;
    }

    void setReport(@Nullable Report report, boolean isOverruled) {
        this.report = report;
        this.isOverruled = isOverruled;
        isExpired = false;
    }

    void expire() {
        isExpired = !isOverruled;
    }

    void setParent(@Nullable Vertex parent) {
        this.parent = parent;
    }

    void setReachable(boolean isReachable, long now) {
        this.isReachable = isReachable;
        changedAt = now;
        if (!isReachable) {
            clearHolders(); // their copies expire
        }
    }

    /// Only the first sender of a report decides whether it has come along the tree.
    void noteSender(Peer peer) {
        isFresh &= peer.isTreeEdge() || holders != 0;
    }

    void noteForwarded() {
        isFresh = false;
    }

    /// Returns false if the peer with this bit is a holder already.
    boolean addHolder(long bit) {
        boolean isNew = (holders & bit) == 0;
        holders |= bit;
        return isNew;
    }

    void clearHolders() {
        holders = 0;
    }

    /// The share of this vertex in [Graph#hash].
    long hash() {
        Report current = current();
        return isReachable && current != null ? current.versionHash() : 0;
    }

    @Nullable
    Report current() {
        return isExpired || isOverruled ? null : report;
    }

    List<Contact> contacts() {
        Report current = current();
        return current == null ? List.of() : current.contacts();
    }

    /// Whether this vertex is the second end of an edge that the other one reports.
    boolean confirms(Vertex other) {
        return hears(other.origin);
    }

    static boolean confirms(@Nullable Report report, Origin other) {
        return report != null && report.phase() != Report.Phase.ENDING && report.hears(other);
    }

    boolean hears(Origin member) {
        return confirms(current(), member);
    }

    boolean hasEnded() {
        Report current = current();
        return current != null && current.phase() == Report.Phase.ENDING;
    }
}
