package dev.rumor.host.feature;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import java.util.List;

/// A part of a node that builds on the protocol, such as the services or the doctor.
///
/// The constructor can read files. If it throws, the node does not start, and no feature receives a call. All methods
/// except [#awaitEnd] run on the event loop, and must not block. An exception before [#close] stops the node.
public interface NodeFeature {

    /// The node has handled the events that load its saved state, and has no connection yet.
    default void start() {}

    /// The node has accepted a link to a member. The keys have not used the link yet.
    default void linked(long link, String member) {}

    /// The host has performed the effects of an event. The first event is [Event.Started], which precedes [#start].
    /// This method runs for each message, so it must return quickly.
    default void eventHandled(Event event, List<Effect> effects) {}

    /// Fails the waiting requests, because the node [stops][FeatureHost#isStopping], or because it is a duplicate.
    /// Events and further calls of this method can follow. If the start of an earlier feature has failed, this call
    /// comes without [#start].
    ///
    /// @param reason a sentence for the clients
    default void close(String reason) {}

    /// Waits a limited time for the last writes. Runs once, after all other calls, while the node still has the lock
    /// of its data directory.
    default void awaitEnd() {}
}
