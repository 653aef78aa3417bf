package dev.rumor.protocol.writing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.origins.OriginLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Lets this node write only as fast as the slowest working member stores its records. A member works unless it is
/// cut off or faulty. The limit of the log cannot do this: a writer that lacks the records of other writers still
/// has room when the logs of its peers are full.
///
/// The window limits how much the lag of that member grows, not the lag itself. A member that returns with a large lag
/// therefore delays no writer that is slower than half of its own speed.
@NullMarked
public final class LagWindow {

    /// The windows of ten writers fit into the part of a log that an early trim keeps.
    private static final int WINDOWS_PER_LOG = 16;

    private static final int MARKS_PER_WINDOW = 256;

    /// No request waits longer for the window, so that one slow member causes no timeouts. A member that has
    /// confirmed nothing for this time is stuck, and no request waits for it.
    static final long MAX_WAIT_NANOS = Duration.ofSeconds(3).toNanos();

    private final Context context;
    private final Membership membership;
    private final Supplier<List<Member>> cutOff;
    private final long size;
    private final long markBytes;
    private final boolean keepsRecordsForAll;

    /// Maps the numbers of some uncommitted records to the value that [#writtenBytes] had after their runs.
    private final TreeMap<Long, Long> marks = new TreeMap<>();

    private long writtenBytes;
    private long usedBytes;

    /// The last record that all working members had stored at the last [#update].
    private long confirmed;

    private long progressAt;

    private long alarm = Context.NEVER;

    public LagWindow(Context context, Settings settings, Membership membership, Supplier<List<Member>> cutOff) {
        this.context = context;
        this.membership = membership;
        this.cutOff = cutOff;
        long share = Math.max(1, settings.retention().maxBytes() / WINDOWS_PER_LOG);
        this.size = settings.hasConnections() ? share : Long.MAX_VALUE; // without connections, there are no receipts
        this.markBytes = Math.max(1, size / MARKS_PER_WINDOW);
        this.keepsRecordsForAll = settings.retention().whenFull() == Settings.WhenFull.REFUSE;
    }

    /// Returns whether a request that has arrived at this time can be written now.
    boolean admits(OriginLog own, long requestedAt) {
        if (needsReceipts()) {
            update(own);
        }
        long deadline = Math.min(requestedAt, progressAt) + MAX_WAIT_NANOS;
        alarm = usedBytes < size || context.now() >= deadline ? Context.NEVER : deadline;
        return alarm == Context.NEVER;
    }

    private void update(OriginLog own) {
        long missing = cutOff.get().stream().filter(Member::isActive).count();
        long upTo = own.commits().upTo();
        if (missing > 0 || membership.hasFaulty()) {
            upTo = Math.max(upTo, own.commits().withoutSmallFor(membership.activeHash()));
        }
        progressAt = upTo > confirmed ? context.now() : progressAt;
        // In these cases, ReceiptCollector does not report how far the working members have stored the log.
        boolean isUnknown = missing > 0 && (keepsRecordsForAll || 2 * missing >= membership.activeMembers());
        usedBytes = isUnknown ? 0 : usedAfter(upTo);
        confirmed = upTo;
        Long oldest = marks.floorKey(Math.max(own.commits().upTo(), own.begin().number()));
        if (oldest != null) {
            marks.headMap(oldest).clear();
        }
    }

    /// Records that are older than the window free only half of their cost, so that a member catches up during a flood.
    private long usedAfter(long upTo) {
        Map.Entry<Long, Long> before = marks.floorEntry(confirmed);
        Map.Entry<Long, Long> after = marks.floorEntry(upTo);
        long guess = upTo > confirmed ? markBytes : 0; // for the records of a former process
        long stored = before == null || after == null ? guess : Math.max(0, after.getValue() - before.getValue());
        long lag = after == null ? Long.MAX_VALUE : writtenBytes - after.getValue();
        return Math.clamp(usedBytes - stored / 2, 0, lag);
    }

    /// @param last the number of the last record of the run
    void written(long last, long cost) {
        if (writtenBytes % markBytes + cost < markBytes) {
            marks.pollLastEntry();
        }
        writtenBytes += cost;
        marks.put(last, writtenBytes);
        // A run that has waited too long does not count. It would delay the requests that follow a flood.
        if (usedBytes < size) {
            progressAt = needsReceipts() ? progressAt : context.now();
            usedBytes += cost;
        }
    }

    /// Whether the members have to confirm records at once. Otherwise, they collect their receipts for a while.
    boolean needsReceipts() {
        return 2 * usedBytes >= size;
    }

    /// Call this before each attempt to write, because the waiting request may have been refused.
    void endWait() {
        alarm = Context.NEVER;
    }

    long alarm() {
        return alarm;
    }
}
