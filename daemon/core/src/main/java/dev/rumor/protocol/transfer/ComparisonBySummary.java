package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Exchanges [Summaries], because the vectors of a tree are long, and each move of a member causes a comparison. A node
/// that is still joining lacks most logs, so it gets the complete vector.
@NullMarked
final class ComparisonBySummary implements ComparisonPolicy {

    /// A record takes several hops, and a second link finds the late ones.
    private static final long DELIVERY_MILLIS = 1_000;

    /// When the active members change, the root of a tree commits all logs again within this time.
    private static final long RECOMMIT_NANOS = Duration.ofSeconds(10).toNanos();

    private final Context context;
    private final Membership membership;
    private final Routing routes;
    private final Summaries summaries;
    private final ComparisonByList lists;

    /// Whether a link of the tree has begun without a comparison of the commits.
    private boolean owesCommitComparison;

    ComparisonBySummary(
            Context context, Membership membership, Routing routes, Summaries summaries, ComparisonByList lists) {
        this.context = context;
        this.membership = membership;
        this.routes = routes;
        this.summaries = summaries;
        this.lists = lists;
    }

    @Override
    public void start(Link link, boolean isCaughtUp) {
        link.comparison().restarted(routes.forwardLinks().contains(link));
        if (isCaughtUp) {
            owesCommitComparison |= isCommittingAgain();
            summaries.send(link, isCommittingAgain() ? Message.Subject.VECTOR : Message.Subject.COMMITS, false);
        } else {
            lists.sendVector(link, true);
        }
    }

    @Override
    public void compareLogs(Link link, boolean isCommitLost, boolean isCaughtUp) {
        if (isCaughtUp) {
            summaries.send(link, isCommitLost ? Message.Subject.COMMITS : Message.Subject.VECTOR, true);
        } else {
            lists.sendVector(link, true);
        }
    }

    @Override
    public void roundStarted() {
        if (owesCommitComparison && !isCommittingAgain()) {
            owesCommitComparison = false;
            routes.forwardLinks().forEach(link -> summaries.send(link, Message.Subject.COMMITS, false));
        }
    }

    @Override
    public boolean needsCompleteVector() {
        return false;
    }

    @Override
    public long deliveryMillis() {
        return DELIVERY_MILLIS;
    }

    @Override
    public boolean wouldDigestConfirmTooMuch() {
        return false;
    }

    @Override
    public boolean isCommittingAgain() {
        return context.now() < membership.activeChangedAt() + RECOMMIT_NANOS;
    }
}
