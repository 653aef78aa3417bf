package dev.rumor.tcp.peers;

import dev.rumor.host.feature.HostedLineage.Explanation;
import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.RestoreMark;
import dev.rumor.wire.peers.Lineage;
import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Keeps a restored cluster apart from its original and from other restores, which can have the same name and secret. A
/// merge would undo the restore, or apply the writes of a rehearsal to the original.
///
/// Nodes of different restores connect only if one of them is free, if the operator has asked for a merge, or if the
/// member lists show an earlier merge. Each side decides for itself, whichever has dialled. Like the [StrangerCheck],
/// this check precedes the core.
///
/// @param isKnown whether the member list of this node has an origin
/// @param isWriter whether the keys of this node include writes of an origin
@NullMarked
record RestoreCheck(Lineage own, Predicate<Origin> isKnown, Predicate<Origin> isWriter) {

    /// @param mayJoin whether this node, if it is free, may choose the cluster of this peer
    boolean allows(Origin peer, Lineage other, boolean mayJoin) {
        String merge = mergeName(other);
        if (own.restoredMillis() == other.restoredMillis()
                || own.mergedRestore().equals(merge)
                || other.mergedRestore().equals(merge)) {
            return true;
        }
        if (own.restoredMillis() > other.restoredMillis()) {
            // An old host that never had a peer is free too, but the backup has its writes.
            return isKnown.test(peer) || other.isFree() && !isWriter.test(peer);
        }
        // To know the peer proves no merge, because two new nodes can meet, and then join different sides.
        return other.founder() != null && isKnown.test(other.founder()) || own.isFree() && mayJoin;
    }

    /// The name depends on both sides, so a forgotten setting does not apply to the next restore.
    private String mergeName(Lineage other) {
        return RestoreMark.name(own.restoredMillis() ^ other.restoredMillis());
    }

    Explanation explain(String ownName, String peerName, Lineage other) {
        boolean isRestored = own.restoredMillis() > other.restoredMillis();
        return new Explanation(
                "the cluster of '" + (isRestored ? ownName : peerName) + "' was restored from a backup at "
                        + Instant.ofEpochMilli(Math.max(own.restoredMillis(), other.restoredMillis())) + ", and '"
                        + (isRestored ? peerName : ownName) + "' does not belong to it",
                "stop all old hosts and empty their data directories, or merge the keys of both sides with"
                        + " --merge-restored " + mergeName(other)
                        + "; if the restore is only a rehearsal, keep the data, and correct --seeds");
    }
}
