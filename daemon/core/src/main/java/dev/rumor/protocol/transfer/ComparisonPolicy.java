package dev.rumor.protocol.transfer;

import dev.rumor.protocol.links.Link;
import org.jspecify.annotations.NullMarked;

/// How two nodes find out in which records they differ. [AntiEntropy] decides when they do so, and chooses
/// the policy, which can change with any event.
@NullMarked
interface ComparisonPolicy {

    /// The two nodes begin to send each other records.
    ///
    /// @param isCaughtUp see [AntiEntropy#isCaughtUp]
    void start(Link link, boolean isCaughtUp);

    /// Whether this node sends new records on a link only after the complete version vector of the peer has arrived.
    boolean needsCompleteVector();

    /// The hashes of the records or of the commits differ.
    void compareLogs(Link link, boolean isCommitLost, boolean isCaughtUp);

    /// A round of gossip begins.
    default void roundStarted() {}

    /// How long a record usually takes to reach all members, in addition to the delivery budget.
    long deliveryMillis();

    /// Whether the peer could mistake the digest of this node for a receipt that this node would not send.
    boolean wouldDigestConfirmTooMuch();

    /// Whether the commits of all logs differ between the members for a moment, so that a comparison is useless.
    boolean isCommittingAgain();
}
