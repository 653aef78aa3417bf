package dev.rumor.simulation.disk;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.time.Delay;
import dev.rumor.simulation.time.EventQueue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Accesses the disk for one process. It uses group commit: while the disk syncs a group of writes, all new
/// writes form the next group. The store reports durable writes in the order in which they were made. Each read
/// takes a random time, so reads can finish in another order.
public final class SimulatedStore {

    /// Receives the results of a store, but never during a call to one of its methods.
    public interface Listener {

        void handle(Event event);

        /// @param runs empty if the first run cannot be read
        void runsRead(Effect.SendRuns request, List<Run> runs);
    }

    /// The end of a sync. It is outdated if [#sync] has changed in the meantime.
    private final class SyncTask extends EventQueue.Task {
        @Override
        protected void run() {
            if (this == sync && !isFull && !isClosed) {
                finishSync();
            }
        }
    }

    private static final String FULL = "the disk is full";

    private static final long STALL_NANOS = 5_000_000_000L;

    private final EventQueue queue;
    private final RandomGenerator random;
    private final SimulatedDisk disk;
    private final LongSupplier wallMillis;
    private final Listener listener;
    private Delay readDelay;
    private final Set<Runnable> stalledReads = new LinkedHashSet<>();
    private Delay syncDelay;
    private SyncTask sync = new SyncTask();
    private boolean isSyncing;

    /// The time when the current sync ends.
    private long durableAt;

    /// The number of writes that are being synced.
    private int groupSize;

    private int openReads;

    /// The reads that wait until records were moved to another origin.
    private final List<Runnable> delayedReads = new ArrayList<>();

    private boolean isFull;
    private boolean isClosed;

    /// @param wallMillis the wall clock of the host
    public SimulatedStore(
            EventQueue queue,
            RandomGenerator random,
            SimulatedDisk disk,
            Delay syncDelay,
            Delay readDelay,
            LongSupplier wallMillis,
            Listener listener) {
        this.queue = queue;
        this.random = random;
        this.disk = disk;
        this.syncDelay = syncDelay;
        this.readDelay = readDelay;
        this.wallMillis = wallMillis;
        this.listener = listener;
    }

    // --- writing

    /// Performs one of the effects that change the store.
    public void write(Effect write) {
        if (!isClosed) {
            disk.write(write);
            startSync();
        }
    }

    private void startSync() {
        if (!isSyncing && !isFull) {
            isSyncing = true;
            groupSize = disk.pendingWrites();
            durableAt = queue.now() + syncDelay.sample(random);
            queue.scheduleAt(durableAt, sync);
        }
    }

    /// Reports consecutive runs of the same origin as one event.
    private void finishSync() {
        Event last = null;
        for (; groupSize > 0 && !isClosed; groupSize--) {
            Event next = disk.syncNext(wallMillis.getAsLong());
            if (next instanceof Event.Stored stored
                    && last instanceof Event.Stored previous
                    && stored.after().equals(previous.upTo())
                    && stored.origin().equals(previous.origin())) {
                last = new Event.Stored(stored.origin(), previous.after(), stored.upTo());
            } else if (next != null) {
                report(last);
                last = next;
            }
        }
        report(last);
        isSyncing = false;
        continueDelayedReads();
        if (disk.pendingWrites() > 0 && !isClosed) {
            startSync();
        }
    }

    private void report(Event event) {
        if (event != null && !isClosed) {
            listener.handle(event);
        }
    }

    // --- reading

    /// Reads runs for the core, and passes them to [Listener#runsRead]. Newly detected damage is reported first.
    public void read(Effect.SendRuns request) {
        openReads++;
        scheduleRead(random, () -> finishRead(request));
    }

    /// Runs the read after its duration, and after all pending moves of records.
    public void scheduleRead(RandomGenerator source, Runnable read) {
        Runnable task = () -> runAfterMoves(read);
        long nanos = readDelay.sample(source);
        if (nanos < STALL_NANOS) {
            queue.scheduleAfter(nanos, task);
        } else {
            stalledReads.add(task);
            queue.scheduleAfter(nanos, () -> finishStalledRead(task));
        }
    }

    private void finishStalledRead(Runnable task) {
        if (stalledReads.remove(task)) {
            task.run();
        }
    }

    /// Also applies to reads that have stalled.
    public void setReadDelay(Delay delay) {
        readDelay = delay;
        stalledReads.forEach(task -> queue.scheduleAfter(delay.sample(random), () -> finishStalledRead(task)));
    }

    private void runAfterMoves(Runnable read) {
        if (!isClosed && disk.hasPendingMoves()) {
            delayedReads.add(read);
        } else {
            read.run();
        }
    }

    private void finishRead(Effect.SendRuns request) {
        if (isClosed) {
            return;
        }
        openReads--;
        List<Run> runs = read(request.origin(), request.after(), request.upTo(), request.maxBytes(), this::report);
        if (!isClosed) {
            listener.runsRead(request, runs);
        }
    }

    private void continueDelayedReads() {
        if (!delayedReads.isEmpty() && !disk.hasPendingMoves()) {
            delayedReads.forEach(read -> queue.scheduleAfter(0, () -> runAfterMoves(read)));
            delayedReads.clear();
        }
    }

    /// Reads consecutive runs from `after` to `upTo`, up to the first one that is not readable. It returns at
    /// least one run if the first one is readable, and otherwise at most `maxBytes`.
    public List<Run> read(Origin origin, Position after, Position upTo, int maxBytes) {
        return read(origin, after, upTo, maxBytes, this::reportLater);
    }

    /// Returns the run, or null if it is not readable. Unlike [#read], this reports new damage immediately, so the
    /// core must not be handling an event.
    public Run readAgain(Run run) {
        List<Run> runs = read(run.origin(), run.previous(), run.end(), 1, this::report);
        return runs.isEmpty() ? null : runs.getFirst();
    }

    private List<Run> read(Origin origin, Position after, Position upTo, int maxBytes, Consumer<Event> onDamage) {
        Run first = readRun(origin, after, upTo, onDamage);
        if (first == null) {
            return List.of();
        }
        long bytes = first.bytes().length;
        Run next = bytes < maxBytes ? readRun(origin, first.end(), upTo, onDamage) : null;
        if (next == null) {
            return List.of(first);
        }
        List<Run> runs = new ArrayList<>();
        runs.add(first);
        while (next != null && bytes + next.bytes().length <= maxBytes) {
            runs.add(next);
            bytes += next.bytes().length;
            next = readRun(origin, next.end(), upTo, onDamage);
        }
        return List.copyOf(runs);
    }

    /// Returns the run that follows this position; null if it is not readable or ends after `upTo`.
    private Run readRun(Origin origin, Position after, Position upTo, Consumer<Event> onDamage) {
        if (after.number() >= upTo.number()) {
            return null;
        }
        Run run = disk.runAfter(origin, after);
        if (run == null) {
            Run damaged = disk.detectDamage(origin, after);
            if (damaged != null) {
                onDamage.accept(new Event.Damaged(origin, new Gap(damaged.previous(), damaged.end())));
            }
            return null;
        }
        return run.end().number() <= upTo.number() ? run : null;
    }

    private void reportLater(Event event) {
        queue.scheduleAfter(0, () -> report(event));
    }

    // --- faults and shutdown

    /// Whether all writes are durable and all reads are complete.
    public boolean isIdle() {
        return openReads == 0 && disk.pendingWrites() == 0;
    }

    /// Changes the duration of a sync. A sync that is in progress finishes earlier if the new duration is
    /// shorter.
    public void setSyncDelay(Delay delay) {
        syncDelay = delay;
        long earlier = queue.now() + delay.sample(random);
        if (isSyncing && earlier < durableAt) {
            durableAt = earlier;
            sync = new SyncTask();
            queue.scheduleAt(durableAt, sync);
        }
    }

    public boolean isFull() {
        return isFull;
    }

    /// Makes this and all further syncs fail, and reports the full disk to the listener.
    public void fill() {
        if (!isFull) {
            isFull = true;
            reportLater(new Event.DiskChanged(true, DiskFault.FULL, FULL));
        }
    }

    /// Ends [#fill], and repeats the pending writes.
    public void free() {
        if (isFull) {
            isFull = false;
            isSyncing = false;
            sync = new SyncTask();
            startSync();
            reportLater(new Event.DiskChanged(true, DiskFault.NONE, ""));
        }
    }

    /// @param cleanly whether pending writes are completed; otherwise some of them are lost
    public void close(boolean cleanly) {
        isClosed = true;
        if (isFull) {
            disk.discardPending();
        } else if (cleanly) {
            disk.closeCleanly(wallMillis.getAsLong());
        } else {
            disk.crash(random, wallMillis.getAsLong());
        }
    }
}
