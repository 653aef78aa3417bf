package dev.rumor.protocol.writing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Effect.Reject.Kind;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Rejection;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.receipts.ReceiptTracker;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/// Writes the records of clients to the log of this node.
///
/// One run is written at a time. Records that arrive in the meantime form the next run, so that a slow disk
/// leads to larger runs and not to a longer queue of writes. Records also wait for slow members and for room in
/// the log, see [LagWindow] and [WriteThrottle].
public final class Publisher implements Timed {

    private static final int MAX_RUN_BYTES = 256 << 10;

    private static final int SMALL_RUNS_PER_LOG = 128;
    private static final long MAX_WAITING_BYTES = 32 << 20;

    /// The number of requests that can wait for their confirmation, including those that are not written yet.
    private static final int MAX_REQUESTS = 100_000;

    /// An encoded record contains more than its payload: the topic and the encoding.
    private static final int MAX_RECORD_OVERHEAD = 1_024;

    /// How long requests wait for the member list of a new peer. Shorter than the default timeout of a client.
    private static final long MEMBER_LIST_NANOS = Duration.ofSeconds(5).toNanos();

    private record Waiting(Event.BroadcastRequested request, long since) {}

    private final Context context;
    private final Settings settings;
    private final Directory directory;
    private final Logs logs;
    private final ReceiptTracker receipts;
    private final LagWindow window;
    private final WriteThrottle throttle;
    private final DiskHealth disk;
    private final Function<ClusterVersion, Rejection> requireVersion;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /// The requests of the run that is being written.
    private List<Event.BroadcastRequested> writing = List.of();

    private Origin writtenTo;

    /// The number of its first record.
    private long first;

    private long waitingBytes;
    private int waitingRecords;
    private String refusal = "";

    /// [Context#NEVER] unless the cluster version is still too low for a waiting request.
    private long versionDeadline = Context.NEVER;

    /// @param requireVersion see `Links.requireVersion`
    public Publisher(
            Context context,
            Settings settings,
            Directory directory,
            Logs logs,
            ReceiptTracker receipts,
            LagWindow window,
            WriteThrottle throttle,
            DiskHealth disk,
            Function<ClusterVersion, Rejection> requireVersion) {
        this.requireVersion = requireVersion;
        this.context = context;
        this.settings = settings;
        this.directory = directory;
        this.logs = logs;
        this.receipts = receipts;
        this.window = window;
        this.throttle = throttle;
        this.disk = disk;
    }

    public void requested(Event.BroadcastRequested request) {
        context.setWallClock(request.wallMillis());
        Rejection rejection = problem(request.draft(), request.quorum());
        if (rejection != null) {
            context.add(rejection.of(request.request()));
            return;
        }
        waiting.add(new Waiting(request, context.now()));
        waitingBytes += cost(request);
        waitingRecords += request.draft().count();
        write();
    }

    /// Returns null if these records can be accepted.
    private Rejection problem(Run.Draft draft, Quorum quorum) {
        if (!refusal.isEmpty()) {
            return new Rejection(Kind.STOPPING, refusal);
        }
        if (disk.rejection() != null) {
            return disk.rejection();
        }
        if (!directory.isOpen()) {
            return new Rejection(Kind.NOT_READY, "this node is starting and does not accept records yet");
        }
        for (byte[] each : draft.records()) {
            if (!draft.isInternal() && each.length > settings.maxPayload() + MAX_RECORD_OVERHEAD) {
                return new Rejection(
                        Kind.TOO_LARGE,
                        "the record has " + each.length + " bytes, but the limit is "
                                + (settings.maxPayload() + MAX_RECORD_OVERHEAD));
            }
            if (each.length > settings.retention().maxBytes()) {
                return new Rejection(
                        Kind.FULL,
                        "the log is full: its limit of " + settings.retention().maxBytes()
                                + " bytes (--retain-hard) is too small for a record of " + each.length + " bytes");
            }
        }
        if (throttle.isStalled() && !draft.freesSpace()) {
            return full();
        }
        if (!quorum.equals(Quorum.ONE) && receipts.waits() + writing.size() + waiting.size() >= MAX_REQUESTS) {
            return new Rejection(
                    Kind.OVERLOADED,
                    "too many requests wait until other members have stored their records; the limit is "
                            + MAX_REQUESTS);
        }
        if (waitingBytes > MAX_WAITING_BYTES) {
            boolean awaitsMembers = throttle.isWaiting() || window.needsReceipts();
            String cause = awaitsMembers ? "other members are too slow: " : "the disk is too slow: ";
            return new Rejection(Kind.OVERLOADED, cause + waitingBytes + " bytes are waiting to be written");
        }
        // This comes last, because a request that fails for another reason must not raise the version.
        Rejection ofVersion = requireVersion.apply(draft.clusterVersion());
        if (awaitsMemberList(ofVersion)) {
            versionDeadline = Math.min(versionDeadline, context.now() + MEMBER_LIST_NANOS);
            return null;
        }
        return ofVersion;
    }

    private boolean awaitsMemberList(Rejection ofVersion) {
        return ofVersion != null && ofVersion.kind() == Kind.NOT_READY && context.now() < versionDeadline;
    }

    /// Raises the version for the waiting requests, or rejects them. Returns false if it is too early for that.
    private boolean decideVersion() {
        if (versionDeadline == Context.NEVER) {
            return true;
        }
        for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
            Event.BroadcastRequested request = each.next().request;
            Rejection rejection = requireVersion.apply(request.draft().clusterVersion());
            if (awaitsMemberList(rejection) && refusal.isEmpty()) {
                return false;
            }
            if (rejection != null) {
                each.remove();
                rejected(request, rejection);
            }
        }
        versionDeadline = Context.NEVER;
        return true;
    }

    private Rejection full() {
        String cause = disk.problemOfKeys().isEmpty()
                ? "other members have not stored the oldest records yet"
                : disk.problemOfKeys();
        return new Rejection(
                Kind.FULL,
                "the log is full: it has reached " + settings.retention().maxBytes() + " bytes, and " + cause);
    }

    private static long cost(Event.BroadcastRequested request) {
        return request.draft().size() + (long) request.draft().count() * Run.RECORD_OVERHEAD_BYTES;
    }

    /// Writes the next run, unless one is being written or the log has no room. Called after each event.
    public void write() {
        window.endWait();
        if (!decideVersion() || !writing.isEmpty() || waiting.isEmpty() || !directory.isOpen()) {
            return;
        }
        Waiting next = waiting.element();
        OriginLog own = logs.get(directory.origin());
        if (next.request.draft().freesSpace()) {
            throttle.endWait();
        } else if (own != null && refusal.isEmpty() && !window.admits(own, next.since)) {
            throttle.endWait();
            return;
        } else if (!throttle.admits(directory.origin(), Run.RUN_OVERHEAD_BYTES + cost(next.request), next.since)) {
            if (!refusal.isEmpty() || throttle.isStalled()) {
                rejectWaiting(refusal.isEmpty() ? full() : new Rejection(Kind.STOPPING, refusal));
                write();
            }
            return;
        }
        first = directory.nextNumber(logs.received(directory.origin()));
        if (first > Position.MAX_NUMBER - MAX_RUN_BYTES) {
            directory.renew("has no record numbers left");
            return;
        }
        writing = new ArrayList<>();
        List<Run.Draft> drafts = new ArrayList<>();
        long cost = Run.RUN_OVERHEAD_BYTES;
        int count = 0;
        while (!waiting.isEmpty() && (writing.isEmpty() || fitsIntoRun(cost + cost(waiting.peek().request)))) {
            Event.BroadcastRequested request = waiting.remove().request;
            writing.add(request);
            drafts.add(request.draft());
            cost += cost(request);
            count += request.draft().count();
        }
        writtenTo = directory.origin();
        logs.appendOwn(directory.origin(), first, count, cost, drafts);
        window.written(first + count - 1, cost);
        if (logs.isFull() || window.needsReceipts()) {
            // The next records wait for the receipts of these.
            logs.get(writtenTo).demand().becameUrgent(first + count - 1, context.now());
        }
    }

    /// A full log allows one run until the members have confirmed it. Small requests share this run, because each
    /// of them would otherwise take a whole round, and delay the logs of other origins.
    private boolean fitsIntoRun(long cost) {
        return cost <= MAX_RUN_BYTES
                && (logs.hasRoom(cost) || cost <= settings.retention().maxBytes() / SMALL_RUNS_PER_LOG);
    }

    /// Rejects all that need room, so that no such record is stored after an earlier one was refused.
    private void rejectWaiting(Rejection rejection) {
        for (Waiting each : waiting) {
            if (!each.request.draft().freesSpace()) {
                rejected(each.request, rejection);
            }
        }
        waiting.removeIf(each -> !each.request.draft().freesSpace());
        throttle.endWait();
    }

    private void rejected(Event.BroadcastRequested request, Rejection rejection) {
        waitingBytes -= cost(request);
        waitingRecords -= request.draft().count();
        context.add(rejection.of(request.request()));
    }

    @Override
    public long alarm() {
        if (versionDeadline != Context.NEVER) {
            return versionDeadline;
        }
        return directory.isOpen() ? Math.min(window.alarm(), throttle.alarm()) : Context.NEVER;
    }

    /// Runs are durable. They can include the one that is being written.
    public void stored(Event.Stored event, OriginLog log) {
        if (writing.isEmpty()
                || !event.origin().equals(writtenTo)
                || event.upTo().number() < first) {
            return;
        }
        long next = first;
        for (Event.BroadcastRequested request : writing) {
            int count = request.draft().count();
            waitingBytes -= cost(request);
            waitingRecords -= count;
            context.add(new Effect.Acknowledge(request.request(), log.origin(), next, count));
            next += count;
            receipts.await(request.request(), log, next - 1, request.quorum());
        }
        writing = List.of();
        write();
    }

    /// Rejects all further requests for this reason; an empty string accepts them again.
    public void reject(String reason) {
        refusal = reason;
    }

    public boolean isIdle() {
        return writing.isEmpty() && waiting.isEmpty();
    }

    /// The number of records that are not durable yet.
    public int waitingRecords() {
        return waitingRecords;
    }
}
