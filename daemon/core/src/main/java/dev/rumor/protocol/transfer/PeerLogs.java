package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.MissingLogs;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Follows the version vectors of the peers for the [MissingLogs]. It sends no messages.
@NullMarked
public final class PeerLogs implements MissingLogs {

    /// While a mesh becomes a tree, a peer can leave a vector unanswered. It then sends no records either.
    private static final long ANSWER_NANOS = Duration.ofSeconds(10).toNanos();

    private final Context context;
    private final Logs logs;
    private final Membership membership;
    private final Routing routes;
    private final Fetcher fetcher;

    /// Until when this node waits for the vector of each link.
    private final Map<Link, Long> awaited = new LinkedHashMap<>();

    /// With security, the fetcher ignores a log until its member is known. These are the logs in the last vector of
    /// each link that had such logs.
    private final Map<Link, List<Message.Stored>> unverified = new LinkedHashMap<>();

    /// The names of the peers whose vectors have arrived, until [#isCompared] is true.
    private final Set<String> compared = new LinkedHashSet<>();

    private boolean isCompared;

    public PeerLogs(Context context, Logs logs, Membership membership, Routing routes, Fetcher fetcher) {
        this.context = context;
        this.logs = logs;
        this.membership = membership;
        this.routes = routes;
        this.fetcher = fetcher;
    }

    /// The two nodes begin to send each other records, and compare their logs.
    public void started(Link link) {
        awaited.put(link, context.now() + ANSWER_NANOS);
    }

    /// @param original the vector before the verifier has removed logs from it
    public void received(Link link, Message.Vector vector, Message.Vector original) {
        awaited.remove(link);
        if (vector.stored().size() < original.stored().size()) {
            unverified.put(
                    link,
                    original.stored().stream()
                            .filter(each -> membership.writerOf(each.origin()) == null)
                            .toList());
        } else if (vector.isComplete()) {
            unverified.remove(link);
        }
        if (!isCompared && compared.add(link.name()) && hasComparedWithAll()) {
            isCompared = true;
            compared.clear();
        }
    }

    public void unlinked(Link link) {
        awaited.remove(link);
        unverified.remove(link);
    }

    @Override
    public Map<Origin, Long> of(String host) {
        Map<Origin, Long> ends = fetcher.targetsOf(host);
        for (List<Message.Stored> ofLink : unverified.values()) {
            for (Message.Stored each : ofLink) {
                long end = each.upTo().number();
                if (each.origin().name().equals(host)
                        && logs.received(each.origin()).number() < end) {
                    ends.merge(each.origin(), end, Math::max);
                }
            }
        }
        return ends;
    }

    @Override
    public boolean awaitsVector() {
        return awaited.values().stream().anyMatch(until -> context.now() < until);
    }

    @Override
    public boolean hasComparedWithAll() {
        if (isCompared) {
            return true;
        } else if (compared.isEmpty()) {
            // The network of a booting host can be down, so absent members prove nothing yet.
            return membership.others().isEmpty();
        }
        return routes.isForwarding() || membership.others().stream().noneMatch(this::owesVector);
    }

    private boolean owesVector(Member member) {
        return !compared.contains(member.name())
                && !member.hasStopped()
                && !membership.isAbsent(member)
                && !routes.indirectMembers().contains(member.origin());
    }
}
