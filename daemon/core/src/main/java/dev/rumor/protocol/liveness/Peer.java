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
}
