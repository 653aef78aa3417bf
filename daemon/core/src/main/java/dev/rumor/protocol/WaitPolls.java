package dev.rumor.protocol;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Asks the root of the tree how many members have the records for which clients wait with a number.
///
/// The root announces only what all members or a majority have stored. That is not enough for a larger number while a
/// member is absent, or for any number on the smaller side of a partition.
@NullMarked
final class WaitPolls {

    private static final long INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

    /// After this time without a new wait or a change of the members, the answers would not change any more.
    private static final long DURATION_NANOS = Duration.ofSeconds(10).toNanos();

    /// Each question costs the root time for each member.
    private static final int MAX_QUESTIONS = 32;

    private final Context context;
    private final Routing routes;
    private final Membership membership;
    private final QuorumWaits waits;
    private final StatusQueries queries;

    private long version;
    private long pollAt = Context.NEVER;
    private long pollUntil;

    WaitPolls(Context context, Routing routes, Membership membership, QuorumWaits waits, StatusQueries queries) {
        this.context = context;
        this.routes = routes;
        this.membership = membership;
        this.waits = waits;
        this.queries = queries;
    }

    /// Called after each event.
    void finish() {
        long current = waits.added() + membership.version();
        if (version != current && waits.size() > 0 && routes.isForwarding()) {
            pollUntil = context.now() + DURATION_NANOS;
            pollAt = Math.min(pollAt, context.now() + INTERVAL_NANOS);
        }
        version = current;
        if (context.now() < pollAt) {
            return;
        }
        pollAt = context.now() < pollUntil && waits.size() > 0 ? context.now() + INTERVAL_NANOS : Context.NEVER;
        if (routes.parent() != null) {
            for (QuorumWaits.Wait wait : waits.nextCounts(MAX_QUESTIONS)) {
                queries.ask(wait.log().origin, wait.number(), answer -> waits.counted(wait, answer.stored()));
            }
        }
    }

    long alarm() {
        return pollAt;
    }
}
