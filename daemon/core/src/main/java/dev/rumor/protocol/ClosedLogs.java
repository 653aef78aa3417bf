package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Removal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Closes and forgets the logs of removed members.
@NullMarked
final class ClosedLogs {

    private static final long CLOSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Context context;
    private final Logs logs;
    private final Membership membership;
    private long nextClose;

    ClosedLogs(Context context, Logs logs, Membership membership) {
        this.context = context;
        this.logs = logs;
        this.membership = membership;
    }

    /// Called after each event.
    void check() {
        if (context.now() >= nextClose && membership.hasRemovals()) {
            nextClose = context.now() + CLOSE_NANOS;
            List.copyOf(logs.all()).forEach(this::closeIfRemoved);
        }
    }

    /// Closes the log of a removed member after its records were trimmed. Otherwise, the version vectors would
    /// grow with each container that was ever a member.
    private void closeIfRemoved(OriginLog log) {
        Removal removal = membership.removal(log.origin);
        if (removal != null) {
            long end = log.received().number();
            if (end > removal.storedUpTo() && log.isEmpty() && log.committedBy(membership.activeHash()) >= end) {
                removal = removal.withStoredUpTo(end);
                membership.publish(removal);
            }
            logs.close(log, removal.storedUpTo());
        } else if (log.closedAt > 0 && log.isEmpty()) {
            logs.forget(log); // the removal was so long ago that the member list does not contain it any more
        }
    }
}
