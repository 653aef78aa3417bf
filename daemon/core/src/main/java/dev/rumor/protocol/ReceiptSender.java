package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Reports how far this node has stored each log, and forwards the receipts of other members. The receipts travel
/// to the collector of the log: the origin, or the root of the tree.
@NullMarked
final class ReceiptSender {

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
    private final Membership membership;
    private final ReceiptTable table;

    /// The logs for which this node has to send receipts.
    private final Set<OriginLog> unsent = new LinkedHashSet<>();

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
            Membership membership,
            ReceiptTable table) {
        this.context = context;
        this.directory = directory;
        this.logs = logs;
        this.routes = routes;
        this.membership = membership;
        this.table = table;
    }

    /// This node has stored more records of this log, or has lost some.
    void stored(OriginLog log) {
        if (routes.receiptLink(log.origin) != null) {
            unsent.add(log);
            schedule(log.isReceiptUrgent());
        }
    }

    /// Sends the receipt of another member towards the collector.
    void forward(OriginLog log, Receipt receipt) {
        if (routes.receiptLink(receipt.origin()) != null) {
            table.markUnsent(receipt);
            unsent.add(log);
            schedule(log.isReceiptUrgent());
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
        if (!unsent.isEmpty() && logs.hasGrownOneStep(bytesAtSend, routes.isForwarding())) {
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
        Member own = membership.get(directory.origin());
        if (own == null) {
            return;
        }
        lastNumber++;
        Map<Link, List<Receipt>> messages = new LinkedHashMap<>();
        for (OriginLog log : unsent) {
            Link link = routes.receiptLink(log.origin);
            if (link == null) {
                continue;
            }
            List<Receipt> message = messages.computeIfAbsent(link, any -> new ArrayList<>());
            Position upTo = log.confirmed();
            if (upTo.number() > 0) {
                message.add(
                        new Receipt(own.origin(), own.version(), lastNumber, log.origin, upTo, log.memberGaps.own()));
            }
            if (routes.trustsForwardedReceipts()) {
                table.takeUnsent(log, message);
            }
        }
        unsent.clear();
        messages.forEach(this::send);
        pausedUntil = sentAt + Math.min(MAX_PAUSE_NANOS, messages.size() * PAUSE_NANOS);
    }

    /// After a partition of a large cluster, there can be millions of receipts.
    private void send(Link link, List<Receipt> receipts) {
        List<Receipt> rest = receipts;
        while (rest.size() > MAX_RECEIPTS) {
            context.send(link, new Message.Receipts(rest.subList(0, MAX_RECEIPTS)));
            rest = rest.subList(MAX_RECEIPTS, rest.size());
        }
        context.send(link, new Message.Receipts(rest));
    }

    long alarm() {
        return sendAt;
    }
}
