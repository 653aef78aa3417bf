package dev.rumor.storage.log;

import dev.rumor.net.Loops;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.DirectoryFormat;
import dev.rumor.storage.StoreObserver;
import dev.rumor.storage.log.LogWriter.WriteRequest;
import dev.rumor.storage.log.LogWriter.WrittenGroup;
import dev.rumor.storage.log.RetainedSegments.TrimLimits;
import dev.rumor.storage.log.RetainedSegments.TrimResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores records in a log on disk. [LogWriter] writes the records, [LogIndex] finds them, and
/// [BackgroundReader] reads them if they are not in memory.
public final class DiskStore implements Store {

    /// The retained records fill about this many segments. Only complete segments can be deleted, so a log of a
    /// few large segments would exceed its limits by far.
    static final int RETAINED_SEGMENTS = 16;

    private static final long MIN_SEGMENT_MILLIS = 1_000;

    /// The maximum cost of the durable runs that remain in memory.
    private static final long CACHE_BYTES =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32);

    /// A larger backlog is written at once.
    private static final long MAX_DEFERRED_BYTES = 2 << 20;

    /// The location of a run that is not durable yet. No segment has the number 0.
    private static final long PENDING = 0;

    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final StoreOptions options;
    private final Consumer<Event> post;
    private final Executor eventLoop;
    private final StoreObserver observer;
    private final Logger log;
    private final BackgroundReader reader;
    private LogIndex index;
    private RetainedSegments segments;
    private LogWriter writer;
    private long backlogBytes;
    private final WriteLoad load = new WriteLoad(System.nanoTime());

    /// The newest durable runs that are still in memory, oldest first.
    private final Deque<Run> cache = new ArrayDeque<>();

    private long cachedBytes;

    /// The moves that are not durable yet.
    private final Deque<StateChange.Moved> pendingMoves = new ArrayDeque<>();

    private Consumer<Event.DiskChanged> faultListener = change -> {};
    private DiskFault fault = DiskFault.NONE;

    /// The origin that the log had at the start; null once another one was requested.
    private Origin savedOrigin;

    /// Reports the last request for an origin, once.
    private CompletableFuture<Void> opening = new CompletableFuture<>();

    private final EntryWrites entries = new EntryWrites(request -> writer.add(request));

    private final DirectoryFormat format;

    /// @param post receives the events on the event loop
    public DiskStore(StoreOptions options, Consumer<Event> post, Executor eventLoop, StoreObserver observer) {
        this.options = options;
        this.post = post;
        this.eventLoop = eventLoop;
        this.observer = observer;
        this.log = LoggerFactory.getLogger("rumor." + options.name());
        this.format = new DirectoryFormat(options.disk());
        this.reader = new BackgroundReader(
                options.name(), options.disk(), eventLoop, this::pausesReads, observer, this::fail, log);
    }

    @Override
    public Event.Started open(long wallMillis) throws IOException {
        try {
            Recovery recovery = Recovery.run(options.disk());
            Event.Started event = recovery.describe(wallMillis).with(format.load());
            index = recovery.index();
            savedOrigin = event.origin().orElse(null);
            logRecovery(recovery, event);
            SegmentWriter segmentWriter = recovery.openWriter(options.saltSource());
            segments = new RetainedSegments(index, recovery.segments());
            segments.add(segmentWriter.segment());
            writer = new LogWriter(
                    options,
                    format,
                    new ReservedSpace(options.disk()),
                    segmentWriter,
                    recovery.state(),
                    new LogWriter.Callbacks(eventLoop, this::reportDurable, this::reportFault, this::fail));
            writer.start();
            return event;
        } catch (IOException e) {
            throw new IOException("the record log cannot be opened: " + DataDirectory.reason(e), e);
        }
    }

    private void fail(String reason) {
        post.accept(new Event.StoreFailed(reason));
    }

    /// Logs warnings only if data was lost.
    private void logRecovery(Recovery recovery, Event.Started started) {
        boolean isUnclean = !started.entries().isEmpty() || started.origin().isPresent();
        if (recovery.discardedBytes() > 0 || isUnclean && !recovery.state().isCleanShutdown()) {
            String summary = String.format(
                    Locale.ROOT,
                    "unclean shutdown: recovered %,d records, discarded %,d bytes",
                    index.recordCount(),
                    recovery.discardedBytes());
            if (recovery.discardedBytes() > 0) {
                log.warn(summary);
            } else {
                log.info(summary);
            }
        }
        for (Event.StoredLog each : started.logs()) {
            if (!each.damaged().isEmpty()) {
                log.warn(
                        "the records {} of {} are damaged; this node fetches them from other members",
                        each.damaged(),
                        each.origin());
            }
        }
        if (!recovery.state().isComplete()) {
            log.warn("a part of the record log is missing; this node fetches the missing records from other members");
        }
    }

    // --- writing

    @Override
    public void openOrigin(Origin origin) {
        CompletableFuture<Void> opened = new CompletableFuture<>();
        opened.thenRun(() -> post.accept(new Event.OriginOpened()));
        opening = opened;
        savedOrigin = origin.equals(savedOrigin) ? origin : null;
        write(new StateChange.OriginOpened(origin), () -> opened.complete(null));
        openWithoutDisk();
    }

    /// A node that keeps its origin must also start on a disk that accepts no write.
    private void openWithoutDisk() {
        if (fault != DiskFault.NONE && savedOrigin != null) {
            opening.complete(null);
        }
    }

    @Override
    public void saveEntry(Entry entry) {
        entries.add(entry.key(), new StateChange.EntrySaved(entry));
    }

    @Override
    public void deleteEntry(Entry entry) {
        entries.add(entry.key(), new StateChange.EntryDeleted(entry.key()));
    }

    @Override
    public void saveClusterVersion(ClusterVersion version) {
        format.require(version);
        writer.add(new WriteRequest.UpdateState(List.of(), List.of(), () -> {}));
    }

    @Override
    public void awaitClusterVersion() throws IOException {
        format.save();
    }

    private void write(StateChange change, Runnable onDurable) {
        entries.flush();
        writer.add(new WriteRequest.UpdateState(List.of(change), List.of(), onDurable));
    }

    @Override
    public void append(Run run) {
        append(run, true);
    }

    @Override
    public void appendDeferred(Run run) {
        append(run, backlogBytes + run.cost() > MAX_DEFERRED_BYTES);
    }

    @Override
    public void hurry() {
        writer.hurry();
    }

    private void append(Run run, boolean isUrgent) {
        OriginIndex existing = index.getOrCreate(run.origin());
        if (run.end().number() <= existing.begin().number()) {
            // The damaged run was trimmed in the meantime.
            Event stored = new Event.Stored(run.origin(), run.previous(), run.end());
            writer.add(new WriteRequest.UpdateState(List.of(), List.of(), () -> post.accept(stored)));
            return;
        }
        WriteRequest.AppendRun append = new WriteRequest.AppendRun(
                run, run.end().number() <= existing.end().number(), isUrgent);
        index.add(run, PENDING);
        backlogBytes += run.cost();
        load.appended(run.cost(), isUrgent, System.nanoTime());
        writer.add(append);
    }

    @Override
    public void skip(Origin origin, Gap gap) {
        index.skip(origin, gap);
        write(new StateChange.Skipped(origin, gap), () -> {});
    }

    @Override
    public void moveRecords(Origin from, Position after, Origin to) {
        OriginIndex log = index.get(from);
        Position end = log == null ? after : log.end();
        index.move(from, after, to);
        if (end.number() > after.number()) {
            StateChange.Moved moved = new StateChange.Moved(from, new Gap(after, end), to);
            pendingMoves.add(moved);
            write(moved, pendingMoves::remove);
        } else {
            write(new StateChange.Log(to, after, after), () -> {});
        }
    }

    @Override
    public void forget(Origin origin) {
        index.forget(origin);
        write(new StateChange.Forgotten(origin), () -> {});
    }

    @Override
    public long backlogBytes() {
        return backlogBytes;
    }

    @Override
    public void setFaultListener(Consumer<Event.DiskChanged> listener) {
        faultListener = listener;
    }

    private void reportFault(DiskFault next, String error) {
        String reason = "";
        if (next == DiskFault.FULL) {
            reason = "the disk of this node is full: free some space in " + options.disk();
            log.warn(
                    "the disk is full: free some space in {}. Until then this node refuses broadcasts and does not "
                            + "store records from other members. Reads still work, and no restart is needed.",
                    options.disk());
        } else if (next != DiskFault.NONE) {
            reason = "the disk of this node is " + next.label() + ": cannot write to " + options.disk() + ": " + error;
            log.warn("{}. This node refuses writes, and tries again each second. Reads still work.", reason);
        } else {
            log.info(
                    "the disk {} again; this node accepts broadcasts", fault == DiskFault.FULL ? "has space" : "works");
        }
        fault = next;
        faultListener.accept(new Event.DiskChanged(true, next, reason));
        openWithoutDisk();
    }

    private void reportDurable(WrittenGroup group) {
        segments.add(group.newestSegment());
        int records = 0;
        for (WriteRequest request : group.requests()) {
            if (request instanceof WriteRequest.AppendRun append) {
                markDurable(append);
                records += append.run.count();
            }
        }
        group.runs().forEach(post);
        observer.synced(records, group.nanos());
        for (WriteRequest request : group.requests()) {
            switch (request) {
                case WriteRequest.UpdateState update -> update.onDurable().run();
                case WriteRequest.StartSegment roll -> roll.onDurable().run();
                case WriteRequest.Wipe wipe -> wipe.done().complete(true);
                case WriteRequest.AppendRun _, WriteRequest.Close _ -> {}
            }
        }
    }

    private void markDurable(WriteRequest.AppendRun append) {
        Run run = append.run;
        backlogBytes -= run.cost();
        if (append.isUrgent) {
            load.urgentRunStored(System.nanoTime());
        }
        segments.add(append.segment);
        append.segment.addRun(run, append.isRepair ? 0 : run.cost());
        OriginIndex current = find(run);
        if (current != null) {
            current.relocate(run.end(), PENDING, append.location);
        }
        cache.add(run);
        cachedBytes += run.cost();
        while (cachedBytes > CACHE_BYTES) {
            Run oldest = cache.remove();
            cachedBytes -= oldest.cost();
            index.removeFromMemory(oldest);
        }
    }

    /// Returns the log that contains the run, which may have moved after it was appended.
    private OriginIndex find(Run run) {
        OriginIndex log = index.get(run.origin());
        Origin origin = run.origin();
        for (StateChange.Moved move : pendingMoves) {
            boolean isFound = log != null && log.contains(run.end());
            if (!isFound && move.from().equals(origin)) {
                origin = move.to();
                log = index.get(origin);
            }
        }
        return log;
    }

    // --- reading

    private boolean pausesReads() {
        return load.pausesReads(System.nanoTime());
    }

    @Override
    public void read(Origin origin, long after, long upTo, int maxBytes, Consumer<List<Run>> callback) {
        List<StoredRun> found = index.find(origin, after, upTo, maxBytes);
        List<Run> cached = index.readFromMemory(origin, found, maxBytes);
        if (found.isEmpty() || !cached.isEmpty()) {
            callback.accept(cached);
            return;
        }
        List<StoredRun> durable =
                found.stream().takeWhile(run -> run.location() != PENDING).toList();
        reader.read(origin, durable, maxBytes, result -> {
            reportDamage(origin, result.damaged());
            callback.accept(result.runs());
        });
    }

    /// Ignores runs that were trimmed, moved or repaired during the read.
    private void reportDamage(Origin origin, StoredRun damaged) {
        OriginIndex current = damaged == null ? null : index.get(origin);
        if (current != null && current.relocate(damaged.end(), damaged.location(), Extent.DAMAGED)) {
            log.warn(
                    "the records of {} from {} to {} are damaged ({}, position {})",
                    origin,
                    damaged.previous().number() + 1,
                    damaged.end().number(),
                    Segment.fileName(Segment.numberAt(damaged.location())),
                    Segment.positionAt(damaged.location()));
            post.accept(new Event.Damaged(origin, new Gap(damaged.previous(), damaged.end())));
        }
    }

    @Override
    public long nextReadable(Origin origin, long after, long upTo) {
        return index.nextReadable(origin, after, upTo);
    }

    LogIndex index() {
        return index;
    }

    @Override
    public long recordCount() {
        return index.recordCount();
    }

    // --- trimming

    /// Deletes complete segments. Before the newest segment can be deleted, the writer must start the next one.
    @Override
    public void trim(List<Effect.Removable> removable, long maxBytes, long maxAgeMillis) {
        long wallMillis = options.wallMillis().getAsLong();
        long oldestMillis = maxAgeMillis > 0 ? wallMillis - maxAgeMillis : Long.MIN_VALUE;
        long segmentMillis = Math.max(MIN_SEGMENT_MILLIS, maxAgeMillis / RETAINED_SEGMENTS);
        TrimLimits limits = new TrimLimits(removable, maxBytes, oldestMillis);
        Segment newest = segments.newest();
        boolean hasOldRecords = maxAgeMillis > 0 && newest.hasRecordsBefore(wallMillis - segmentMillis);
        List<Segment> found = segments.findRemovable(limits);
        if (hasOldRecords || newest.cost() > 0 && found.contains(newest) || segments.isNewestTooLarge(maxBytes)) {
            writer.add(new WriteRequest.StartSegment(() -> delete(segments.findRemovable(limits), removable)));
        } else {
            delete(found, removable);
        }
    }

    private void delete(List<Segment> found, List<Effect.Removable> removable) {
        TrimResult result = segments.remove(found, removable);
        Event trimmed = new Event.Trimmed(result.logs(), result.bytes());
        if (result.segments().isEmpty() && result.logs().isEmpty()) {
            post.accept(trimmed);
            return;
        }
        List<StateChange> changes = new ArrayList<>();
        result.logs().forEach(each -> changes.add(new StateChange.Trimmed(each.origin(), each.begin())));
        entries.flush();
        writer.add(new WriteRequest.UpdateState(changes, result.segments(), () -> {
            reader.closeFiles(result.segments());
            post.accept(trimmed);
        }));
    }

    @Override
    public CompletableFuture<Boolean> wipe(Predicate<Run> matches) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Segment used = segments.newest().cost() > 0 || backlogBytes > 0 ? segments.newest() : null;
        writer.add(new WriteRequest.StartSegment(() -> {
            if (segments.newest() == used) {
                done.completeExceptionally(new IOException("the disk has no space for a new segment"));
                return;
            }
            List<Segment> closed = segments.closed();
            Thread.ofPlatform().daemon().name("rumor-scan-" + options.name()).start(() -> {
                try {
                    Map<Long, Integer> found = new SegmentWiper(options.disk()).find(closed, matches);
                    Loops.post(eventLoop, () -> {
                        index.logs().values().forEach(each -> each.forEachRun(0, (_, live) -> found.remove(live)));
                        writer.add(new WriteRequest.Wipe(found, done));
                    });
                } catch (IOException | RuntimeException failed) {
                    Loops.post(eventLoop, () -> done.completeExceptionally(failed));
                }
            });
        }));
        return done;
    }

    // --- end

    /// Waits up to five seconds until all records are durable, and then unlocks the data directory. If the disk
    /// needs longer, another thread unlocks the directory later. Do not call this method on an event loop.
    @Override
    public void close() {
        reader.close();
        entries.flush();
        if (writer == null || writer.close(options.closeTimeout())) {
            unlock();
        } else {
            log.warn("the disk is slow: the data directory remains locked until all pending writes are finished");
            Thread.ofVirtual().name("rumor-unlock-" + options.name()).start(() -> {
                writer.awaitEnd();
                unlock();
            });
        }
    }

    private void unlock() {
        try {
            options.lock().close();
        } catch (Exception e) {
            log.warn("the data directory could not be unlocked: {}", e.toString());
        }
    }
}
