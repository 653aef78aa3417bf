package dev.rumor.protocol.origins;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Which receipts for one log are awaited, and how urgently.
@NullMarked
public final class ReceiptDemand {

    /// Longer than most clients wait. Later receipts still reach them, with the next checkpoint.
    private static final long URGENT_NANOS = Duration.ofSeconds(10).toNanos();

    private final CommitState commits;

    /// The number of clients of this node that wait until other members have stored records of the log.
    private int waits;

    /// A client of any node waits for the receipts of the records up to this number; 0 if there is no such client.
    private long urgentUpTo;

    private long urgentSince;

    /// The last stored record when the collector last checked for lost receipts.
    private long expectedUpTo;

    private long expectedSince;

    /// The highest number in a receipt that this node has collected.
    private long newestReceipt;

    ReceiptDemand(CommitState commits) {
        this.commits = commits;
    }

    // --- transitions

    public void waitStarted() {
        waits++;
    }

    public void waitEnded() {
        assert waits > 0 : "each wait ends once";
        waits--;
    }

    public void becameUrgent(long upTo, long now) {
        assert upTo > 0 : "a client waits for a record";
        urgentUpTo = upTo;
        urgentSince = now;
    }

    /// The members have got a reason to send receipts, such as new records or another route.
    public void renewed(long now) {
        expectedSince = now;
    }

    /// The receipts up to this number count as lost if they are missing at the next check.
    public void checked(long storedUpTo) {
        expectedUpTo = storedUpTo;
    }

    public void receiptCollected(long upTo) {
        newestReceipt = Math.max(newestReceipt, upTo);
    }

    // --- queries

    public boolean hasWaits() {
        return waits > 0;
    }

    /// Whether a client still waits for receipts, as far as this node knows.
    public boolean isUrgent() {
        return urgentUpTo > commits.upTo();
    }

    /// While a member is absent, nothing is committed, and the other nodes never learn that the client has its answer.
    public boolean isRecentlyUrgent(long now) {
        return isUrgent() && now - urgentSince < URGENT_NANOS;
    }

    public long urgentUpTo() {
        return urgentUpTo;
    }

    public long expectedUpTo() {
        return expectedUpTo;
    }

    public long expectedSince() {
        return expectedSince;
    }

    long newestReceipt() {
        return newestReceipt;
    }
}
