package dev.rumor.keys.watch;

import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.host.KeyMapper;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.Snapshot;
import dev.rumor.wire.records.CursorCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Passes the changes of the map to the watchers whose prefix matches.
///
/// The event loop of the node only publishes a snapshot, and notes the changed keys that have a watcher. Everything
/// else runs on one executor, so the number of watchers does not delay the node. If that executor falls behind, it
/// gets only the newest value of each key.
@NullMarked
public final class KeyWatchers {

    /// The number of conflicts that wait for the executor, and for each slow client. Older ones are dropped.
    private static final int MAX_CONFLICTS = 1_000;

    /// The size of their values, which only the conflicts keep in memory.
    private static final long MAX_CONFLICT_BYTES = 4 << 20;

    /// The number of changed keys that all watchers together remember. Each needs about 50 bytes.
    static final int MAX_REMEMBERED = 200_000;

    /// The size of one batch for each watcher. A change, or the start of the node, makes all of them send at once.
    static final int MAX_TOTAL_BATCH_BYTES = 16 << 20;

    private static final int MIN_BATCH_BYTES = 4 << 10;
    private static final int MAX_BATCH_BYTES = 256 << 10;

    private final CursorCodec cursorCodec;
    private final OldSnapshots oldSnapshots = new OldSnapshots();
    private final SerialExecutor executor = new SerialExecutor("rumor-watchers");
    private final KeyWaiters waiters = new KeyWaiters(this::shown, executor);

    /// Only the executor changes the index, and holds the lock while it does so.
    private final PrefixIndex<KeyWatcher> index = new PrefixIndex<>();

    // The lock of this object keeps these fields consistent: a watcher that starts at the snapshot gets exactly the
    // later changes.
    private volatile ShownKeys shown;
    private Map<String, KeyEntry> changed = new LinkedHashMap<>();
    private Deque<StateEvent.Conflict> conflicts = new ArrayDeque<>();
    private boolean needsReset;
    private volatile boolean isSuspended;
    private boolean isScheduled;

    /// The watchers that were created and have not ended.
    private final AtomicInteger count = new AtomicInteger();

    /// The staged values that the watchers have got.
    private StagedKeys distributed = StagedKeys.NONE;

    private int remembered;
    private boolean isClosed;

    public KeyWatchers(Snapshot snapshot, CursorCodec cursorCodec) {
        this.shown = new ShownKeys(snapshot, StagedKeys.NONE);
        // A codec belongs to one thread, and the event loop encodes the cursors of record readers.
        this.cursorCodec = new CursorCodec(cursorCodec.cluster());
    }

    /// Returns a watcher that sends nothing until it is [started][KeyWatcher#start]. Any thread can call this
    /// method.
    ///
    /// @param prefixes sorted, and without overlaps
    /// @param after the position of the client; null to send all values
    /// @param follows whether to continue with new changes
    /// @param isStable whether to ignore staged values
    public KeyWatcher create(
            List<String> prefixes, @Nullable Map<Origin, Long> after, boolean follows, boolean isStable) {
        count.incrementAndGet();
        return new KeyWatcher(this, prefixes, after, follows, isStable);
    }

    // --- on the event loop

    /// Also replaces the staged values, so that no reader sees the old stable value at the end of a rollout.
    ///
    /// @param events all changes since the last call
    public synchronized void publish(Snapshot current, StagedKeys staged, List<StateEvent> events) {
        StagedKeys before = shown.staged();
        shown = new ShownKeys(current, staged);
        if (staged != before) {
            staged.changesSince(before).forEach(each -> waiters.wake(each.key()));
        }
        waiters.changed(events);
        for (StateEvent event : isSuspended ? List.<StateEvent>of() : events) {
            if (event instanceof StateEvent.Changed(KeyEntry _, KeyEntry after) && isWatched(after.key())) {
                changed.remove(after.key()); // the new entry is the last one
                changed.put(after.key(), after);
            } else if (event instanceof StateEvent.Conflict conflict
                    && isWatched(conflict.lost().key())) {
                addBounded(
                        conflicts,
                        conflict,
                        each -> each.lost().memory() + each.winner().memory());
            } else if (event instanceof StateEvent.Reset) {
                needsReset = true;
            }
        }
        if (!isScheduled && hasEvents()) {
            isScheduled = true;
            executor.execute(this::distribute);
        }
    }

    /// While the map lacks keys of the cluster, the watchers keep no snapshot and send nothing. Afterwards they
    /// send a reset.
    public synchronized void setSuspended(boolean suspended, Snapshot current) {
        if (isSuspended != suspended) {
            isSuspended = suspended;
            needsReset = true;
            publish(current, shown.staged(), List.of());
            waiters.wakeAll();
        }
    }

    public boolean isSuspended() {
        return isSuspended;
    }

    /// Any thread can call this method.
    public OldSnapshots oldSnapshots() {
        return oldSnapshots;
    }

    private boolean hasEvents() {
        return needsReset || !changed.isEmpty() || !conflicts.isEmpty() || distributed != shown.staged();
    }

    private boolean isWatched(String key) {
        return index.hasMatch(key) && !SystemKeys.contains(key);
    }

    static <T> void addBounded(Deque<T> conflicts, T conflict, ToLongFunction<T> size) {
        conflicts.add(conflict);
        if (conflicts.size() > MAX_CONFLICTS) {
            conflicts.remove();
        }
        if (size.applyAsLong(conflict) > MAX_CONFLICT_BYTES / MAX_CONFLICTS) {
            long bytes = conflicts.stream().mapToLong(size).sum();
            while (bytes > MAX_CONFLICT_BYTES && conflicts.size() > 1) {
                bytes -= size.applyAsLong(conflicts.remove());
            }
        }
    }

    /// Any thread can call this method.
    public Snapshot snapshot() {
        return shown.stable();
    }

    /// Any thread can call this method.
    public ShownKeys shown() {
        return shown;
    }

    /// Sends the present cursor to the jobs that watch these keys. Otherwise, a job gets no cursor for a write that
    /// changes nothing on this member. Any thread can call this method.
    public void renewCursorsOfJobs(List<String> keys) {
        executor.execute(() -> {
            WatchCursor current = cursor(distribute());
            keys.forEach(key -> index.forEachMatch(key, watcher -> watcher.renewCursorOfJob(current)));
        });
    }

    /// Passes the waiting changes to the watchers. Any thread can call this method.
    ///
    /// @param distributed runs before any watcher has sent them
    /// @param sent runs when each watcher has answered the request that it has now, if it has anything to send
    public void distribute(Runnable distributed, Runnable sent) {
        executor.execute(() -> {
            distribute();
            distributed.run();
            executor.execute(sent);
        });
    }

    public KeyWaiters waiters() {
        return waiters;
    }

    public void close() {
        waiters.close();
        executor.execute(() -> {
            isClosed = true;
            executor.execute(this::endAll); // after the watchers have sent the last changes
        });
    }

    // --- on the executor

    void execute(Runnable task) {
        executor.execute(task);
    }

    private void endAll() {
        index.all().forEach(KeyWatcher::end);
    }

    /// Passes the waiting changes to the watchers. If that fails, they end, because they may have lost a change.
    ///
    /// @return the map after exactly these changes
    ShownKeys distribute() {
        try {
            return passChanges();
        } catch (RuntimeException | Error bug) {
            endAll();
            throw bug;
        }
    }

    private ShownKeys passChanges() {
        ShownKeys current;
        StagedKeys before;
        Map<String, KeyEntry> entries;
        Deque<StateEvent.Conflict> lost;
        boolean isReset;
        synchronized (this) {
            current = shown;
            isScheduled = false;
            if (!hasEvents()) {
                return current;
            }
            before = distributed;
            distributed = current.staged();
            isReset = needsReset;
            needsReset = false;
            entries = changed;
            lost = conflicts;
            changed = new LinkedHashMap<>();
            conflicts = new ArrayDeque<>();
        }
        if (isReset) {
            index.all().forEach(KeyWatcher::reset);
        }
        WatchCursor position = cursor(current);
        WatchCursor stable = current.staged().isEmpty() ? position : cursor(current.withoutStaged());
        if (before != current.staged()) {
            passStaged(before, current, position);
        }
        entries.forEach((key, entry) -> {
            KeyValue value = KeyMapper.value(entry);
            boolean isStaged = current.staged().find(key) != null;
            index.forEachMatch(key, watcher -> {
                if (watcher.isStable() || !isStaged) {
                    watcher.changed(value, watcher.isStable() ? stable : position);
                }
            });
        });
        for (StateEvent.Conflict each : lost) {
            KeyEvent.Conflict conflict = KeyMapper.conflict(each);
            index.forEachMatch(
                    each.lost().key(), watcher -> watcher.conflicted(conflict, watcher.isStable() ? stable : position));
        }
        return current;
    }

    private void passStaged(StagedKeys before, ShownKeys current, WatchCursor position) {
        current.staged().changesSince(before).forEach(staged -> {
            KeyValue next = current.changeAfter(staged);
            RecordId id = next.id();
            // Until a reset, the Java client drops a value that is older than the last one of the same origin.
            boolean looksRepeated = id.origin().equals(staged.id().origin())
                    && id.number() < staged.id().number();
            index.forEachMatch(staged.key(), watcher -> {
                if (watcher.isStable()) {
                    return;
                }
                if (looksRepeated) {
                    watcher.reset();
                } else {
                    watcher.changed(next, position);
                }
            });
        });
    }

    /// Returns false if the node has stopped.
    synchronized boolean add(List<String> prefixes, KeyWatcher watcher) {
        prefixes.forEach(prefix -> index.add(prefix, watcher));
        return !isClosed;
    }

    synchronized void remove(List<String> prefixes, KeyWatcher watcher) {
        prefixes.forEach(prefix -> index.remove(prefix, watcher));
        count.decrementAndGet();
    }

    void addRemembered(int keys) {
        remembered += keys;
    }

    boolean remembersTooMuch() {
        return remembered > MAX_REMEMBERED;
    }

    int maxBatchBytes() {
        return Math.clamp(MAX_TOTAL_BATCH_BYTES / Math.max(1, count.get()), MIN_BATCH_BYTES, MAX_BATCH_BYTES);
    }

    WatchCursor cursor(ShownKeys keys) {
        return new WatchCursor(keys, cursorCodec);
    }
}
