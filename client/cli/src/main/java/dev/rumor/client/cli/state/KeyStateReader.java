package dev.rumor.client.cli.state;

import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorException;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Receives the events of a watch on its own thread, and keeps only the newest complete state.
public final class KeyStateReader {

    /// The newest complete state, or null.
    private KeyState newest;

    /// The state that was returned last, or null.
    private KeyState returned;

    private boolean mustRepeat;
    private boolean hasEnded;
    private RuntimeException failure;

    private KeyStateReader() {}

    /// @param watch must start with all current values
    /// @param cursor of the last state that an earlier process has received, or an empty string
    /// @param conflicts called on another thread
    /// @param observer receives each complete state on another thread, also a repeated one
    public static KeyStateReader start(
            KeyWatch watch, String cursor, Consumer<KeyEvent.Conflict> conflicts, Consumer<KeyState> observer) {
        return start(publish -> new KeyStateBuilder(cursor, conflicts, observer.andThen(publish)).follow(watch));
    }

    /// @param source passes each state to its argument, and returns when the watch has ended
    public static KeyStateReader start(Consumer<Consumer<KeyState>> source) {
        KeyStateReader reader = new KeyStateReader();
        DaemonThreads.start("rumor-watch", () -> reader.receive(source));
        return reader;
    }

    private void receive(Consumer<Consumer<KeyState>> source) {
        RuntimeException reason = null;
        try {
            source.accept(this::publish);
        } catch (RuntimeException e) {
            reason = e;
        }
        end(reason);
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
    public synchronized void repeat() {
        mustRepeat = true;
        notifyAll();
    }

    /// Waits for a new state. Returns the same state again after [#repeat] or after the time limit, and null when
    /// the watch has ended.
    ///
    /// @throws RumorException if a node refuses the watch permanently
    public synchronized KeyState next(Optional<Duration> limit) {
        await(limit);
        if (!hasWork() && failure != null) {
            throw failure;
        }
        return !hasWork() && hasEnded ? null : newest();
    }

    private boolean hasWork() {
        return newest != null && (returned == null || !newest.repeats(returned) || mustRepeat);
    }

    /// Waits for a new state, [#repeat] or the end of the watch. Returns false after the time limit.
    public synchronized boolean await(Optional<Duration> limit) {
        long start = System.nanoTime();
        long nanos = limit.map(Duration::toNanos).orElse(Long.MAX_VALUE);
        while (!hasWork() && !hasEnded) {
            long rest = nanos - (System.nanoTime() - start);
            if (rest <= 0) {
                return false;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, rest);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RumorException.failed("interrupted while waiting for changes");
            }
        }
        return true;
    }

    /// Whether the state has changed since it was returned. Call [#next] first.
    public synchronized boolean hasNewer() {
        return !newest.repeats(returned);
    }

    /// Returns the newest state without waiting. Call [#next] first.
    public synchronized KeyState newest() {
        mustRepeat = false;
        returned = newest;
        return newest;
    }
}
