package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;

/// An accepted link to another node.
public interface Peer {

    Origin origin();

    long connectedAt();

    /// When the last bytes have arrived, of any message.
    long receivedAt();

    /// Whether further messages would only wait in memory.
    boolean isFull();

    /// Whether one end is the parent of the other.
    default boolean isTreeEdge() {
        return false;
    }

    /// In a mesh: whether the records of this origin arrive on this link.
    default boolean delivers(Origin origin) {
        return origin.equals(origin());
    }

    /// In a mesh: whether the records of this origin leave on this link.
    ///
    /// @param isOwn whether it is the origin of this node
    default boolean takes(Origin origin, boolean isOwn) {
        return isOwn;
    }
}
