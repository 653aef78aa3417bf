package dev.rumor.protocol.writing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect.Reject.Kind;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Rejection;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.presence.Presence;
import dev.rumor.protocol.transfer.Fetcher;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Notices a log that hangs, and states [Details#DISK] and [Details#BEHIND]. An entry reaches the peers without the
/// disk.
@NullMarked
public final class DiskHealth implements Timed {

    private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

    /// The log hangs after this number of checks without progress. A pause of the process counts as one check.
    private static final int HANGING_CHECKS = 5;

    /// Routes avoid a member for this long after its fault, so a fault that comes and goes does not move them.
    private static final long MIN_RECOVERY_NANOS = Duration.ofSeconds(10).toNanos();

    /// In a busy cluster, a member can always have some open request.
    private static final long MAX_RECOVERY_NANOS = Duration.ofMinutes(5).toNanos();

    private static final Event.DiskChanged WORKING = new Event.DiskChanged(true, DiskFault.NONE, "");
    private static final Event.DiskChanged HANGING = new Event.DiskChanged(
            true,
            DiskFault.HANGING,
            "the disk of this node hangs: it has not finished a write for " + HANGING_CHECKS + " s");

    private final Context context;
    private final Logs logs;
    private final Fetcher fetcher;
    private final Presence presence;

    private Event.DiskChanged log = WORKING;
    private Event.DiskChanged keys = WORKING;
    private long nextCheck = Context.NEVER;
    private int stalledChecks;

    /// When this node last had a fault; [Context#NEVER] if it has recovered.
    private long faultAt = Context.NEVER;

    /// Since when this node lacks records, or 0.
    private long behindMillis;

    public DiskHealth(Context context, Logs logs, Fetcher fetcher, Presence presence) {
        this.context = context;
        this.logs = logs;
        this.fetcher = fetcher;
        this.presence = presence;
    }

    /// A restart does not end a lag.
    ///
    /// @param own the saved entry of this node
    public void start(@Nullable Member own) {
        String since = own == null ? "" : own.details().get(Details.BEHIND);
        if (!since.isEmpty() && since.matches("[0-9]{1,18}")) {
            behindMillis = Long.parseLong(since);
            faultAt = context.now();
        }
    }

    public void changed(Event.DiskChanged event) {
        if (event.isLog()) {
            log = event;
            stalledChecks = 0;
        } else {
            keys = event;
        }
        update();
    }

    /// The log has finished a write.
    public void progressed() {
        stalledChecks = 0;
        if (log == HANGING) {
            changed(WORKING);
        }
    }

    /// Called after each event, when all writes have begun.
    public void schedule() {
        if (nextCheck == Context.NEVER && (logs.isWriting() || faultAt != Context.NEVER)) {
            nextCheck = context.now() + CHECK_NANOS;
        }
    }

    @Override
    public void expired() {
        if (context.now() < nextCheck) {
            return;
        }
        nextCheck = Context.NEVER;
        stalledChecks = logs.isWriting() && isWritable() ? stalledChecks + 1 : 0;
        // The write can have begun just before the first check.
        if (stalledChecks > HANGING_CHECKS) {
            log = HANGING;

            context.warn(log.reason() + ". This node refuses writes until it does; reads still work");
        }
        update();
    }

    public void update() {
        DiskFault fault = (isWritable() ? keys : log).fault();
        boolean isTooSmall = presence.details().has(Details.TOO_SMALL);
        if (fault != DiskFault.NONE || isTooSmall) {
            faultAt = context.now();
        } else if (faultAt == Context.NEVER) {
            return;
        }
        if (!isTooSmall && !lacksRecords()) {
            behindMillis = 0;
        } else if (behindMillis == 0 && faultAt == context.now()) {
            behindMillis = context.wallMillis();
        }
        if (!isWritable() && logs.isWriting()) {
            // After a restart, this node has lacked the run for longer than it has known of the fault.
            behindMillis = Math.min(behindMillis, logs.firstUnwrittenMillis());
        }
        if (context.now() - faultAt >= (behindMillis == 0 ? MIN_RECOVERY_NANOS : MAX_RECOVERY_NANOS)) {
            faultAt = Context.NEVER;
            behindMillis = 0;
        }
        presence.setDetail(Details.DISK, fault.label());
        presence.setDetail(Details.BEHIND, faultAt == Context.NEVER ? "" : Long.toString(behindMillis));
    }

    private boolean lacksRecords() {
        return !isWritable() && logs.isWriting()
                || (!isWritable() || behindMillis > 0) && fetcher.isFetching()
                || logs.all().stream().anyMatch(OriginLog::isPending);
    }

    private boolean isWritable() {
        return log.fault() == DiskFault.NONE;
    }

    /// Why the log accepts no records, or an empty string.
    public String problemOfLog() {
        return log.reason();
    }

    /// Why the keys cannot be saved, or an empty string.
    String problemOfKeys() {
        return keys.reason();
    }

    /// Null if the log accepts records.
    @Nullable
    Rejection rejection() {
        return isWritable()
                ? null
                : new Rejection(log.fault() == DiskFault.FULL ? Kind.FULL : Kind.NOT_READY, log.reason());
    }

    @Override
    public long alarm() {
        return nextCheck;
    }
}
