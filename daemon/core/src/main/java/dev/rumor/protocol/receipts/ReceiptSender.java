package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Receipt;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Relay;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports how far this node has stored each log, and forwards the receipts of other members. The receipts travel
/// to the collector of the log: the origin, or the root of the tree.
///
/// With [Checkpoints], a node sends single receipts only while a client waits for them, or while its log fills quickly.
@NullMarked
final class ReceiptSender implements Timed {

    /// Receipts for which a client waits are sent at once, but not more often than this.
    static final long URGENT_NANOS = Duration.ofMillis(5).toNanos();

    private static final long RECEIPT_NANOS = Duration.ofMillis(500).toNanos();

    /// In a mesh, each origin needs its own message. Each message delays the next receipts by this time, up to
    /// [#MAX_PAUSE_NANOS], unless they are urgent.
    private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    /// The documentation promises that members report their records within one second.
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(900).toNanos();

    /// Receipts can be sent this much earlier, together with records.
    private static final long EARLY_NANOS = Duration.ofMillis(300).toNanos();

    /// The maximum number of receipts in a message.
    private static final int MAX_RECEIPTS = 10_000;

    private final Context context;
    private final Directory directory;
    private final Logs logs;
    private final Routing routes;
    private final ReceiptPolicy policy;
    private final Membership membership;
    private final ReceiptTable table;
    private final Relay relay;

    /// The logs for which this node has to send receipts.
    private final Set<OriginLog> unsent = new LinkedHashSet<>();

    /// The logs whose receipts wait for the next checkpoint.
    private final Set<OriginLog> deferred = new LinkedHashSet<>();

    private long sendAt = Context.NEVER;
    private long sentAt;
    private long pausedUntil;
    private long lastNumber;

    /// The value of [Logs#writtenBytes] when this node last sent receipts.
    private long bytesAtSend;

    ReceiptSender(
            Context context,
            Directory directory,
            Logs logs,
            Routing routes,
            ReceiptPolicy policy,
            Membership membership,
            ReceiptTable table,
            Relay relay) {
        this.relay = relay;
        this.context = context;
        this.directory = directory;
        this.logs = logs;
        this.routes = routes;
        this.policy = policy;
        this.membership = membership;
        this.table = table;
    }

    /// This node has stored more records of this log, or has lost some.
    void stored(OriginLog log) {
        if (routes.receiptLink(log.origin()) == null) {
            return;
        }
        if (policy.defersReceipt(log)) {
            deferred.add(log);
        } else {
            unsent.add(log);
            schedule(log.demand().isUrgent());
        }
    }

    /// This node confirms a checkpoint. Returns its receipts for the exceptions.
    List<Receipt> confirmed(List<Origin> exceptions, Function<Origin, Message.@Nullable Mark> marks) {
        deferred.removeIf(log -> {
            Message.Mark mark = marks.apply(log.origin());
            return mark == null
                    ? !log.isInVector()
                    : log.confirmed().number() <= mark.upTo().number();
        });
        bytesAtSend = logs.writtenBytes();
        table.forgetForwarded(origin -> {
            OriginLog log = logs.get(origin);
            return log == null || !log.demand().isRecentlyUrgent(context.now());
        });
        return ownReceipts(exceptions);
    }

    /// The receipt for a log that this node lacks has the start as its position.
    List<Receipt> ownReceipts(List<Origin> origins) {
        lastNumber++;
        return origins.stream().map(this::ownReceipt).toList();
    }

    private Receipt ownReceipt(Origin origin) {
        OriginLog log = logs.get(origin);
        return new Receipt(
                directory.origin(),
                membership.versionOf(directory.origin()),
                lastNumber,
                origin,
                log == null ? Position.START : log.confirmed(),
                log == null ? Message.Skipped.NONE : log.memberGaps().own());
    }

    /// Sends the receipt of another member towards the collector.
    void forward(OriginLog log, Receipt receipt) {
        if (routes.receiptLink(receipt.origin()) != null) {
            table.markUnsent(receipt);
            unsent.add(log);
            schedule(log.demand().isUrgent());
        }
    }

    /// Includes the receipts of all other members for this log in the next message.
    void forwardAgain(OriginLog log) {
        if (table.markAllUnsent(log)) {
            unsent.add(log);
        }
    }

    /// The collector has no receipt for these logs.
    void queried(List<Message.Stored> vector) {
        for (Message.Stored each : vector) {
            OriginLog log = logs.get(each.origin());
            if (log != null) {
                unsent.add(log);
                schedule(true);
            }
        }
    }

    void sendSoon() {
        schedule(true);
    }

    private void schedule(boolean isUrgent) {
        long time = isUrgent
                ? Math.max(context.now(), sentAt + URGENT_NANOS)
                : Math.max(context.now() + RECEIPT_NANOS, pausedUntil);
        sendAt = Math.min(sendAt, time);
    }

    /// This node sends records. Receipts that are due soon follow them now, and need no packets of their own.
    void recordsSent() {
        if (!routes.isForwarding() && sendAt <= context.now() + EARLY_NANOS) {
            send();
        }
    }

    /// Sends the receipts that are due. Called after each event.
    void finish() {
        if (!(unsent.isEmpty() && deferred.isEmpty()) && logs.hasGrownOneStep(bytesAtSend, routes.isForwarding())) {
            unsent.addAll(deferred);
            deferred.clear();
            schedule(true);
        }
        if (context.now() >= sendAt) {
            send();
        }
    }

    private void send() {
        sendAt = Context.NEVER;
        sentAt = context.now();
        bytesAtSend = logs.writtenBytes();
        if (membership.get(directory.origin()) == null) {
            return;
        }
        lastNumber++;
        Map<Link, List<Receipt>> messages = new LinkedHashMap<>();
        for (OriginLog log : unsent) {
            Link link = routes.receiptLink(log.origin());
            if (link == null) {
                continue;
            }
            boolean isRelayed = routes.indirectMembers().contains(log.origin());
            List<Receipt> message =
                    isRelayed ? new ArrayList<>() : messages.computeIfAbsent(link, any -> new ArrayList<>());
            if (log.confirmed().number() > 0) {
                message.add(ownReceipt(log.origin()));
            }
            if (routes.trustsForwardedReceipts()) {
                table.takeUnsent(log, message);
            }
            if (isRelayed) {
                relay.send(List.of(log.origin()), new Message.Statements(message, List.of(), List.of()));
            }
        }
        unsent.clear();
        messages.forEach(this::send);
        pausedUntil = sentAt + Math.min(MAX_PAUSE_NANOS, messages.size() * PAUSE_NANOS);
    }

    /// After a partition of a large cluster, there can be millions of receipts.
    private void send(Link link, List<Receipt> receipts) {
        for (int first = 0; first < receipts.size(); first += MAX_RECEIPTS) {
            int end = Math.min(receipts.size(), first + MAX_RECEIPTS);
            context.send(link, new Message.Receipts(receipts.subList(first, end)));
        }
    }

    @Override
    public long alarm() {
        return sendAt;
    }
}
