package dev.rumor.client.cli;

import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorException;
import dev.rumor.client.protocol.CursorTracker;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Receives the events of a watch on its own thread, and keeps only the newest complete state.
final class KeyStateReader {

    private final KeyWatch watch;
    private final Consumer<KeyEvent.Conflict> conflicts;

    /// Used only by the thread that receives the events.
    private final SortedMap<String, KeyValue> keys = new TreeMap<>();

    private boolean hadKeys;

    /// The cursor of the last complete state that had keys before it, or an empty string.
    private String cursor;

    /// The newest complete state, or null.
    private KeyState newest;

    /// The state that was returned last, or null.
    private KeyState returned;

    private boolean mustRepeat;
    private boolean hasEnded;
    private RuntimeException failure;

    private KeyStateReader(KeyWatch watch, String cursor, Consumer<KeyEvent.Conflict> conflicts) {
        this.watch = watch;
        this.cursor = cursor;
        this.conflicts = conflicts;
    }

    /// @param watch must start with all current values
    /// @param cursor of the last state that an earlier process has received, or an empty string
    /// @param conflicts called on another thread
    static KeyStateReader start(KeyWatch watch, String cursor, Consumer<KeyEvent.Conflict> conflicts) {
        KeyStateReader reader = new KeyStateReader(watch, cursor, conflicts);
        Thread thread = new Thread(reader::receive, "rumor-watch");
        thread.setDaemon(true);
        thread.start();
        return reader;
    }

    private void receive() {
        RuntimeException reason = null;
        try {
            while (watch.hasNext()) {
                handle(watch.next());
            }
        } catch (RuntimeException e) {
            reason = e;
        }
        end(reason);
    }

    private void handle(KeyEvent event) {
        if (event instanceof KeyEvent.Changed changed) {
            KeyValue value = changed.value();
            if (value.isDeleted()) {
                keys.remove(value.key());
            } else {
                keys.put(value.key(), value);
                hadKeys = true;
            }
        } else if (event instanceof KeyEvent.Conflict conflict) {
            conflicts.accept(conflict);
        } else if (event instanceof KeyEvent.Reset) {
            keys.clear();
            hadKeys = false;
        } else if (event instanceof KeyEvent.Live live) {
            // After a start or reset without values, the keys are deleted, unless the node has lost its data.
            hadKeys |= CursorTracker.continues(cursor, live.cursor());
            cursor = hadKeys ? live.cursor() : cursor;
            publish(KeyState.of(keys, hadKeys, cursor));
        }
    }

    private synchronized void publish(KeyState state) {
        newest = state;
        notifyAll();
    }

    private synchronized void end(RuntimeException reason) {
        hasEnded = true;
        failure = reason;
        notifyAll();
    }

    /// Makes [#next] return, even if the state is the same.
    synchronized void repeat() {
        mustRepeat = true;
        notifyAll();
    }

    /// Waits for a new state. Returns the same state again after [#repeat] or after the time limit, and null when
    /// the watch has ended.
    ///
    /// @throws RumorException if a node refuses the watch permanently
    synchronized KeyState next(Optional<Duration> limit) {
        long start = System.nanoTime();
        long nanos = limit.map(Duration::toNanos).orElse(Long.MAX_VALUE);
        while (newest == null || (returned != null && newest.repeats(returned) && !mustRepeat)) {
            long rest = nanos - (System.nanoTime() - start);
            if (failure != null) {
                throw failure;
            } else if (hasEnded) {
                return null;
            } else if (rest <= 0) {
                break;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, rest);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RumorException.failed("interrupted while waiting for changes");
            }
        }
        return newest();
    }

    /// Returns the newest state without waiting. Call [#next] first.
    synchronized KeyState newest() {
        mustRepeat = false;
        returned = newest;
        return newest;
    }
}
