package dev.rumor.host.records;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.MissingLogs;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.map.RetiredOrigins;
import dev.rumor.storage.log.Store;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.CursorCodec;
import dev.rumor.wire.records.Format1Cursor;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.StoredRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Opens the readers of a node at a cursor, and notifies them of new records.
///
/// Runs on the node's event loop.
public final class Subscriptions {

    /// Starts a reader at the oldest record that the node has stored.
    private static final String FROM_START = "start";

    /// Starts a reader after the newest record.
    private static final String FROM_NOW = "now";

    /// Maximum size of the records that all readers together keep in memory between two batches.
    /// The batches of subscribers in this process can take 1.5 times this size in addition.
    private static final long MAX_BUFFERED_BYTES = 32 << 20;

    private static final long MAX_BUFFERED_BYTES_EACH = 4 << 20;

    /// In a flood, a subscriber may get only one batch for each iteration of the event loop. The node reads up to
    /// 2 MiB from each writer in this time, so smaller batches would let even a fast subscriber fall behind.
    private static final long MAX_IN_PROCESS_BATCH_BYTES = 8 << 20;

    private static final long CURSOR_CHECK_MILLIS = 50;
    private static final int MAX_CURSOR_CHECKS = 100;

    /// Ends before the time limit of an HTTP request, so that the client learns the reason.
    private static final int MAX_NOW_CHECKS = 80;

    private final CursorCodec cursorCodec;
    private final Store store;
    private final ScheduledExecutorService loop;
    private final Executor runOnLoop;
    private final ReadableLogs logs = new ReadableLogs();
    private final List<LogReader> readers = new CopyOnWriteArrayList<>();

    /// The names in the member list at the start. A [Format1Cursor] contains only hashes of them.
    private List<String> knownNames = List.of();

    private Supplier<RetiredOrigins> retired = () -> RetiredOrigins.NONE;
    private RetiredOrigins lastRetired = RetiredOrigins.NONE;
    private BooleanSupplier isMapCurrent = () -> false;

    private final OldRecords old = new OldRecords(logs);
    private final HeldRecords held = new HeldRecords();
    private final SenderOrder order = new SenderOrder(logs);
    private boolean notificationScheduled;
    private boolean releaseScheduled;
    private boolean heartbeatScheduled;
    private boolean closed;
    private String refusal = "";

    /// @param runOnLoop runs a task immediately if called on the event loop, otherwise later on the event loop
    public Subscriptions(String cluster, Store store, ScheduledExecutorService loop, Executor runOnLoop) {
        this.cursorCodec = new CursorCodec(cluster);
        this.store = store;
        this.loop = loop;
        this.runOnLoop = runOnLoop;
    }

    /// @param source returns those of the map of this node
    /// @param isCurrent whether this map has all lists that still exist
    public void setRetiredOrigins(Supplier<RetiredOrigins> source, BooleanSupplier isCurrent) {
        retired = source;
        isMapCurrent = isCurrent;
    }

    public OldRecords old() {
        return old;
    }

    /// Lets the [SenderOrder] see the logs of the peers.
    public void setMissingLogs(String ownName, MissingLogs source) {
        order.setMissing(ownName, source);
    }

    public void setHolder(LogHolder holder) {
        held.setHolder(holder);
    }

    /// Whether following readers can get this log up to this number now: its records are stored or known to be lost,
    /// and do not [wait for an earlier log][SenderOrder].
    public boolean isReadable(Origin origin, long number) {
        return number <= order.readableUpTo(origin) || logs.isGone(origin, number);
    }

    /// Whether a reader with this start would take the old records of the cluster for new ones.
    public boolean lacksNow(String from) {
        return from.equals(FROM_NOW) && !old.areKnown();
    }

    /// Also removes the origins of deleted lists from the readers, whose cursors would otherwise name them.
    RetiredOrigins retired() {
        RetiredOrigins current = retired.get();
        for (Origin origin : current.droppedSince(lastRetired)) {
            if (logs.last(origin) == 0 && !logs.isInMemberList(origin)) {
                readers.forEach(each -> each.position().remove(origin, false));
            }
        }
        lastRetired = current.detached();
        return current;
    }

    /// Opens a reader.
    ///
    /// @param from a cursor, [#FROM_START] or [#FROM_NOW]; empty for the start
    /// @param topic selects the records of one topic
    /// @param limit maximum number of records
    /// @param follow whether the reader also receives new records; it then ends only at the limit
    /// @param mayRead selects the topics that the client may read
    /// @throws MalformedException with a sentence for the user if the cursor is invalid
    public LogReader open(String from, Optional<String> topic, long limit, boolean follow, Predicate<String> mayRead)
            throws MalformedException {
        Predicate<String> topics = topic.map(only -> mayRead.and(only::equals)).orElse(mayRead);
        RecordFilter filter = lacksNow(from) ? new RecordFilter(topics, old.decideLater()) : RecordFilter.of(topics);
        return open(position(from), filter, limit, follow);
    }

    private ReaderPosition position(String from) throws MalformedException {
        if (!refusal.isEmpty()) {
            throw new NodeException(ErrorCode.NOT_READY, refusal);
        }
        return switch (from) {
            case "", FROM_START -> new ReaderPosition(withClosedLogs(logs.begins()), false);
            case FROM_NOW -> new ReaderPosition(withClosedLogs(old.ends()), false);
            default -> decode(from);
        };
    }

    /// The position at which [#open] would start, for [#follow].
    ///
    /// @param resumes whether the position must keep the former members whose records this node will never get
    /// @throws MalformedException with a sentence for the user if the cursor is invalid
    public ReaderStart resolve(String from, boolean resumes) throws MalformedException {
        ReaderStart start = position(from).toStart();
        start.position().entrySet().removeIf(each -> !resumes && logs.isGone(each.getKey(), each.getValue()));
        return start;
    }

    /// Opens a reader without an end, which reports its [progress][LogReader#takeProgress].
    public LogReader follow(ReaderStart start, RecordFilter filter) {
        // Unlike a new reader, it must not pass a closed log of which this node has records.
        Map<Origin, Long> numbers = withClosedLogs(new HashMap<>());
        numbers.keySet()
                .removeIf(origin -> logs.last(origin) > 0 || start.missing().containsKey(origin));
        numbers.putAll(start.position());
        ReaderPosition position = new ReaderPosition(numbers, true);
        position.takeProgress();
        start.missing().forEach((origin, upTo) -> {
            position.setUnknown(origin, upTo);
            position.extend(origin, upTo);
        });
        return open(position, filter, Long.MAX_VALUE, true);
    }

    private LogReader open(ReaderPosition position, RecordFilter filter, long limit, boolean follow) {
        logs.newest().forEach((origin, last) -> position.extend(origin, follow ? order.readableUpTo(origin) : last));
        LogReader reader = new LogReader(this, position, filter, limit, follow);
        if (!closed) {
            readers.add(reader);
            readers.forEach(LogReader::reduceMemory);
            scheduleHeartbeat();
        }
        return reader;
    }

    private ReaderPosition decode(String cursor) throws MalformedException {
        if (Format1Cursor.matches(cursor)) {
            return new ReaderPosition(
                    Format1Cursor.decode(cursor, cursorCodec.cluster(), logs.newest(), knownNames), true);
        }
        RetiredOrigins.Expansion known = retired().resolve(cursorCodec.decode(cursor));
        if (!known.isComplete() && !isMapCurrent.getAsBoolean()) {
            throw new NodeException(
                    ErrorCode.NOT_READY,
                    "the node has not received the list of removed members that the cursor needs; try again,"
                            + " or use another node");
        }
        ReaderPosition position = new ReaderPosition(known.numbers(), true);
        if (known.unknownUpTo() > 0) {
            logs.newest().forEach((origin, last) -> {
                boolean mayBeListed = !known.isComplete() || !logs.isInMemberList(origin);
                if (mayBeListed
                        && last <= known.unknownUpTo()
                        && !known.numbers().containsKey(origin)) {
                    position.setUnknown(origin, last);
                }
            });
        }
        return position;
    }

    /// A node never receives the records that all members had deleted before it joined. A new reader starts after
    /// them, as it does on the other nodes, so that its cursor need not name their origins.
    private Map<Origin, Long> withClosedLogs(Map<Origin, Long> numbers) {
        retired().ends().forEach((origin, end) -> {
            if (logs.isClosed(origin, end)) {
                numbers.putIfAbsent(origin, end);
            }
        });
        return numbers;
    }

    /// Runs the action when [#open] can use this cursor, or after a few seconds. A node that is starting or joining
    /// can lack a list of removed origins, or [not know][#lacksNow] which records are new.
    public void whenCursorIsKnown(String from, Runnable action) {
        whenCursorIsKnown(from, action, from.equals(FROM_NOW) ? MAX_NOW_CHECKS : MAX_CURSOR_CHECKS);
    }

    private void whenCursorIsKnown(String from, Runnable action, int checks) {
        if (checks == 0 || closed || !lacksNow(from) && !lacksList(from)) {
            action.run();
        } else {
            loop.schedule(
                    () -> whenCursorIsKnown(from, action, checks - 1), CURSOR_CHECK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private boolean lacksList(String cursor) {
        try {
            return retired().expand(cursorCodec.decode(cursor)).isEmpty();
        } catch (MalformedException reportedByOpen) {
            return false;
        }
    }

    /// Reads a single record. The result is empty if the record is not stored, or not available to readers yet.
    public CompletableFuture<Optional<StoredRecord>> find(Origin origin, long number) {
        return findRun(origin, number).thenApply(run -> run.flatMap(found -> recordOf(found, number)));
    }

    /// Empty if the record is no broadcast.
    public static Optional<StoredRecord> recordOf(Run run, long number) {
        return RecordCodec.readableRecords(run).stream()
                .filter(record -> record.number() == number)
                .findFirst();
    }

    /// Like [#find], for the run that contains the record.
    public CompletableFuture<Optional<Run>> findRun(Origin origin, long number) {
        CompletableFuture<Optional<Run>> found = new CompletableFuture<>();
        long last = logs.last(origin);
        if (number > last) {
            found.complete(Optional.empty());
            return found;
        }
        store.read(
                origin,
                number - 1,
                last,
                1,
                runs -> found.complete(runs.stream()
                        .filter(run ->
                                run.first() <= number && number <= run.end().number())
                        .findFirst()));
        return found;
    }

    // --- events and effects of the node

    /// Called before the node handles the event.
    public void eventOccurred(Event event) {
        switch (event) {
            case Event.Started started -> {
                logs.started(started);
                order.started(started);
                scheduleRelease();
                knownNames = started.entries().stream()
                        .map(each -> each.origin().name())
                        .distinct()
                        .toList();
            }
            case Event.Trimmed trimmed -> logs.trimmed(trimmed);
            default -> {}
        }
    }

    private void scheduleRelease() {
        if (!releaseScheduled && order.holdsAny() && !closed) {
            releaseScheduled = true;
            loop.schedule(this::release, SenderOrder.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void release() {
        releaseScheduled = false;
        for (Origin origin : order.release()) {
            if (logs.last(origin) > 0) { // the log can have been moved or forgotten
                announce(origin, logs.last(origin), null);
            }
        }
        scheduleRelease();
    }

    public void entrySaved(Entry entry) {
        logs.entrySaved(entry);
        if (entry instanceof Removal removal && removal.storedUpTo() > logs.last(removal.origin())) {
            held.holder().ifPresent(holder -> holder.closed(removal));
        }
    }

    /// Notifies readers that these records are available, or that they are lost.
    public void recordsDelivered(Effect.Deliver effect) {
        Origin origin = effect.origin();
        logs.delivered(effect);
        order.delivered(effect);
        if (order.holds(origin)) {
            scheduleRelease();
        } else {
            announce(origin, effect.upTo(), logs.appended(origin, effect.after(), effect.upTo()));
        }
    }

    /// @param run null unless it has exactly the new records
    private void announce(Origin origin, long upTo, Run run) {
        for (LogReader reader : readers) {
            if (reader.follows() && (run == null || !reader.offer(run))) {
                reader.position().extend(origin, logs.availableAfter(origin, 0), upTo);
            }
        }
        if (!notificationScheduled && !readers.isEmpty()) {
            notificationScheduled = true;
            loop.execute(() -> {
                notificationScheduled = false;
                readers.forEach(LogReader::continueReading);
            });
        }
    }

    /// Keeps the records that consumers and the subscribers in this process still need; see [HeldRecords].
    public Effect.Trim limit(Effect.Trim trim, ProtocolNode node) {
        return held.limit(trim, trim.limitedTo(this::lastReadInProcess), node);
    }

    private long lastReadInProcess(Origin origin) {
        return readers.stream()
                .filter(LogReader::isInProcess)
                .mapToLong(reader -> reader.position().number(origin))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    public void recordsMoved(Effect.MoveRecords effect) {
        logs.moved(effect);
        order.moved(effect);
        readers.forEach(each -> each.move(effect.from(), effect.after().number(), effect.to()));
        held.holder()
                .ifPresent(holder -> holder.moved(effect.from(), effect.after().number(), effect.to()));
    }

    public void logForgotten(Origin origin) {
        long last = logs.last(origin);
        logs.forgotten(origin);
        Long end = readers.isEmpty() ? null : retired().ends().get(origin);
        boolean isRetired = end != null && logs.isClosed(origin, end);
        readers.forEach(each -> each.remove(origin, isRetired));
        held.holder().ifPresent(holder -> holder.forgotten(origin, last));
    }

    private void scheduleHeartbeat() {
        if (!heartbeatScheduled && readers.stream().anyMatch(reader -> !reader.isInProcess())) {
            heartbeatScheduled = true;
            loop.schedule(
                    () -> {
                        heartbeatScheduled = false;
                        readers.forEach(LogReader::sendHeartbeatIfDue);
                        scheduleHeartbeat();
                    },
                    LogReader.HEARTBEAT_INTERVAL.toMillis() / 2,
                    TimeUnit.MILLISECONDS);
        }
    }

    public void close() {
        closed = true;
        readers.forEach(LogReader::close);
    }

    /// After [#close]: the node continues to run, and gives new readers this reason.
    public void refuse(String reason) {
        refusal = reason;
    }

    // --- for the readers

    /// Maximum size of the records that one reader keeps in memory.
    long maxReaderBytes() {
        return Math.min(MAX_BUFFERED_BYTES_EACH, shareOfEachReader());
    }

    /// A subscriber in this process has up to three batches.
    long maxInProcessBatchBytes() {
        return Math.min(MAX_IN_PROCESS_BATCH_BYTES, shareOfEachReader() / 2);
    }

    private long shareOfEachReader() {
        return MAX_BUFFERED_BYTES / Math.max(1, readers.size());
    }

    void runOnLoop(Runnable task) {
        runOnLoop.execute(task);
    }

    ScheduledExecutorService loop() {
        return loop;
    }

    Store store() {
        return store;
    }

    public ReadableLogs logs() {
        return logs;
    }

    public CursorCodec cursorCodec() {
        return cursorCodec;
    }

    void remove(LogReader reader) {
        readers.remove(reader);
    }
}
