package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.TreeLink;
import java.util.List;

/// Decides how records and receipts travel through the cluster. No other component knows the topology.
interface Routing {

    interface Listener {

        /// This node has to send its version vector on this link, so that the peer can send the missing records.
        void vectorDue(Link link);

        /// This node has to compare its records with the peer.
        void comparisonDue(Link link);

        /// Receipts take another way now.
        void rerouted();

        /// Whether a path is known to lead to this member, so that a visit would find nothing new.
        boolean isReached(Member member);

        /// This node could not connect to the member for a visit.
        void visitFailed(Member member);
    }

    /// Whether this node sends the records of this origin on this link as soon as it has them.
    ///
    /// @param isForwarded whether the node that has sent the records requests that they are forwarded; always
    ///     true for records of this node
    boolean sends(Link link, Origin origin, boolean isForwarded);

    /// Whether all messages reach the members through other members.
    boolean isForwarding();

    /// Whether the peer forwards the records of this origin that this node sends.
    boolean isForwardedBy(Link link, Origin origin);

    /// How long to collect new records of this origin before they are sent, in nanoseconds.
    long collectNanos(Origin origin);

    /// Whether this node receives the records of this origin without a request, because some link delivers them.
    boolean receives(Origin origin);

    /// The links on which this node regularly sends the changes of its version vector.
    List<Link> vectorLinks();

    /// Whether a peer on one of these links may need the new records of this log.
    boolean announces(OriginLog log);

    /// The links on which this node sends and forwards changes of the member list.
    List<Link> memberLinks();

    /// The links on which this node announces or forwards which records are committed.
    List<Link> commitLinks();

    /// The link on which receipts for this origin leave; null if this node collects them, or has no such link.
    Link receiptLink(Origin origin);

    /// Whether this node collects the receipts for this origin, and announces which records are committed.
    boolean collects(Origin origin);

    /// Whether a member can pass on the receipts and commits of other members. It could forge them.
    boolean trustsForwardedReceipts();

    /// Whether this node is the root of a second tree, because it cannot reach the first root although others can.
    /// If it joins again, it gets the highest rank, and with it many members that can be its parent.
    boolean isSecondRoot();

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
    void attached(Link link, TreeLink use);

    /// The peer has sent new records.
    ///
    /// @param isRequested whether this node has requested them, because the link that normally delivers them was
    ///     too slow
    void recordsArrived(Link link, boolean isRequested);

    void expired();

    long alarm();
}
