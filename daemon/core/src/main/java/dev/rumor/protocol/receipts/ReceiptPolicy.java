package dev.rumor.protocol.receipts;

import dev.rumor.protocol.origins.OriginLog;
import org.jspecify.annotations.NullMarked;

/// The decisions in which the two ways to report stored records differ. [ReceiptTracker] chooses the policy, which can
/// change with any event.
@NullMarked
interface ReceiptPolicy {

    /// Whether [Checkpoints] travel. Their confirmations can arrive before the collector has stored the records.
    boolean hasCheckpoints();

    /// Whether this node keeps its receipt for this log back, because a later message covers it.
    boolean defersReceipt(OriginLog log);

    /// Whether a lost receipt or commit is repeated only for [ReceiptQueries].
    boolean asksForLostReceipts();

    /// Whether the waiting clients of this node need [WaitPolls].
    boolean pollsCollector();

    /// How long this node collects commits before it announces one for this log.
    long commitDelayNanos(OriginLog log);
}
