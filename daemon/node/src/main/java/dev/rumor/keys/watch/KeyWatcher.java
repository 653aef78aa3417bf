package dev.rumor.keys.watch;

import dev.rumor.api.KeyBatch;
import dev.rumor.api.NodeException;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.map.ReadableMarks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Returns the keys with some prefixes and their values, and then all changes.
///
/// The caller requests each batch. A slow caller needs little memory: the watcher reads the current values from a
/// snapshot of the map, and remembers only which keys have changed since then. If these are too many, it forgets
/// them, and searches the map for all changes after the snapshot.
///
/// The public methods may be called on any thread; everything else runs on the executor of [KeyWatchers].
public final class KeyWatcher implements AutoCloseable {

    private static final int MAX_CHANGED = 10_000;

    /// A watcher may always remember this many keys, so that slow watchers do not force the others to search the
    /// map.
    private static final int MIN_CHANGED = 16;

    private static final int ENTRY_BYTES = 64;

    private final KeyWatchers watchers;
    private final List<String> prefixes;
    private final boolean follows;
    private final boolean isStable;

    /// The cursor of the request, until the first snapshot. Null to send all values.
    private Map<Origin, Long> requested;

    /// The client has all values up to this position when it has received the snapshot. Null before the first one.
    private WatchCursor position;

    /// The position of the client when it has also received the changes.
    private WatchCursor afterChanges;

    private boolean usesSuffixes;
    private boolean isJob;

    /// See [KeyBatch#readable].
    private List<String> readable = List.of();

    private Map<Origin, Long> marks = Map.of();

    /// The last cursor that the client has received.
    private WatchCursor sent;

    /// The length of the suffixes that may follow before the next whole cursor.
    private int suffixBudget;

    /// The values that were not sent.
    private Iterator<KeyValue> snapshot = Collections.emptyIterator();

    /// The keys that have changed after the snapshot, with their newest values.
    private Map<String, KeyValue> changed = new LinkedHashMap<>();

    private final Deque<KeyEvent.Conflict> conflicts = new ArrayDeque<>(0);
    private boolean isStarted;

    /// Whether there were more changes after the snapshot than the watcher may remember.
    private boolean needsSnapshot;

    private boolean needsReset;
    private boolean needsCursor;
    private boolean isClosed;

    /// Receives the next batch; null if no batch is requested.
    private Consumer<KeyBatch> callback;

    private boolean isScheduled;

    KeyWatcher(
            KeyWatchers watchers,
            List<String> prefixes,
            Map<Origin, Long> requested,
            boolean follows,
            boolean isStable) {
        this.watchers = watchers;
        this.prefixes = prefixes;
        this.requested = requested;
        this.follows = follows;
        this.isStable = isStable;
    }

    /// Whether the watcher ignores staged values.
    boolean isStable() {
        return isStable;
    }

    /// Replaces long cursors with suffixes. Call this before [#start].
    public void useSuffixes() {
        execute(() -> usesSuffixes = true);
    }

    /// See [KeyWatchers#renewCursorsOfJobs]. Call this before [#start].
    public void markAsJob() {
        execute(() -> isJob = true);
    }

    /// Notes in each cursor which parts of the prefix the client may get. Call this before [#start].
    public void setReadable(List<String> parts) {
        if (!parts.equals(prefixes)) {
            execute(() -> {
                readable = parts;
                marks = ReadableMarks.of(parts);
            });
        }
    }

    /// Sends a reset instead of the changes after the requested cursor. Call this before [#start].
    public void startWithReset() {
        execute(() -> needsReset = true);
    }

    /// Call this when the map contains the values of the cluster.
    ///
    /// @param started runs when the watcher notices every further change, or has ended
    public void start(Runnable started) {
        execute(() -> {
            try {
                if (isClosed || follows && !watchers.add(prefixes, this)) {
                    end();
                    return;
                }
                takeSnapshot();
                isStarted = true;
                needsCursor = true;
                scheduleSend();
            } finally {
                started.run();
            }
        });
    }

    /// A watcher that may have lost a change ends, so that its client reconnects.
    private void execute(Runnable task) {
        watchers.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error bug) {
                end();
                throw bug;
            }
        });
    }

    /// The watcher ignores the changes up to the snapshot, because it is not started or needs a snapshot.
    private void takeSnapshot() {
        ShownKeys shown = watchers.distribute();
        ShownKeys map = isStable ? shown.withoutStaged() : shown;
        Map<Origin, Long> known = position == null ? requested : position.parts();
        boolean canResume = known != null && !needsReset && map.canResume(known);
        if (canResume && ReadableMarks.cover(known, readable.isEmpty() ? prefixes : readable)) {
            snapshot = scan(prefix -> map.changesSince(known, prefix)).iterator();
        } else {
            snapshot = scan(map::stream).iterator();
            needsReset = known != null;
        }
        snapshot = watchers.oldSnapshots().limit(snapshot);
        requested = null;
        position = watchers.cursor(map);
        afterChanges = position;
        needsSnapshot = false;
    }

    /// The iterator of a `flatMap` would copy all values of a prefix at once.
    private Stream<KeyValue> scan(Function<String, Stream<KeyValue>> ofPrefix) {
        return prefixes.stream().map(ofPrefix).reduce(Stream::concat).orElseGet(Stream::empty);
    }

    void changed(KeyValue value, WatchCursor after) {
        if (isStarted && !needsSnapshot) {
            if (changed.remove(value.key()) == null) { // the new value is the last one
                watchers.addRemembered(1);
            }
            changed.put(value.key(), value);
            if (changed.size() > (watchers.remembersTooMuch() ? MIN_CHANGED : MAX_CHANGED)) {
                forgetChanges();
                needsSnapshot = true;
            }
            advance(after);
        }
    }

    /// The client must discard its values.
    void reset() {
        if (isStarted) {
            forgetChanges();
            snapshot = Collections.emptyIterator();
            needsSnapshot = true;
            needsReset = true;
            needsCursor = true;
            scheduleSend();
        }
    }

    /// Also releases the table of the map, which never shrinks.
    private void forgetChanges() {
        watchers.addRemembered(-changed.size());
        changed = new LinkedHashMap<>();
    }

    void conflicted(KeyEvent.Conflict conflict, WatchCursor after) {
        if (isStarted) {
            KeyWatchers.addBounded(conflicts, conflict, each -> size(each.lost()) + size(each.winner()));
            advance(after);
        }
    }

    void renewCursorOfJob(WatchCursor current) {
        if (isJob && isStarted) {
            advance(current);
        }
    }

    private void advance(WatchCursor after) {
        afterChanges = after;
        needsCursor = true;
        scheduleSend();
    }

    /// Requests the next batch. Must not be called again before the receiver was called.
    public void next(Consumer<KeyBatch> receiver) {
        execute(() -> {
            callback = receiver;
            if (isClosed) {
                end();
            } else {
                scheduleSend();
            }
        });
    }

    /// Sends all changes that are distributed at the moment together.
    private void scheduleSend() {
        if (callback != null && needsCursor && !isScheduled) {
            isScheduled = true;
            execute(() -> {
                isScheduled = false;
                if (callback != null && needsCursor && !isClosed) {
                    sendUnlessReleased();
                }
            });
        }
    }

    /// A client that reads too slowly loses its snapshot, see [OldSnapshots].
    private void sendUnlessReleased() {
        try {
            sendChanges();
        } catch (NodeException released) {
            if (follows) {
                reset();
            } else {
                end();
            }
        }
    }

    private void sendChanges() {
        if (needsSnapshot && !snapshot.hasNext()) {
            takeSnapshot();
        }
        if (follows && watchers.isSuspended() && !prefixes.isEmpty()) {
            snapshot = Collections.emptyIterator();
            needsSnapshot = true;
            needsReset = true;
            return;
        }
        List<KeyEvent> events = new ArrayList<>();
        if (needsReset) {
            needsReset = false;
            suffixBudget = 0; // a client can discard its cursor with its values
            events.add(new KeyEvent.Reset());
        }
        long bytes = 0;
        int maxBytes = watchers.maxBatchBytes();
        while (snapshot.hasNext() && bytes < maxBytes) {
            bytes += add(snapshot.next(), events);
        }
        for (Iterator<KeyValue> next = changed.values().iterator(); next.hasNext() && bytes < maxBytes; ) {
            bytes += add(next.next(), events);
            next.remove();
            watchers.addRemembered(-1);
        }
        while (!conflicts.isEmpty() && bytes < maxBytes) {
            KeyEvent.Conflict conflict = conflicts.remove();
            events.add(conflict);
            bytes += size(conflict.lost()) + size(conflict.winner());
        }
        boolean isComplete = !needsSnapshot && !snapshot.hasNext() && changed.isEmpty() && conflicts.isEmpty();
        if (isComplete) {
            needsCursor = false;
            position = afterChanges;
            forgetChanges();
            snapshot = Collections.emptyIterator(); // an idle watcher must not keep an old map in memory
            events.add(new KeyEvent.Live(nextCursor()));
        }
        boolean isLast = isComplete && !follows;
        send(new KeyBatch(events, isLast, readable));
        if (isLast) {
            end();
        }
    }

    /// The staged values at the last `Live` event. Only the receiver of a batch with such an event may call this.
    public StagedKeys sentStaged() {
        return sent.staged();
    }

    /// With its suffixes, the cursor of a client is at most twice as long as a whole one.
    private String nextCursor() {
        String suffix = suffixBudget > 0 ? position.suffixFor(sent) : "";
        sent = position;
        if (!suffix.isEmpty() && suffix.length() <= suffixBudget) {
            suffixBudget -= suffix.length();
            return suffix;
        }
        String whole = position.text(marks);
        suffixBudget = usesSuffixes && whole.length() > CursorTracker.SHORT_CHARACTERS ? whole.length() : 0;
        return whole;
    }

    /// Returns the size of the event.
    private static int add(KeyValue next, List<KeyEvent> events) {
        events.add(new KeyEvent.Changed(next));
        return size(next);
    }

    private static int size(KeyValue value) {
        return ENTRY_BYTES + value.key().length() + (value.isDeleted() ? 0 : value.value().length);
    }

    private void send(KeyBatch batch) {
        Consumer<KeyBatch> receiver = callback;
        callback = null;
        if (receiver != null) {
            receiver.accept(batch);
        }
    }

    /// Ends the watch. A requested batch is empty then.
    @Override
    public void close() {
        watchers.execute(this::end);
    }

    void end() {
        if (!isClosed) {
            isClosed = true;
            forgetChanges();
            watchers.remove(prefixes, this);
        }
        send(new KeyBatch(List.of(), true));
    }
}
