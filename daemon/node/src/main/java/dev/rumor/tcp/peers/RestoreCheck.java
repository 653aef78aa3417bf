package dev.rumor.tcp.peers;

import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.RestoreMark;
import dev.rumor.wire.peers.Lineage;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps a restored cluster apart from its original, which can have the same name and secret. A merge would apply the
/// aborts of the restore and the writes of a drill to the original.
///
/// The restored side never begins a merge. Only a caller can: a free node, or one that was a member before the restore.
/// Afterwards, the member lists let all other nodes pass. If both clusters were restored, the earlier one is the
/// original. Like the [StrangerCheck], this check precedes the core.
///
/// @param isKnown whether the member list of this node has an origin
@NullMarked
record RestoreCheck(String cluster, Lineage own, Predicate<Origin> isKnown) {

    /// @param lineage null if the peer states none. It then counts as an original
    /// @param expected the member whose address was dialled, by either side; null for a seed
    record Peer(
            Origin origin,
            @Nullable Lineage lineage,
            boolean isCaller,
            @Nullable Origin expected) {}

    boolean allows(Peer peer) {
        Lineage other = peer.lineage();
        if (own.restoredMillis() == restoredMillis(other) || hasConsent(other)) {
            return true;
        }
        return other != null && own.restoredMillis() < other.restoredMillis()
                ? allowsRestored(peer, other)
                : allowsOriginal(peer, other);
    }

    static long restoredMillis(@Nullable Lineage lineage) {
        return lineage == null ? 0 : lineage.restoredMillis();
    }

    /// The consent names one restore, so a forgotten setting does not apply to the next one.
    private boolean hasConsent(@Nullable Lineage other) {
        String restore = laterRestore(other);
        return cluster.equals(restore)
                || own.mergedRestore().equals(restore)
                || other != null && other.mergedRestore().equals(restore);
    }

    private String laterRestore(@Nullable Lineage other) {
        return RestoreMark.name(Math.max(own.restoredMillis(), restoredMillis(other)));
    }

    private boolean allowsRestored(Peer peer, Lineage restored) {
        if (restored.founder() != null && isKnown.test(restored.founder())) {
            return true;
        }
        if (own.isFree()) {
            // A seed of the original is also free while it is alone, or when it has lost its disk.
            return !peer.isCaller() || peer.expected() != null;
        }
        // Two new nodes can meet, and then join different sides. Only an old host shows that the sides have merged.
        return isKnown.test(peer.origin())
                ? restored.joinedBefore(restored)
                : !peer.isCaller() && own.joinedBefore(restored);
    }

    private boolean allowsOriginal(Peer peer, @Nullable Lineage original) {
        if (isKnown.test(peer.origin())) {
            return true;
        }
        if (!peer.isCaller()) {
            // The peer has applied this check, or at least the StrangerCheck.
            return original != null || peer.expected() != null;
        }
        if (original != null && original.isFree()) {
            return true;
        }
        // An old host that returns knows no member of this cluster.
        boolean expectsMember = peer.expected() != null && isKnown.test(peer.expected());
        return !expectsMember && (original == null || original.joinedBefore(own));
    }

    /// The reason for a refusal, for the logs of both sides.
    String explain(String ownName, String peerName, @Nullable Lineage other) {
        boolean isRestored = own.restoredMillis() > restoredMillis(other);
        return "the cluster of '" + (isRestored ? ownName : peerName) + "' was restored from a backup, and '"
                + (isRestored ? peerName : ownName) + "' does not belong to it; correct --seeds, or merge the keys of"
                + " both sides with --merge-restored " + laterRestore(other);
    }
}
