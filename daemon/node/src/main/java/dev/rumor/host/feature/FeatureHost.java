package dev.rumor.host.feature;

import dev.rumor.host.DropReason;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.ProtocolNode;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.storage.log.Store;
import java.util.List;

/// The host, as a [NodeFeature] uses it. The constructor of a feature can get the node, the store, the subscriptions,
/// the requests and the loop. Use everything else on the event loop.
public interface FeatureHost extends NodeLoop {

    /// For questions about the members and the settings. Events go to [#handle].
    ProtocolNode node();

    Store store();

    /// The store delays the records of other hosts. Call this method when a wait needs one of them on the disk.
    default void hurryStore() {
        store().hurry();
    }

    /// Opens readers of records, and decides which records the log keeps for them.
    Subscriptions subscriptions();

    /// Writes records.
    RequestHandler requests();

    /// Passes an event to the node. During another event, wrap the call in [#tryPost].
    void handle(Event event);

    void send(List<Long> links, Message message);

    /// Logs a warning, at a limited rate.
    void warn(String text);

    /// Counts and logs refused input.
    void dropped(DropReason reason, String text);

    /// The seeds that have not answered since the start. Any thread can call this method.
    List<String> silentSeeds();

    /// The clock of the node, in monotonic nanoseconds.
    long now();

    /// Remains true when the node has stopped.
    boolean isStopping();

    /// Whether an exception can have left the state in memory inconsistent, so that it must not be saved.
    boolean hasInternalError();
}
