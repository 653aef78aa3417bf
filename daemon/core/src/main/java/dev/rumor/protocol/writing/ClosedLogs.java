package dev.rumor.protocol.writing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Closes and forgets the logs of removed members.
///
/// Small logs may never reach the limits of [Retention]. Their committed records therefore expire shortly before the
/// removal leaves the member list, while the removal can still close the log on all members.
@NullMarked
public final class ClosedLogs {

    private static final long CLOSE_NANOS = Duration.ofSeconds(10).toNanos();

    /// The entry of a new member can arrive after its records.
    private static final long ENTRY_NANOS = Duration.ofMinutes(1).toNanos();

    /// How long an empty orphan remains. Readers get a gap in this time, and the other members close their logs, so
    /// that this node does not fetch the records again.
    private static final long EMPTY_NANOS = Duration.ofMinutes(10).toNanos();

    /// A log whose writer is not in the member list.
    private static final class Orphan {
        private final long foundAt;
        private long neededAt;

        Orphan(long now) {
            foundAt = now;
            neededAt = now;
        }
    }

    private final Context context;
    private final Logs logs;
    private final Membership membership;
    private final Retention retention;
    private final Map<Origin, Orphan> orphans = new LinkedHashMap<>();
    private long nextClose;

    public ClosedLogs(Context context, Logs logs, Membership membership, Retention retention) {
        this.context = context;
        this.logs = logs;
        this.membership = membership;
        this.retention = retention;
    }

    /// Called after each event.
    public void check() {
        if (context.now() < nextClose || !membership.hasRemovals()) {
            return;
        }
        nextClose = context.now() + CLOSE_NANOS;
        Set<Origin> old = new LinkedHashSet<>(membership.soonForgotten());
        Set<Origin> expired = new LinkedHashSet<>();
        for (OriginLog log : List.copyOf(logs.all())) {
            Origin writer = membership.writerOf(log.origin());
            if (writer != null) {
                if (orphans.remove(log.origin()) != null) {
                    logs.reopen(log.origin());
                }
                closeIfRemoved(log);
            } else if (!old.isEmpty()) { // a short list has not dropped any removal
                closeOrphan(log);
            }
            Orphan orphan = orphans.get(log.origin());
            if (old.contains(writer) || orphan != null && context.now() - orphan.foundAt >= ENTRY_NANOS) {
                expired.add(log.origin());
            }
        }
        retention.expire(expired);
    }

    /// Closes the log of a removed member after its records were trimmed. Otherwise, the version vectors would
    /// grow with each container that was ever a member.
    private void closeIfRemoved(OriginLog log) {
        Removal removal = membership.removal(log.origin());
        if (removal != null) {
            long end = log.received().number();
            if (end > removal.storedUpTo() && log.isEmpty() && log.commits().upToFor(membership.activeHash()) >= end) {
                removal = removal.withStoredUpTo(end);
                membership.publish(removal);
            }
            logs.close(log, removal.storedUpTo());
        }
    }

    /// Without a removal, each member closes the log itself when all active members have stored it.
    private void closeOrphan(OriginLog log) {
        if (isClosedAndEmpty(log) && !orphans.containsKey(log.origin())) {
            logs.forget(log); // its removal has closed it on all members
            return;
        }
        Orphan orphan = orphans.computeIfAbsent(log.origin(), any -> new Orphan(context.now()));
        long end = log.received().number();
        if (end > log.commits().closedAt() && log.commits().upToFor(membership.activeHash()) >= end) {
            logs.close(log, end);
        }
        if (!isClosedAndEmpty(log)) {
            orphan.neededAt = context.now();
        } else if (context.now() - orphan.neededAt >= EMPTY_NANOS) {
            orphans.remove(log.origin());
            logs.forget(log);
        }
    }

    private static boolean isClosedAndEmpty(OriginLog log) {
        return log.commits().closedAt() > 0
                && log.commits().closedAt() >= log.received().number()
                && log.isEmpty();
    }
}
