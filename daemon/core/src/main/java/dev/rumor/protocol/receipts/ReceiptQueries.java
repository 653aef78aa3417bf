package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Statements;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Relay;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Asks for receipts and commits that have not arrived for a long time, because they can be lost. With [Checkpoints],
/// the next checkpoint does this.
@NullMarked
final class ReceiptQueries implements Timed {

    private static final long QUERY_NANOS = Duration.ofSeconds(10).toNanos();

    /// Members report their records within one second. An earlier question would cost a version vector for nothing.
    private static final long OVERDUE_NANOS = Duration.ofSeconds(2).toNanos();

    private final Context context;
    private final Logs logs;
    private final Routing routes;
    private final ReceiptPolicy policy;
    private final Membership membership;
    private final ReceiptTable table;
    private final Relay relay;

    private long queryAt = Context.NEVER;

    ReceiptQueries(
            Context context,
            Logs logs,
            Routing routes,
            ReceiptPolicy policy,
            Membership membership,
            ReceiptTable table,
            Relay relay) {
        this.context = context;
        this.logs = logs;
        this.routes = routes;
        this.policy = policy;
        this.membership = membership;
        this.table = table;
        this.relay = relay;
    }

    void schedule(OriginLog log) {
        if (queryAt == Context.NEVER && policy.asksForLostReceipts() && log.needsReceipts(membership.activeHash())) {
            queryAt = context.now() + QUERY_NANOS;
        }
    }

    @Override
    public void expired() {
        if (context.now() < queryAt) {
            return;
        }
        queryAt = Context.NEVER;
        if (!policy.asksForLostReceipts()) {
            return;
        }
        List<OriginLog> overdue = logs.all().stream()
                .filter(log -> log.commits().upToFor(membership.activeHash())
                        < log.demand().expectedUpTo())
                .toList();
        askPeers(overdue);
        for (Origin member : routes.indirectMembers()) {
            List<Origin> queried = overdue.stream()
                    .filter(log -> lacksReceipt(log, member) || log.origin().equals(member) && lacksCommit(log))
                    .map(OriginLog::origin)
                    .toList();
            relay.send(List.of(member), new Statements(List.of(), List.of(), queried));
        }
        for (OriginLog log : logs.all()) {
            log.demand().checked(log.stored().number());
            schedule(log);
        }
    }

    private void askPeers(List<OriginLog> overdue) {
        Map<Link, List<Message.Stored>> messages = new LinkedHashMap<>();
        for (OriginLog log : overdue) {
            for (Link link : routes.commitLinks()) {
                if (lacksReceipt(log, link.origin())) {
                    messages.computeIfAbsent(link, any -> new ArrayList<>())
                            .add(log.toStored().withoutCommit());
                }
            }
        }
        messages.forEach(this::ask);
    }

    /// Asks a member that has reached the end of all logs, without waiting for the next round of questions.
    void askForOverdue(Link link, Member member) {
        List<Message.Stored> overdue = logs.all().stream()
                .filter(log -> log.needsReceipts(membership.activeHash()) && routes.collects(log.origin()))
                .filter(log -> context.now() - log.demand().expectedSince() >= OVERDUE_NANOS)
                .filter(log -> table.storedBy(member, log) < log.stored().number())
                .map(log -> log.toStored().withoutCommit())
                .toList();
        if (!overdue.isEmpty()) {
            ask(link, overdue);
        }
    }

    private void ask(Link link, List<Message.Stored> stored) {
        context.send(link, new Message.Vector(stored, false, true, false));
    }

    private boolean lacksReceipt(OriginLog log, Origin peer) {
        Member member = membership.get(peer);
        return routes.collects(log.origin())
                && (member == null
                        ? membership.removal(peer) == null
                        : table.storedBy(member, log) < log.demand().expectedUpTo() && !waitsForRecords(peer, log));
    }

    /// Whether this node lacks records that the member has confirmed, or both lack the next ones. This can last as long
    /// as another member is absent, and each answer would only repeat the receipt. A comparison shows the end.
    private boolean waitsForRecords(Origin member, OriginLog log) {
        Message.Receipt known = table.newest(member, log.origin());
        long confirmed = known == null ? 0 : known.upTo().number();
        return known != null
                && (confirmed > log.received().number()
                        || log.skipped().stream().anyMatch(gap -> gap.contains(confirmed + 1)));
    }

    /// While a member is missing, the origin can only announce a majority.
    private boolean lacksCommit(OriginLog log) {
        return log.commits().majority() < log.demand().expectedUpTo()
                || membership.verdicts().missing().isEmpty();
    }

    @Override
    public long alarm() {
        return queryAt;
    }
}
