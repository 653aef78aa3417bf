package dev.rumor.host;

import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.protocol.KeyBatch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.KeyEntry;
import dev.rumor.state.StateEvent;
import dev.rumor.state.StateMap;
import dev.rumor.state.SystemKeys;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Returns the keys with a prefix and their values, and then all changes.
///
/// The caller requests each batch. A slow caller needs little memory: the watcher reads the current values from a
/// snapshot of the map, and remembers only which keys have changed since then. If these are too many, it forgets
/// them, and searches the map for all changes after the snapshot.
///
/// [#next] and [#close] may be called on any thread; everything else runs on the node's event loop.
public final class KeyWatcher implements AutoCloseable {

    /// If there are no changes within this time, the watcher returns an empty batch, which shows that the node is
    /// alive.
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

    private static final int MAX_BATCH_BYTES = 256 << 10;

    /// The watcher keeps only the newest conflicts for a slow caller.
    private static final int MAX_CONFLICTS = 1_000;

    private static final int MAX_CHANGED = 10_000;

    private static final int ENTRY_BYTES = 64;

    private final KeyValues keys;
    private final String prefix;
    private final boolean follows;

    /// The client has all values up to this position when it has received the snapshot. Null to send all values.
    private Map<Origin, Long> position;

    /// The values that were not sent.
    private Iterator<KeyEntry> snapshot = Collections.emptyIterator();

    /// The keys that have changed after the snapshot, with their newest values.
    private final Map<String, KeyEntry> changed = new LinkedHashMap<>();

    private final Deque<KeyEvent> conflicts = new ArrayDeque<>();
    private boolean isStarted;

    /// Whether there were more than [#MAX_CHANGED] changes after the snapshot.
    private boolean needsSnapshot;

    private boolean needsReset;
    private boolean needsCursor;
    private boolean isClosed;

    /// Receives the next batch; null if no batch is requested.
    private Consumer<KeyBatch> callback;

    private boolean sendsHeartbeats = true;
    private Future<?> heartbeat;
    private boolean isScheduled;

    KeyWatcher(KeyValues keys, String prefix, Map<Origin, Long> position, boolean follows) {
        this.keys = keys;
        this.prefix = prefix;
        this.position = position;
        this.follows = follows;
    }

    /// The map contains the values of the cluster.
    void start() {
        takeSnapshot();
        isStarted = true;
        needsCursor = true;
        scheduleSend();
    }

    private void takeSnapshot() {
        StateMap map = keys.map();
        TreeMap<Origin, Long> vector = position == null ? null : new TreeMap<>(position);
        if (vector != null && map.canResume(vector)) {
            snapshot = map.changesSince(vector, prefix).iterator();
        } else {
            snapshot = map.stream(prefix).iterator();
            needsReset = vector != null;
        }
        position = map.versionVector();
        needsSnapshot = false;
    }

    void changed(List<StateEvent> events) {
        if (!isStarted || !follows) {
            return;
        }
        for (StateEvent event : events) {
            switch (event) {
                case StateEvent.Changed(KeyEntry _, KeyEntry after) -> {
                    if (isWatched(after.key())) {
                        addChange(after);
                    }
                }
                case StateEvent.Conflict conflict -> {
                    if (isWatched(conflict.lost().key())) {
                        conflicts.add(KeyMapper.conflict(conflict));
                    }
                    if (conflicts.size() > MAX_CONFLICTS) {
                        conflicts.remove();
                    }
                }
            }
        }
        if (needsSnapshot || !changed.isEmpty() || !conflicts.isEmpty()) {
            needsCursor = true;
            scheduleSend();
        }
    }

    private boolean isWatched(String key) {
        return key.startsWith(prefix) && !SystemKeys.contains(key);
    }

    private void addChange(KeyEntry after) {
        if (needsSnapshot) {
            return;
        }
        changed.remove(after.key()); // the new entry is the last one
        changed.put(after.key(), after);
        if (changed.size() > MAX_CHANGED) {
            changed.clear();
            needsSnapshot = true;
        }
    }

    /// For a caller in the process of the node, which has no connection to check. May be called on any thread.
    public void disableHeartbeats() {
        keys.post(() -> sendsHeartbeats = false);
    }

    /// Requests the next batch. Must not be called again before the callback was called.
    ///
    /// @param receiver runs on the event loop
    public void next(Consumer<KeyBatch> receiver) {
        keys.post(() -> {
            callback = receiver;
            if (isClosed) {
                send(new KeyBatch(List.of(), true));
                return;
            }
            if (sendsHeartbeats) {
                heartbeat = keys.loop()
                        .schedule(
                                () -> send(new KeyBatch(List.of(), false)),
                                HEARTBEAT_INTERVAL.toMillis(),
                                TimeUnit.MILLISECONDS);
            }
            scheduleSend();
        });
    }

    /// Sends all changes of the current event together.
    private void scheduleSend() {
        if (callback != null && isStarted && needsCursor && !isScheduled) {
            isScheduled = true;
            keys.loop().execute(() -> {
                isScheduled = false;
                if (callback != null && !isClosed) {
                    sendChanges();
                }
            });
        }
    }

    private void sendChanges() {
        if (needsSnapshot && !snapshot.hasNext()) {
            takeSnapshot();
        }
        List<KeyEvent> events = new ArrayList<>();
        if (needsReset) {
            needsReset = false;
            events.add(new KeyEvent.Reset());
        }
        long bytes = 0;
        while (snapshot.hasNext() && bytes < MAX_BATCH_BYTES) {
            KeyValue value = KeyMapper.value(snapshot.next());
            events.add(new KeyEvent.Changed(value));
            bytes += size(value);
        }
        for (Iterator<KeyEntry> next = changed.values().iterator(); next.hasNext() && bytes < MAX_BATCH_BYTES; ) {
            KeyValue value = KeyMapper.value(next.next());
            next.remove();
            events.add(new KeyEvent.Changed(value));
            bytes += size(value);
        }
        while (!conflicts.isEmpty() && bytes < MAX_BATCH_BYTES) {
            KeyEvent.Conflict conflict = (KeyEvent.Conflict) conflicts.remove();
            events.add(conflict);
            bytes += size(conflict.lost()) + size(conflict.winner());
        }
        boolean isComplete = !needsSnapshot && !snapshot.hasNext() && changed.isEmpty() && conflicts.isEmpty();
        if (isComplete) {
            needsCursor = false;
            position = follows ? keys.map().versionVector() : position;
            events.add(new KeyEvent.Live(keys.cursor(position)));
        }
        boolean isLast = isComplete && !follows;
        if (isLast) {
            close();
        }
        send(new KeyBatch(events, isLast));
    }

    private static int size(KeyValue value) {
        return ENTRY_BYTES + value.key().length() + (value.isDeleted() ? 0 : value.value().length);
    }

    private void send(KeyBatch batch) {
        if (heartbeat != null) {
            heartbeat.cancel(false);
            heartbeat = null;
        }
        Consumer<KeyBatch> receiver = callback;
        callback = null;
        if (receiver != null) {
            receiver.accept(batch);
        }
    }

    /// Ends the watch. A requested batch is empty then.
    @Override
    public void close() {
        keys.post(() -> {
            isClosed = true;
            keys.remove(this);
            if (callback != null) {
                send(new KeyBatch(List.of(), true));
            }
        });
    }
}
