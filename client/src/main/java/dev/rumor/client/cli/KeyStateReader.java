package dev.rumor.client.cli;

import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorException;
import dev.rumor.client.protocol.CursorTracker;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Receives the events of a watch on its own thread, and keeps only the newest complete state.
final class KeyStateReader {

    private final KeyWatch watch;
    private final Consumer<KeyEvent.Conflict> conflicts;

    /// Used only by the thread that receives the events.
    private final SortedMap<String, KeyValue> keys = new TreeMap<>();

    private boolean hadKeys;

    /// The cursor of the last complete state that had keys before it, or an empty string.
    private String cursor = "";

    /// The newest state that was not returned yet, or null.
    private KeyState newest;

    private boolean hasEnded;
    private RuntimeException failure;

    private KeyStateReader(KeyWatch watch, Consumer<KeyEvent.Conflict> conflicts) {
        this.watch = watch;
        this.conflicts = conflicts;
    }

    /// @param watch must start with all current values
    /// @param conflicts called on another thread
    static KeyStateReader start(KeyWatch watch, Consumer<KeyEvent.Conflict> conflicts) {
        KeyStateReader reader = new KeyStateReader(watch, conflicts);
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
            // After a reset without values, the keys are deleted, unless the node has lost its data.
            hadKeys |= CursorTracker.shareOrigin(cursor, live.cursor());
            cursor = hadKeys ? live.cursor() : cursor;
            publish(KeyState.of(keys, hadKeys));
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

    /// Waits for a state that was not returned yet. Returns null when the watch has ended.
    ///
    /// @throws RumorException if a node refuses the watch permanently
    synchronized KeyState next() {
        while (newest == null && !hasEnded) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RumorException.failed("interrupted while waiting for changes");
            }
        }
        if (newest == null && failure != null) {
            throw failure;
        }
        return newest(null);
    }

    /// Returns the newest state without waiting, or `other` if it was returned already.
    synchronized KeyState newest(KeyState other) {
        KeyState result = newest == null ? other : newest;
        newest = null;
        return result;
    }
}
