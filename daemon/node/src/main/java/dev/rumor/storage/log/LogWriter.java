package dev.rumor.storage.log;

import dev.rumor.net.Loops;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.DirectoryFormat;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The thread that writes the log. It writes all queued requests as one group, syncs the group with one
/// `fdatasync`, and then reports it to the event loop. Requests that arrive in the meantime form the next group.
///
/// On a full disk, runs wait in memory until there is space, and state is written to the [ReservedSpace]. After any
/// other error, all requests wait, and the writer repeats the failed step each second. It never repeats only a sync:
/// the operating system may have discarded the data, and would then report success.
public final class LogWriter {

    /// A request in the queue of the writer.
    public sealed interface WriteRequest {

        /// Writes a run. The writer sets its segment and location.
        final class AppendRun implements WriteRequest {
            final Run run;
            final boolean isRepair;
            final boolean isUrgent;
            Segment segment;
            long location;

            /// @param isRepair whether the run replaces a damaged one
            /// @param isUrgent false if the run can wait for [#MAX_DEFER_NANOS]
            public AppendRun(Run run, boolean isRepair, boolean isUrgent) {
                this.run = run;
                this.isRepair = isRepair;
                this.isUrgent = isUrgent;
            }
        }

        /// @param obsoleteSegments are deleted when the changes are durable
        /// @param onDurable runs on the event loop
        record UpdateState(List<StateChange> changes, List<Segment> obsoleteSegments, Runnable onDurable)
                implements WriteRequest {}

        /// Starts a new segment if the current one contains records.
        ///
        /// @param onDurable runs on the event loop
        record StartSegment(Runnable onDurable) implements WriteRequest {}

        /// Overwrites trimmed runs once their trim is durable, and removes the bytes of all trimmed segments.
        ///
        /// @param runs see [SegmentWiper#overwrite]
        /// @param done completes on the event loop
        record Wipe(Map<Long, Integer> runs, CompletableFuture<Boolean> done) implements WriteRequest {}

        /// Ends the thread.
        record Close() implements WriteRequest {}
    }

    /// A group accepts no more requests when its runs reach this cost.
    private static final long MAX_GROUP_BYTES = 8 << 20;

    /// Runs that are not urgent wait this long for others, so that they share a sync.
    private static final long MAX_DEFER_NANOS = Duration.ofMillis(50).toNanos();

    /// After this time without requests, the writer calls [SegmentWriter#writeSyncedOffset].
    private static final long IDLE_MILLIS = 100;

    /// How often the writer checks whether a full or failing disk works again.
    private static final long RETRY_MILLIS = 1_000;

    /// @param eventLoop runs the other three callbacks
    /// @param onWritten receives each group when it is durable
    /// @param onFault receives each change of the fault, with the text of the error
    /// @param onFailure receives the reason when the writer stops because of an error
    record Callbacks(
            Executor eventLoop,
            Consumer<WrittenGroup> onWritten,
            BiConsumer<DiskFault, String> onFault,
            Consumer<String> onFailure) {}

    /// @param runs the written runs; consecutive runs of an origin are combined
    /// @param newestSegment the segment that will contain the next group
    /// @param nanos duration of the write and the sync
    record WrittenGroup(List<WriteRequest> requests, List<Event.Stored> runs, Segment newestSegment, long nanos) {}

    private final LinkedTransferQueue<WriteRequest> queue = new LinkedTransferQueue<>();
    private final AtomicInteger urgentRequests = new AtomicInteger();
    private volatile boolean isHurried;
    private final StoreOptions options;
    private final Disk disk;
    private final DirectoryFormat format;
    private final ReservedSpace reservedSpace;
    private final ReusableFiles reusableFiles;
    private final LogState state;
    private final Callbacks callbacks;
    private final Thread thread;

    /// The requests of the next group.
    private final List<WriteRequest> group = new ArrayList<>();

    /// Runs that wait for space on a full disk, and changes that depend on their order.
    private final List<WriteRequest> postponed = new ArrayList<>();

    /// Whether requests did not fit into the last group. They have waited with that group already.
    private boolean hasBacklog;

    private SegmentWriter segmentWriter;
    private boolean syncedOffsetWritten = true;
    private boolean failed;

    /// Whether the disk is full. Initially true, so that the writer first checks the [ReservedSpace].
    private boolean full = true;

    private DiskFault reported = DiskFault.NONE;
    private final CountDownLatch closeRequested = new CountDownLatch(1);

    /// @param state the state after the last group in `segmentWriter`; only the writer uses it from now on
    LogWriter(
            StoreOptions options,
            DirectoryFormat format,
            ReservedSpace reservedSpace,
            SegmentWriter segmentWriter,
            LogState state,
            Callbacks callbacks) {
        this.options = options;
        this.disk = options.disk();
        this.format = format;
        this.reservedSpace = reservedSpace;
        this.reusableFiles = new ReusableFiles(disk, options.wallMillis());
        this.segmentWriter = segmentWriter;
        this.state = state;
        this.callbacks = callbacks;
        this.thread =
                Thread.ofPlatform().daemon().name("rumor-log-" + options.name()).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    void add(WriteRequest request) {
        queue.add(request);
        if (isUrgent(request)) {
            urgentRequests.incrementAndGet();
            LockSupport.unpark(thread);
        }
    }

    /// See [Store#hurry].
    void hurry() {
        isHurried = true;
        LockSupport.unpark(thread);
    }

    private static boolean isUrgent(WriteRequest request) {
        return !(request instanceof WriteRequest.AppendRun append) || append.isUrgent;
    }

    /// Writes all queued requests and ends the thread.
    ///
    /// @return false if the disk needs longer than `timeout`; the thread then continues
    boolean close(Duration timeout) {
        closeRequested.countDown();
        add(new WriteRequest.Close());
        try {
            return thread.join(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void awaitEnd() {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void run() {
        runUnlessFailed(this::processGroup);
        boolean closing = false;
        while (!closing) {
            takeRequests();
            closing = !group.isEmpty() && group.getLast() instanceof WriteRequest.Close;
            runUnlessFailed(this::processGroup);
        }
        runUnlessFailed(this::writeCleanShutdown);
        runUnlessFailed(this::stopReusingFiles);
        try {
            segmentWriter.close();
        } catch (IOException e) {
            // All acknowledged data is synced.
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /// Reports the first error, and skips all steps after an error.
    private void runUnlessFailed(Step step) {
        try {
            if (!failed) {
                step.run();
            }
        } catch (IOException | RuntimeException | Error e) {
            failed = true;
            Throwable cause = e instanceof UncheckedIOException ? e.getCause() : e;
            String reason = cause instanceof IOException error ? DataDirectory.reason(error) : e.toString();
            Loops.post(
                    callbacks.eventLoop,
                    () -> callbacks.onFailure.accept(
                            "the log cannot be written: " + reason + "; nothing more will be acknowledged"));
        }
        if (failed) {
            group.clear();
        }
    }

    /// Repeats the step until it succeeds.
    private void persist(Step step) {
        while (true) {
            try {
                step.run();
                return;
            } catch (IOException e) {
                recover(e);
            }
        }
    }

    /// Returns when the segment ends with its last acknowledged group again. This end is synced, so that a crash cannot
    /// mix the blocks of two attempts.
    ///
    /// @throws UncheckedIOException if the store is closed first
    private void recover(IOException first) {
        IOException error = first;
        while (true) {
            String reason = DataDirectory.reason(error);
            report(DiskFault.ofError(reason), reason);
            if (awaitClose()) {
                throw new UncheckedIOException(error);
            }
            try {
                segmentWriter.discardUnsynced();
                segmentWriter.sync();
                syncedOffsetWritten = false;
                reusableFiles.disable(); // their new names may not be durable
                return;
            } catch (IOException e) {
                error = e;
            }
        }
    }

    private boolean awaitClose() {
        try {
            return closeRequested.await(RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true;
        }
    }

    private void report(DiskFault fault, String error) {
        if (fault != reported) {
            reported = fault;
            Loops.post(callbacks.eventLoop, () -> callbacks.onFault.accept(fault, error));
        }
    }

    /// Waits for requests and moves them to the group.
    private void takeRequests() {
        try {
            WriteRequest request = syncedOffsetWritten && !full && !reusableFiles.isEnabled()
                    ? queue.take()
                    : queue.poll(full ? RETRY_MILLIS : IDLE_MILLIS, TimeUnit.MILLISECONDS);
            if (request != null && !isUrgent(request) && !hasBacklog) {
                awaitUrgentRequest();
            }
            long cost = 0;
            boolean hasOrderedChange = false;
            while (request != null) {
                group.add(request);
                if (isUrgent(request)) {
                    urgentRequests.decrementAndGet();
                }
                cost += cost(request);
                hasOrderedChange |= dependsOnOrder(request);
                WriteRequest next = queue.peek();
                boolean isLast = next == null
                        || request instanceof WriteRequest.StartSegment
                        || request instanceof WriteRequest.Close
                        || hasOrderedChange && next instanceof WriteRequest.AppendRun
                        || cost >= maxGroupCost();
                hasBacklog = next != null;
                request = isLast ? null : queue.poll();
            }
        } catch (InterruptedException e) {
            group.add(new WriteRequest.Close());
        }
    }

    /// A group ends where its segment is full. The node deletes a segment as a whole, so it would delete the
    /// newest records of a larger segment together with the old ones.
    private long maxGroupCost() {
        long used = isSegmentFull() ? 0 : segmentWriter.cost();
        return Math.min(MAX_GROUP_BYTES, options.segmentBytes() - used);
    }

    private void awaitUrgentRequest() {
        long end = System.nanoTime() + MAX_DEFER_NANOS;
        for (long left = MAX_DEFER_NANOS;
                left > 0 && !isHurried && urgentRequests.get() <= 0;
                left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        isHurried = false;
    }

    private static long cost(WriteRequest request) {
        return request instanceof WriteRequest.AppendRun append ? append.run.cost() : 0;
    }

    /// Whether the request refers to the runs that were appended before, and not to those that follow. [Recovery]
    /// applies the runs of a group first, so runs that follow must be in the next group.
    private static boolean dependsOnOrder(WriteRequest request) {
        return request instanceof WriteRequest.UpdateState update
                && update.changes().stream()
                        .anyMatch(each -> each instanceof StateChange.Moved || each instanceof StateChange.Forgotten);
    }

    private void processGroup() {
        if (full) {
            postponed.addAll(removeRuns());
            writePostponed();
        } else if (!group.isEmpty()) {
            writeOrPostpone();
        } else if (!syncedOffsetWritten) {
            full = !tryWrite(this::writeSyncedOffset);
        }
        if (reusableFiles.isEnabled() && (full || reusableFiles.isExpired())) {
            persist(this::stopReusingFiles);
        }
        if (full && group.isEmpty() && postponed.isEmpty()) {
            persist(() -> full = !reservedSpace.fill());
        }
        report(full ? DiskFault.FULL : DiskFault.NONE, "");
    }

    private void stopReusingFiles() throws IOException {
        reusableFiles.disable();
        segmentWriter.removeOldBytes();
    }

    /// Writes the group, and as many postponed requests as the disk has space for.
    private void writePostponed() {
        int before;
        do {
            before = postponed.size();
            resumeRuns();
            if (!group.isEmpty()) {
                writeOrPostpone();
            }
        } while (postponed.size() < before);
    }

    private boolean isSegmentFull() {
        long cost = segmentWriter.cost();
        return cost >= options.segmentBytes() || segmentWriter.position() >= 2 * options.segmentBytes() && cost > 0;
    }

    /// Writes the group. On a full disk, runs are postponed, and state is written to the reserved space. If the
    /// disk becomes full during the write, a small group is written to the reserved space completely, because
    /// the node has already accepted its records.
    private void writeOrPostpone() {
        if (isSegmentFull()) {
            reusableFiles.enable();
            rollSegment();
        }
        while (!tryWrite(this::writeGroup)) {
            if (full || groupCost() > ReservedSpace.BYTES / 2) {
                postponed.addAll(0, removeRuns()); // they are older than the other postponed runs
            }
            full = true;
            if (group.isEmpty() || !releaseSpace()) {
                return;
            }
        }
    }

    private boolean releaseSpace() {
        try {
            return reservedSpace.release(groupCost());
        } catch (IOException e) {
            return false; // the group waits for the next attempt
        }
    }

    /// @return false if the disk is full; the bytes that the step wrote are then removed
    private boolean tryWrite(Step step) {
        while (true) {
            try {
                step.run();
                return true;
            } catch (IOException e) {
                if (disk.isFullDiskError(e, groupCost())) {
                    persist(segmentWriter::discardUnsynced);
                    syncedOffsetWritten = false;
                    return false;
                }
                recover(e);
            }
        }
    }

    private long groupCost() {
        return group.stream().mapToLong(LogWriter::cost).sum();
    }

    /// Removes the runs from the group, together with the changes that depend on their order.
    private List<WriteRequest> removeRuns() {
        List<WriteRequest> removed = new ArrayList<>();
        group.removeIf(request ->
                (request instanceof WriteRequest.AppendRun || dependsOnOrder(request)) && removed.add(request));
        return removed;
    }

    /// Returns the oldest postponed requests to the group if the disk has space for them.
    private void resumeRuns() {
        long cost = 0;
        int count = 0;
        boolean hasOrderedChange = false;
        while (count < postponed.size() && cost < maxGroupCost()) {
            WriteRequest next = postponed.get(count);
            if (hasOrderedChange && next instanceof WriteRequest.AppendRun) {
                break;
            }
            hasOrderedChange |= dependsOnOrder(next);
            cost += cost(next);
            count++;
        }
        if (disk.hasSpace(cost + 2 * ReservedSpace.BYTES)) {
            List<WriteRequest> next = postponed.subList(0, count);
            group.addAll(0, next);
            next.clear();
        }
    }

    private void writeGroup() throws IOException {
        format.save();
        List<WriteRequest.AppendRun> appends = new ArrayList<>(group.size());
        List<StateChange> changes = new ArrayList<>();
        boolean roll = false;
        for (WriteRequest request : group) {
            switch (request) {
                case WriteRequest.AppendRun append -> appends.add(append);
                case WriteRequest.UpdateState update -> changes.addAll(update.changes());
                case WriteRequest.StartSegment _ -> roll = true;
                case WriteRequest.Wipe _, WriteRequest.Close _ -> {}
            }
        }
        long start = System.nanoTime();
        GroupHeader written = segmentWriter.writeGroup(appends, changes);
        long nanos = System.nanoTime() - start;
        state.addRuns(written.runs(), written.lastClock());
        changes.forEach(state::apply);
        syncedOffsetWritten = false;
        // The group is durable, so no later error may repeat it.
        persist(this::deleteObsoleteSegments);
        for (WriteRequest request : group) {
            if (request instanceof WriteRequest.Wipe wipe) {
                wipe(wipe);
            }
        }
        if (roll && segmentWriter.cost() > 0) {
            rollSegment();
        }
        WrittenGroup result = new WrittenGroup(List.copyOf(group), written.runs(), segmentWriter.segment(), nanos);
        group.clear();
        Loops.post(callbacks.eventLoop, () -> callbacks.onWritten.accept(result));
    }

    /// A failure does not stop the log. It reaches the event loop before the group does.
    private void wipe(WriteRequest.Wipe request) {
        persist(this::stopReusingFiles);
        try {
            new SegmentWiper(disk).overwrite(request.runs());
            disk.sync();
        } catch (IOException e) {
            Loops.post(callbacks.eventLoop, () -> request.done().completeExceptionally(e));
        }
    }

    private void writeSyncedOffset() throws IOException {
        segmentWriter.writeSyncedOffset();
        syncedOffsetWritten = true;
    }

    private void rollSegment() {
        Step roll = () -> {
            segmentWriter = segmentWriter.createNext(options.saltSource().getAsLong(), state, reusableFiles);
            syncedOffsetWritten = true;
        };
        try {
            roll.run();
        } catch (Disk.SyncFailedException e) {
            // The next segment may already have its name, so the current one must not grow any more.
            recover(e);
            persist(roll);
        } catch (IOException e) {
            // The log continues in the current segment, and the next group tries again.
        }
    }

    private void deleteObsoleteSegments() throws IOException {
        boolean deleted = false;
        for (WriteRequest request : group) {
            if (request instanceof WriteRequest.UpdateState update) {
                for (Segment segment : update.obsoleteSegments()) {
                    reusableFiles.keepOrDelete(segment);
                    deleted = true;
                }
            }
        }
        if (deleted) {
            disk.sync();
        }
    }

    /// Uses a separate group, so that no other data is lost if this write fails.
    private void writeCleanShutdown() {
        if (group.isEmpty()) {
            group.add(new WriteRequest.UpdateState(List.of(new StateChange.CleanShutdown()), List.of(), () -> {}));
            writeOrPostpone();
        }
    }
}
