package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.CheckpointReceipt;
import dev.rumor.protocol.message.Message.Mark;
import dev.rumor.protocol.message.Message.Receipt;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Confirms [Checkpoints] for this node, and combines the confirmations of its subtree on their way to the root.
///
/// A member names each log that it cannot confirm, with an ordinary receipt. One damaged or pending log therefore
/// delays no other one.
@NullMarked
final class CheckpointSender implements Timed {

    /// The time for the disk to store the newest records, and for the confirmations of the other children to arrive.
    private static final long BATCH_NANOS = Duration.ofMillis(50).toNanos();

    /// How often a member that is behind examines its logs again.
    private static final long RETRY_NANOS = Duration.ofMillis(250).toNanos();

    /// A member that is behind will probably catch up, so it waits this long for each exception before it confirms.
    private static final long NANOS_PER_EXCEPTION = Duration.ofMillis(10).toNanos();

    /// The limit of the members and exceptions that one message collects.
    private static final int MAX_ENTRIES = 10_000;

    private final Context context;
    private final Directory directory;
    private final Logs logs;
    private final Routing routes;
    private final Checkpoints checkpoints;
    private final ReceiptSender receipts;

    private long confirmAt = Context.NEVER;
    private long dueSince;

    /// The exceptions of the last confirmation.
    private final Set<Origin> excepted = new LinkedHashSet<>();

    /// The confirmations to send: the members without exceptions by checkpoint, and the others.
    private final Map<Long, List<Long>> complete = new LinkedHashMap<>();

    private final List<CheckpointReceipt> incomplete = new ArrayList<>();
    private int entries;
    private long sendAt = Context.NEVER;

    CheckpointSender(
            Context context,
            Directory directory,
            Logs logs,
            Routing routes,
            Checkpoints checkpoints,
            ReceiptSender receipts) {
        this.context = context;
        this.directory = directory;
        this.logs = logs;
        this.routes = routes;
        this.checkpoints = checkpoints;
        this.receipts = receipts;
    }

    void confirmSoon() {
        schedule(BATCH_NANOS);
    }

    /// This node has stored more records of this log, or has lost some.
    void stored(OriginLog log) {
        Mark mark = checkpoints.mark(log.origin());
        if (mark != null && (excepted.contains(log.origin()) || !hasStored(mark))) {
            schedule(RETRY_NANOS);
        }
    }

    private void schedule(long delay) {
        dueSince = confirmAt == Context.NEVER ? context.now() : dueSince;
        confirmAt = Math.min(confirmAt, context.now() + delay);
    }

    private boolean hasStored(Mark mark) {
        OriginLog log = logs.get(mark.origin());
        return log != null
                && log.confirmed().number() >= mark.upTo().number()
                && log.contains(mark.upTo())
                && log.memberGaps().own().upTo() <= mark.gapsUpTo();
    }

    private void confirm() {
        confirmAt = Context.NEVER;
        if (!checkpoints.isCurrent() || !directory.isOpen()) {
            return; // the next parent sends a checkpoint
        }
        List<Origin> lacking = checkpoints.marks().stream()
                .filter(mark -> !hasStored(mark))
                .map(Mark::origin)
                .toList();
        if (context.now() < dueSince + lacking.size() * NANOS_PER_EXCEPTION) {
            confirmAt = context.now() + RETRY_NANOS;
            return;
        }
        excepted.clear();
        excepted.addAll(lacking);
        List<Receipt> exceptions = receipts.confirmed(lacking, checkpoints::mark);
        add(new CheckpointReceipt(checkpoints.id(), List.of(Hash.of(directory.origin())), exceptions));
        // A receipt that waited could name records that this node has meanwhile found damaged.
        sendAt = routes.commitLinks().isEmpty() || !exceptions.isEmpty() ? context.now() : sendAt;
    }

    /// Sends a confirmation towards the root.
    void add(CheckpointReceipt receipt) {
        int size = receipt.members().size() + receipt.exceptions().size();
        if (entries + size > MAX_ENTRIES) {
            send();
        }
        entries += size;
        if (receipt.exceptions().isEmpty()) {
            complete.computeIfAbsent(receipt.id(), any -> new ArrayList<>()).addAll(receipt.members());
        } else {
            incomplete.add(receipt);
        }
        sendAt = Math.min(sendAt, context.now() + BATCH_NANOS);
    }

    private void send() {
        List<CheckpointReceipt> message = new ArrayList<>(incomplete);
        complete.forEach((id, members) -> message.add(new CheckpointReceipt(id, members, List.of())));
        Link parent = routes.parent();
        if (parent != null && !message.isEmpty()) {
            context.send(parent, new Message.CheckpointReceipts(message));
        }
        complete.clear();
        incomplete.clear();
        entries = 0;
        sendAt = Context.NEVER;
    }

    @Override
    public void expired() {
        if (context.now() >= confirmAt) {
            confirm();
        }
        if (context.now() >= sendAt) {
            send();
        }
    }

    @Override
    public long alarm() {
        return Math.min(confirmAt, sendAt);
    }
}
