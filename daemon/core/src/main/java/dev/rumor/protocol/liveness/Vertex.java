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
    long holders;

    /// Whether the report is new, and has come from this node or along the tree. Otherwise, the peers in the tree may
    /// have it already.
    boolean isFresh;

    Vertex(Origin origin) {
        this.origin = origin;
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
        return confirms(current(), other.origin);
    }

    static boolean confirms(@Nullable Report report, Origin other) {
        return report != null && report.phase() != Report.Phase.ENDING && report.hears(other);
    }

    boolean hearsAny(List<Origin> members) {
        for (Origin member : members) {
            if (confirms(current(), member)) {
                return true;
            }
        }
        return false;
    }

    boolean hasEnded() {
        Report current = current();
        return current != null && current.phase() == Report.Phase.ENDING;
    }
}
