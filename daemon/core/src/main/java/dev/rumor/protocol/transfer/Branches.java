package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.receipts.ReceiptTracker;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Resolves logs with two continuations. They exist if a data directory was copied, or restored from a backup,
/// and both copies have written records under the same origin.
///
/// Two members whose logs have different hashes compare their positions. Both find the same last common
/// position, and the same continuation that all members move to an origin of its own.
public final class Branches {

    private static final int MAX_POSITIONS = 4_096;

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final Context context;
    private final Directory directory;
    private final Logs logs;
    private final Membership membership;
    private final ReceiptTracker receipts;
    private final Map<Origin, Long> comparedAt = new LinkedHashMap<>();
    private final Set<Branch> applied = new LinkedHashSet<>();

    public Branches(Context context, Directory directory, Logs logs, Membership membership, ReceiptTracker receipts) {
        this.context = context;
        this.directory = directory;
        this.logs = logs;
        this.membership = membership;
        this.receipts = receipts;
    }

    /// The peer has other records than this node at the same position.
    public void diverged(Link link, Origin origin) {
        OriginLog log = logs.get(origin);
        comparedAt.values().removeIf(time -> context.now() >= time + INTERVAL_NANOS);
        if (log != null && comparedAt.putIfAbsent(origin, context.now()) == null) {
            context.send(link, new Message.History(origin, log.newest(MAX_POSITIONS), log.skipped()));
        }
    }

    public void received(Message.History history) {
        OriginLog log = logs.get(history.origin());
        if (log == null || history.positions().isEmpty()) {
            return;
        }
        Position begin = log.begin();
        Position common = begin;
        Position theirs = null;
        for (Position each : history.positions()) {
            if (log.contains(each)) {
                common = each;
                theirs = null;
            } else if (theirs == null && each.number() >= begin.number() && !isInside(each, log.skipped())) {
                theirs = each;
            }
        }
        // If the logs differ already where this one begins, the records that follow there belong to this branch.
        boolean isBeginShared = begin.number() < history.positions().getFirst().number()
                || history.positions().contains(begin);
        Position ours = isBeginShared ? log.after(common.number()) : begin;
        while (ours != null && isInside(ours, history.skipped())) {
            ours = log.after(ours.number()); // the peer cannot compare records that it lacks
        }
        if (ours != null && theirs != null) {
            membership.publish(new Branch(log.origin(), isFirst(ours, theirs) ? theirs : ours));
        }
    }

    private static boolean isInside(Position position, List<Gap> gaps) {
        return gaps.stream().anyMatch(gap -> gap.hides(position));
    }

    /// The continuation with the lower number keeps its origin. After the restore of a backup, this is the one
    /// that the members had before.
    private static boolean isFirst(Position one, Position other) {
        return one.number() != other.number()
                ? one.number() < other.number()
                : Long.compareUnsigned(one.hash(), other.hash()) < 0;
    }

    /// Moves the records of new branches, unless this node is writing to the log. Called after each event.
    public void apply() {
        if (applied.size() == membership.branches().size()) {
            return;
        }
        membership.branches().forEach(this::apply);
    }

    private void apply(Branch branch) {
        OriginLog log = logs.get(branch.origin());
        if (log != null && log.hasOwnWrites() && !applied.contains(branch)) {
            logs.reserve(branch.target());
        } else if (applied.add(branch)) {
            OriginLog moved = logs.move(branch);
            if (moved != null) {
                receipts.moved(log, moved);
                applyAgain(branch);
            }
            if (directory.isOwn(branch.origin())) {
                directory.renew("was copied, and both copies have written records");
            }
        }
    }

    /// A branch can have branches of its own, and their entries can have arrived first.
    private void applyAgain(Branch outer) {
        for (Branch branch : membership.branches()) {
            boolean isInner = branch.origin().equals(outer.target())
                    && branch.first().number() > outer.first().number();
            if (isInner && applied.remove(branch)) {
                apply(branch);
            }
        }
    }
}
