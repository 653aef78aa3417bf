package dev.rumor.wire.peers;

import dev.rumor.protocol.log.Origin;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Says in a handshake where the keys of a node come from. `peer.proto` describes the fields.
///
/// @param isFree whether the node can still choose its cluster
@NullMarked
public record Lineage(
        long restoredMillis,
        @Nullable Origin founder,
        boolean isFree,
        boolean isEmpty,
        String mergedRestore,
        boolean refuses) {

    /// Stands for a peer that states none.
    public static final Lineage ORIGINAL = new Lineage(0, null, false, false, "", false);

    public Lineage asEmpty() {
        return new Lineage(restoredMillis, founder, isFree, true, mergedRestore, refuses);
    }

    public Lineage asRefusing() {
        return new Lineage(restoredMillis, founder, isFree, isEmpty, mergedRestore, true);
    }
}
