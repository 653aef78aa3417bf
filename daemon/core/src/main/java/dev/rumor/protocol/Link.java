package dev.rumor.protocol;

import dev.rumor.protocol.liveness.Peer;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Hello;
import dev.rumor.protocol.message.Message.TreeLink;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A connection to another node, or to another member of a host without connections. Components keep their state
/// for this peer here, so that it disappears together with the connection.
final class Link implements Peer {

    final long id;
    final boolean isDialler;
    final long connectedAt;

    /// The peer's identification; null until it was received.
    Hello hello;

    /// The public key of the peer; empty without security.
    String key = "";

    /// When the last bytes have arrived.
    long receivedAt;

    /// When the last part of an incomplete message has arrived, and since when such parts follow each other.
    long partAt = Long.MIN_VALUE / 2;

    long partsSince;

    boolean isHelloSent;

    /// The cluster version in the last hello of this node.
    ClusterVersion statedVersion = ClusterVersion.V0_2;

    /// Whether the handshake is complete. [Links] returns only accepted links to other components.
    boolean isAccepted;

    /// Whether the transport cannot take more messages at the moment.
    boolean isFull;

    // --- Links: another process uses the name of this peer

    Link rival;
    long rivalDeadline;

    /// Whether this node has asked for another process with the name of this peer.
    boolean wasQuestioned;

    /// Whether a process with the same identity has answered. The two then decide which one continues.
    boolean isDisputed;

    // --- MessageVerifier

    /// When this node can ask the peer again for its own records.
    long nextOwnLogRequest = Long.MIN_VALUE;

    // --- AntiEntropy

    /// When this node can send its member list again.
    long nextEntries;

    /// A hash of both sides of the last comparison that has needed the details, and until when they remain known.
    long comparedHash;

    long comparedUntil;

    /// Whether the next vector of the peer names the records that this node has missed before it used the link.
    boolean awaitsDifferences;

    // --- Routing

    /// The logs that this node has subscribed to; null without a subscription.
    List<Origin> subscription;

    /// The logs that the peer has subscribed to; null without a subscription.
    Set<Origin> subscribed;

    /// How often other links have delivered the records that this link should have delivered.
    int lateRecords;

    /// Whether this happened too often.
    boolean isAvoided;

    /// Whether the peer has announced that it uses the tree.
    boolean usesTree;

    /// When this link last had a use.
    long usedAt;

    /// When either end last changed its use of the link in the tree.
    long useChangedAt;

    /// How this node uses the link to a member that is closer to the root of the tree.
    TreeLink up = TreeLink.NONE;

    /// How the peer uses the link, if this node is closer to the root.
    TreeLink down = TreeLink.NONE;

    /// Whether [#up] and [#down] are detours, see [Uplinks].
    boolean isDetourUp;

    boolean isDetourDown;

    /// When this node has sent the first records to which the peer has not reacted yet.
    long unansweredSince = Context.NEVER;

    /// When the last new records of this peer have arrived.
    long recordsAt;

    /// When records of this peer have arrived after the longest pause of a period, and the length of this pause.
    long periodStart = Context.NEVER;

    long pause;

    // --- Sender

    /// Whether the peer has sent its version vector, so that this node knows which records the peer lacks.
    boolean isPositionKnown;

    /// The logs of which the peer lacks records. For all other logs, the peer has everything that this node has
    /// to send.
    final Map<Origin, Sender.Cursor> cursors = new LinkedHashMap<>();

    /// The cursors that wait until the link can take more records.
    final ArrayDeque<Sender.Cursor> waiting = new ArrayDeque<>();

    int transfers;

    Link(long id, boolean isDialler, long connectedAt) {
        this.id = id;
        this.isDialler = isDialler;
        this.connectedAt = connectedAt;
        this.usedAt = connectedAt;
    }

    void forgetLateRecords() {
        lateRecords = 0;
        isAvoided = false;
    }

    @Override
    public Origin origin() {
        return hello.origin();
    }

    @Override
    public long receivedAt() {
        return receivedAt;
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    String name() {
        return hello == null ? "" : hello.origin().name();
    }

    boolean isTo(Origin origin) {
        return hello != null && hello.origin().equals(origin);
    }

    @Override
    public String toString() {
        return name() + " (" + id + ")";
    }
}
