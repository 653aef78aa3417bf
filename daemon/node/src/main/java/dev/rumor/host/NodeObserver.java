package dev.rumor.host;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.storage.StoreObserver;
import dev.rumor.wire.clients.Reply;
import dev.rumor.wire.clients.Request;
import java.net.InetSocketAddress;
import java.util.List;

/// Observes the events and effects of a node, and the frames that it sends and receives. Runs on the node's
/// event loop, or on that of the clients for their frames, and must not block.
///
/// The size of a frame includes its length field.
///
/// Applications use this type only to pass [dev.rumor.metrics.NodeMetrics] to a node. Its methods are internal and
/// can change in any release.
@FunctionalInterface
public interface NodeObserver extends StoreObserver {

    NodeObserver NONE = (event, effects) -> {};

    /// The node was started. Called once, on the thread that started it. [#observe] can be called earlier.
    default void started(RunningNode node) {}

    /// The addresses of front ends, which may trust connections from this host. The node asks before it runs any
    /// health check, and forbids checks to connect to them.
    default List<InetSocketAddress> ownPorts() {
        return List.of();
    }

    /// Whether somebody watches how fast records reach the members, which needs prompt receipts.
    default boolean measuresDelivery() {
        return false;
    }

    void observe(Event event, List<Effect> effects);

    /// A peer has sent a frame.
    default void messageReceived(Message message, int bytes) {}

    /// A frame was sent once on each of `links` connections.
    default void messageSent(Message message, int bytes, int links) {}

    /// A frame of [#messageReceived] came from a member in another zone.
    default void receivedFromOtherZone(int bytes) {}

    /// One copy of a frame of [#messageSent] went to a member in another zone.
    default void sentToOtherZone(int bytes) {}

    /// A client has sent a frame.
    default void requestReceived(Request request, int bytes) {}

    /// A frame was sent to a client.
    default void replySent(Reply reply, int bytes) {}

    @Override
    default void synced(int records, long nanos) {}

    /// The disk became full, or has space again.
    default void diskFull(boolean full) {}

    /// The host has paused reading from its connections, because too many records wait for the disk.
    default void readingPaused() {}

    /// Combines two observers. This one is called first.
    default NodeObserver and(NodeObserver other) {
        return other == NONE ? this : new ObserverPair(this, other);
    }
}
