package dev.rumor.wire.peers;

import dev.rumor.protocol.log.Origin;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Says in a handshake where the keys of a node come from. `peer.proto` describes the fields.
@NullMarked
public record Lineage(
        long restoredMillis, @Nullable Origin founder, long joinedMillis, boolean isEmpty, String mergedRestore) {

    /// Whether the node can still choose its cluster.
    public boolean isFree() {
        return joinedMillis == 0;
    }

    /// Whether the node was a member of a cluster when that of the other node was restored.
    public boolean joinedBefore(Lineage restored) {
        return !isFree() && joinedMillis < restored.restoredMillis;
    }
}
