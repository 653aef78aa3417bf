package dev.rumor.state.cluster;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import org.jspecify.annotations.NullMarked;

/// Takes tombstones out of the map. The cluster version selects the implementation.
@NullMarked
public interface TombstoneRemoval {

    /// Call this every few seconds while the map is complete.
    ///
    /// @param update increases by one with each periodic call
    void update(Status status, Origin own, long update);

    /// Replaces [#update] while this node is too small for its keys.
    void makeRoom(Origin own);
}
