package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/// Reduces the number of messages if records can take some time to reach all members.
///
/// With a delivery budget, members send their new records to one member, the hub. The hub collects the records
/// of all members for a while, and then sends them to all members in one message. Members wait, too, if the
/// budget allows it. All members use the reachable one with the lowest name. A member that has subscribed to its
/// records, because of zones or a missing link, does not take part.
///
/// A hub that is too slow still sends messages, so the members cannot see its fault. It reports the fault itself,
/// and all members prefer those that were overloaded less often. The former hub does not take the role back when it
/// recovers, because the role can be the cause of its overload.
final class Hub {

    /// The assumed time that a message takes. Short budgets assume less.
    private static final long LATENCY_NANOS = Duration.ofMillis(100).toNanos();

    /// Reserved for delays on a busy machine. Short budgets reserve less.
    private static final long MARGIN_NANOS = Duration.ofMillis(100).toNanos();

    /// See [#membersCollect].
    private static final long SHORT_BUDGET_NANOS = Duration.ofSeconds(1).toNanos();

    private final Context context;
    private final BiPredicate<Link, Link> precedes;
    private final Links links;
    private final long budget;

    /// The time between two messages of the hub to a member.
    private final long period;

    /// How long before the next message of the hub the members send their records.
    private final long lead;

    /// The part of the budget that is reserved for delays.
    private final long margin;

    /// Whether the members collect their records too. If collected records miss the message of the hub, the hub must
    /// send another one to all members. Without connections, messages are expensive, and the margin of a short
    /// budget is too small to prevent this.
    private final boolean membersCollect;

    /// How often each member was overloaded. Null stands for this node.
    private final Map<Link, Long> overloads = new LinkedHashMap<>();

    /// When this node has last sent records as the hub.
    private long lastSending = Context.NEVER;

    /// Whether members have collected records for the last message. They have not for the first one.
    private boolean canBeLate;

    /// When this node will send the records that it has collected as the hub; [Context#NEVER] if there are none.
    private long nextSending = Context.NEVER;

    /// The [Link#unansweredSince] for which this node has sent a ping to the hub.
    private long pingedFor = Context.NEVER;

    /// @param precedes the order in which members become the hub; null stands for this node
    Hub(Context context, Settings settings, Links links, BiPredicate<Link, Link> precedes) {
        this.context = context;
        this.precedes = precedes;
        this.links = links;
        this.budget = settings.deliveryBudget().toNanos();
        long latency = Math.min(LATENCY_NANOS, budget / 6);
        this.membersCollect = settings.hasConnections() || budget >= SHORT_BUDGET_NANOS;
        this.margin = Math.min(MARGIN_NANOS, budget / (membersCollect ? 12 : 24));
        this.period = Math.max(1, Math.min(budget - 2 * latency - margin, budget * 2 / 3));
        this.lead = 2 * latency + margin;
    }

    boolean isUsed() {
        return budget > 0;
    }

    /// The link to the hub, or null if this node is the hub.
    Link link() {
        Link lowest = null;
        for (Link link : links.all()) {
            if (isBetter(link, lowest) && !isSilent(link) && link.route().peerSubscription() == null) {
                lowest = link;
            }
        }
        return lowest;
    }

    private boolean isBetter(Link one, Link other) {
        int order = Long.compare(overloads.getOrDefault(one, 0L), overloads.getOrDefault(other, 0L));
        return order == 0 ? precedes.test(one, other) : order < 0;
    }

    /// @param link null for this node
    void overloaded(Link link, long times) {
        overloads.merge(link, times, Math::max);
    }

    /// Whether the peer has not reacted to records, or to a ping.
    private boolean isSilent(Link link) {
        return link.unansweredSince() != Context.NEVER && context.now() >= link.unansweredSince() + 2 * budget;
    }

    /// How long this node collects records before it sends them. The hub sends once per period, and the members
    /// send shortly before, or immediately.
    ///
    /// @param isOwn whether this node has written them
    long wait(boolean isOwn) {
        Link link = link();
        if (!membersCollect) {
            // Members can disagree about the hub. Records of others go to all members, so they always wait.
            return link == null || !isOwn ? period : 0;
        }
        if (link != null) {
            return link.hubPeriod().untilNext(context.now() + lead, period);
        }
        if (context.now() >= nextSending) {
            canBeLate = lastSending != Context.NEVER;
            lastSending = nextSending;
            nextSending = Context.NEVER;
        }
        // The first message leaves early, because the members collect records only after they have received one.
        long wait = lastSending == Context.NEVER ? margin : untilNextSending(isOwn);
        nextSending = Math.min(nextSending, context.now() + wait);
        return wait;
    }

    private long untilNextSending(boolean isOwn) {
        long elapsed = context.now() - lastSending;
        if (canBeLate && !isOwn && elapsed < period / 2) {
            // These records have missed the last message. Others can follow, so wait as long as the budget allows.
            return Math.max(margin, budget - period - lead - 2 * margin - elapsed);
        }
        return period - elapsed % period;
    }

    void recordsArrived(Link link) {
        link.hubPeriod().recordsArrived(context.now(), period);
    }

    /// If the hub has not sent anything for a while, checks whether it is still there.
    void expired() {
        Link link = context.now() >= alarm() ? link() : null;
        if (link != null) {
            pingedFor = link.unansweredSince();
            context.send(link, new Message.Ping(0));
        }
    }

    long alarm() {
        Link link = isUsed() ? link() : null;
        boolean isPingDue =
                link != null && link.unansweredSince() != Context.NEVER && link.unansweredSince() != pingedFor;
        return isPingDue ? link.unansweredSince() + budget : Context.NEVER;
    }
}
