package dev.rumor.protocol.routing;

import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.OriginLog;
import java.util.List;

/// Decides how records and receipts travel through the cluster. No other component knows the topology.
public interface Routing extends Timed {

    interface Listener {

        /// This node has to describe its records on this link, so that the two nodes can send each other records.
        void vectorDue(Link link);

        /// This node has to compare its records with the peer.
        void comparisonDue(Link link);

        /// Receipts take another way now.
        void rerouted();
    }

    /// Whether this node sends the records of this origin on this link as soon as it has them.
    ///
    /// @param isForwarded whether the node that has sent the records requests that they are forwarded; always
    ///     true for records of this node
    boolean sends(Link link, Origin origin, boolean isForwarded);

    /// Whether all messages reach the members through other members. The members then send only differences:
    /// checkpoints replace most receipts, and summaries most lists.
    boolean isForwarding();

    /// Whether the peer forwards the records of this origin that this node sends.
    boolean isForwardedBy(Link link, Origin origin);

    /// How long to collect new records of this origin before they are sent, in nanoseconds.
    long collectNanos(Origin origin);

    /// Whether this node receives the records of this origin without a request, because some link delivers them.
    boolean receives(Origin origin);

    /// The links on which this node regularly sends how far it has stored this log.
    List<Link> vectorLinks(OriginLog log);

    /// The links on which this node forwards the records of other origins.
    List<Link> forwardLinks();

    /// The links on which this node sends and forwards changes of the member list.
    List<Link> memberLinks();

    /// The links on which this node announces or forwards which records are committed.
    List<Link> commitLinks();

    /// The link on which receipts for this origin leave; null if this node collects them, or has no such link.
    Link receiptLink(Origin origin);

    /// The members whose receipts and commits need the [Relay].
    List<Origin> indirectMembers();

    /// Whether this node collects the receipts for this origin, and announces which records are committed.
    boolean collects(Origin origin);

    /// The link on which checkpoints arrive; null for the root.
    Link parent();

    /// Whether this node collects receipts only until it has found its way to the root.
    boolean isDetached();

    /// Whether a member can pass on the receipts and commits of other members. It could forge them.
    boolean trustsForwardedReceipts();

    /// Connects to random members, and calls [Listener#comparisonDue] for each connection.
    void compareWithRandomMembers(int count);

    /// Connects to this member for a few seconds, if the topology does not connect to it anyway.
    void visit(Member member);

    /// Keeps connections to these members until the next call, even if no records travel on them.
    void stayConnected(List<String> names);

    // --- events

    /// The member list has changed.
    void membersChanged();

    void linked(Link link);

    void unlinked(Link link);

    /// The peer describes how it uses this link in the tree.
    void attached(Link link, Message.Attach attach);

    /// The peer has sent new records.
    ///
    /// @param isRequested whether this node has requested them, because the link that normally delivers them was
    ///     too slow
    void recordsArrived(Link link, OriginLog log, boolean isRequested);
}
