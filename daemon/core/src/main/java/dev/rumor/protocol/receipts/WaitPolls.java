package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Asks the root of the tree how many members have the records for which clients wait with a number.
///
/// The root announces a record only when a majority or all members have stored it. Without these questions, a wait for
/// more than a majority would not end while a member is absent. No wait would end on the smaller side of a partition.
@NullMarked
final class WaitPolls implements Timed {

    /// The interval grows while no wait begins and no member changes.
    private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

    private static final long MAX_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    /// Each question costs the root time for each member.
    private static final int MAX_QUESTIONS = 32;

    private final Context context;
    private final ReceiptPolicy policy;
    private final Membership membership;
    private final QuorumWaits waits;
    private final StatusQueries queries;

    private long version;
    private long pollAt = Context.NEVER;
    private long changedAt;

    WaitPolls(Context context, ReceiptPolicy policy, Membership membership, QuorumWaits waits, StatusQueries queries) {
        this.context = context;
        this.policy = policy;
        this.membership = membership;
        this.waits = waits;
        this.queries = queries;
    }

    /// Called after each event.
    void finish() {
        long current = waits.added() + membership.version();
        changedAt = version == current ? changedAt : context.now();
        version = current;
        if (waits.size() == 0 || !policy.pollsCollector()) {
            pollAt = Context.NEVER;
            return;
        }
        if (context.now() >= pollAt) {
            pollAt = Context.NEVER;
            waits.nextCounts(MAX_QUESTIONS).forEach(this::poll);
        }
        long interval = Math.clamp((context.now() - changedAt) / 8, MIN_INTERVAL_NANOS, MAX_INTERVAL_NANOS);
        pollAt = Math.min(pollAt, context.now() + interval);
    }

    private void poll(QuorumWaits.Wait wait) {
        Position end = wait.log().after(wait.number() - 1);
        if (end != null) {
            queries.ask(
                    new Message.StatusQuery(0, wait.log().origin(), wait.number(), end),
                    answer -> waits.counted(wait, answer.stored()));
        }
    }

    @Override
    public long alarm() {
        return pollAt;
    }
}
