package dev.rumor.host.records;

import dev.rumor.api.RecordBatch;
import dev.rumor.client.RecordRange;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.records.ReaderPosition.Unread;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Reads all records after a cursor once, in the order of [RecordMerger]. With `follows`, it then continues with
/// new records as they arrive.
///
/// The caller requests each batch. A slow caller therefore needs memory only for its position in each log and
/// for a limited number of records; the other records stay in the log.
///
/// If a record is damaged, the reader waits until the node has fetched it from another node. If that takes too
/// long, the record is reported as a gap. A gap follows the previous record of its origin, because the time of
/// the missing records is unknown.
///
/// [#next] and [#close] may be called on any thread; everything else runs on the node's event loop.
public final class LogReader implements AutoCloseable {

    /// If no record arrives within this time, the reader returns an empty batch, which shows that the node is
    /// alive.
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

    private static final long REPAIR_TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long REPAIR_RETRY_MILLIS = 50;

    /// The reader pauses if it has read this much more than a batch. Without pauses, a filter that rejects most
    /// records would block the event loop.
    private static final long MAX_EXTRA_BYTES = 3L * BatchBuilder.MAX_BYTES;

    private final Subscriptions subscriptions;
    private final ReaderPosition position;
    private final RecordMerger merger;
    private final RecordFilter filter;
    private final boolean follows;
    private long remaining;
    private BatchBuilder batch;

    /// Receives the next batch. Null if no batch is requested.
    private Consumer<RecordBatch> callback;

    private long waitingSince;
    private long missingSince;

    /// The size of the runs that were read since the last batch or pause.
    private long readBytes;

    private boolean isInProcess;
    private boolean sendsCursors = true;
    private boolean positionSent;
    private boolean continuing;
    private boolean reading;
    private boolean paused;
    private boolean closed;

    LogReader(Subscriptions subscriptions, ReaderPosition position, RecordFilter filter, long limit, boolean follows) {
        this.subscriptions = subscriptions;
        this.position = position;
        this.merger = new RecordMerger(position);
        this.filter = filter;
        this.follows = follows;
        this.remaining = limit;
        this.batch = new BatchBuilder(this::cursor, filter, limit, BatchBuilder.MAX_BYTES);
        position.onManyNewOrigins(this::keepCursorsShort);
    }

    /// A client adds each origin of a batch to its cursors. Only the cursor of the next batch can omit them.
    private void keepCursorsShort() {
        if (sendsCursors
                && !position.needsSuffixes()
                && !subscriptions.retired().isEmpty()) {
            batch.end();
        }
    }

    boolean follows() {
        return follows;
    }

    boolean isInProcess() {
        return isInProcess;
    }

    ReaderPosition position() {
        return position;
    }

    /// For a caller in the process of the node: it needs no heartbeats, and the node keeps its unread records.
    /// May be called on any thread.
    public void setInProcess() {
        subscriptions.runOnLoop(() -> isInProcess = true);
    }

    /// For a caller that ignores [RecordBatch#startCursor]. May be called on any thread.
    public void disableCursors() {
        subscriptions.runOnLoop(() -> sendsCursors = false);
    }

    /// Replaces long cursors with suffixes. Call this on the event loop, before the first batch.
    public void useSuffixes() {
        position.useSuffixes();
    }

    /// The position of each origin that has changed since the last call. Call this in the receiver of each batch of a
    /// reader from [Subscriptions#follow].
    public Map<Origin, Long> takeProgress() {
        return position.takeProgress();
    }

    /// Whether the reader has passed all records of the node. Call this on the event loop.
    public boolean isAtEnd() {
        return position.isDone();
    }

    /// Whether its caller has received all records of the node. Call this on the event loop.
    public boolean hasSentAll() {
        return position.isDone() && batch.isEmpty();
    }

    /// Whether a gap is known to follow. Call this on the event loop.
    public boolean hasGapAhead() {
        return position.hasUnknownAhead();
    }

    /// If the reader waits for this run, adds the run to the next batch without reading it from the log.
    ///
    /// @return whether the whole run was added
    boolean offer(Run run) {
        long after = run.previous().number();
        boolean isWaiting = callback != null || isInProcess && positionSent;
        if (!isWaiting || batch.isFull() || !position.isDone() || position.number(run.origin()) != after) {
            return false;
        }
        long passed = batch.add(run, after);
        position.advance(run.origin(), passed);
        return passed == run.end().number();
    }

    /// All records of `from` that follow this number belong to another origin now.
    void move(Origin from, long after, Origin to) {
        batch.end();
        merger.remove(from);
        position.move(from, after, to);
    }

    /// The reader gets a gap instead of the remaining records up to this number. Call this on the event loop.
    ///
    /// @return false if the reader has passed them
    public boolean lose(Origin origin, long upTo) {
        boolean isAhead = position.number(origin) < upTo;
        position.setUnknown(origin, upTo);
        position.extend(origin, upTo);
        continueReading();
        return isAhead;
    }

    /// The log of this origin does not exist any more.
    void remove(Origin origin, boolean isRetired) {
        batch.end();
        merger.remove(origin);
        position.remove(origin, isRetired);
    }

    void reduceMemory() {
        merger.reduceMemory(subscriptions.maxReaderBytes());
    }

    /// Requests the next batch. A reader that follows first receives an empty batch with its position. Call
    /// this method again only after the previous batch has arrived, and not after the last batch.
    ///
    /// @param receiver runs on the event loop; not called if the reader is closed
    public void next(Consumer<RecordBatch> receiver) {
        subscriptions.runOnLoop(() -> {
            callback = receiver;
            waitingSince = System.nanoTime();
            continueReading();
        });
    }

    @Override
    public void close() {
        subscriptions.runOnLoop(() -> {
            closed = true;
            subscriptions.remove(this);
        });
    }

    /// Continues until the requested batch is complete, or until the reader has to wait for the log or for new
    /// records. A nested call returns immediately.
    void continueReading() {
        if (continuing) {
            return;
        }
        continuing = true;
        try {
            boolean progress = true;
            while (progress && callback != null && !reading && !paused && !closed) {
                progress = advance();
            }
        } finally {
            continuing = false;
        }
    }

    /// @return false if the reader has to wait for new records
    private boolean advance() {
        if (follows && !positionSent) {
            positionSent = true;
            sendBatch();
            return true;
        }
        Optional<Unread> unread = merger.fill(batch);
        if (unread.isEmpty() && batch.isEmpty() && follows) {
            return false;
        }
        if (unread.isEmpty() || isHeartbeatDue()) {
            sendBatch();
        } else if (position.unknownUpTo(unread.get().origin()) > unread.get().after()) {
            addGap(unread.get(), position.unknownUpTo(unread.get().origin()));
        } else if (readBytes > maxBatchBytes() + MAX_EXTRA_BYTES) {
            pause(0);
        } else {
            read(unread.get());
        }
        return true;
    }

    void sendHeartbeatIfDue() {
        if (!closed && callback != null && !reading && isHeartbeatDue()) {
            sendBatch();
        }
    }

    /// Even without heartbeats, the records of an incomplete batch do not wait longer than the interval.
    private boolean isHeartbeatDue() {
        return (!isInProcess || !batch.isEmpty()) && System.nanoTime() - waitingSince >= HEARTBEAT_INTERVAL.toNanos();
    }

    private void read(Unread unread) {
        long maxBytes = subscriptions.maxReaderBytes();
        reading = true;
        subscriptions.store().read(unread.origin(), unread.after(), unread.upTo(), merger.readSize(maxBytes), runs -> {
            reading = false;
            if (!closed && isCurrent(unread)) {
                addRecords(unread, runs, maxBytes);
            }
            continueReading();
        });
    }

    /// Whether the position is still before these records. It changes if they are moved to another origin.
    private boolean isCurrent(Unread unread) {
        return position.number(unread.origin()) == unread.after();
    }

    private void addRecords(Unread unread, List<Run> runs, long maxBytes) {
        if (runs.isEmpty()) {
            handleMissing(unread);
            return;
        }
        missingSince = 0;
        merger.add(unread, runs, maxBytes);
        runs.forEach(run -> readBytes += run.cost());
    }

    private void handleMissing(Unread unread) {
        Origin origin = unread.origin();
        long lostUpTo = subscriptions.logs().availableAfter(origin, unread.after());
        long now = System.nanoTime();
        missingSince = missingSince == 0 ? now : missingSince;
        if (lostUpTo > unread.after()) {
            addGap(unread, lostUpTo);
        } else if (now - missingSince >= REPAIR_TIMEOUT_NANOS) {
            addGap(unread, subscriptions.store().nextReadable(origin, unread.after(), unread.upTo()) - 1);
        } else {
            if (!batch.isEmpty()) {
                sendBatch();
            }
            pause(REPAIR_RETRY_MILLIS);
        }
    }

    private void addGap(Unread unread, long upTo) {
        missingSince = 0;
        if (upTo > unread.after()) {
            batch.addGap(new RecordRange(ApiMapper.id(unread.origin(), unread.after() + 1), upTo));
            position.advance(unread.origin(), upTo);
        }
    }

    private void pause(long millis) {
        paused = true;
        readBytes = 0;
        subscriptions.loop().schedule(this::resume, millis, TimeUnit.MILLISECONDS);
    }

    private void resume() {
        paused = false;
        continueReading();
    }

    private String cursor() {
        return sendsCursors ? position.encode(subscriptions.cursorCodec(), subscriptions.retired()) : "";
    }

    /// A batch for this process does not have to fit into a frame.
    private long maxBatchBytes() {
        return Math.max(BatchBuilder.MAX_BYTES, isInProcess ? subscriptions.maxInProcessBatchBytes() : 0);
    }

    private void sendBatch() {
        remaining -= batch.size();
        readBytes = 0;
        RecordBatch next = batch.build(remaining == 0 || position.isDone() && !follows);
        batch = new BatchBuilder(this::cursor, filter, remaining, maxBatchBytes());
        reduceMemory();
        if (next.isLast()) {
            subscriptions.remove(this);
        }
        Consumer<RecordBatch> receiver = callback;
        callback = null;
        receiver.accept(next);
    }
}
