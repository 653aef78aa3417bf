package dev.rumor.trial.history;

import dev.rumor.client.Address;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// Keeps a view of all keys. If its daemon fails, the client library continues at another one. A watcher can also
/// stop, and continue later from its last cursor, like `rumor watch --from`.
final class MovingWatcher implements AutoCloseable {

    /// Applies to connecting and to each answer. It grows when it expires, so that a slow machine can connect.
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);

    enum Mode {
        /// Remains connected.
        STAY,
        /// Stops every few seconds, and continues at a random daemon.
        MOVE,
        /// Stops after a few seconds and remains disconnected, so that its values expire and its cursor becomes
        /// old.
        AWAY
    }

    private final String name;
    private final Cluster cluster;
    private final History history;
    private final SplittableRandom random;
    private final CompletableFuture<Void> thread;
    private volatile Mode mode = Mode.AWAY;
    private volatile boolean isClosed;
    private Duration timeout = MIN_TIMEOUT;

    private Map<String, String> view = new HashMap<>();
    private Map<String, String> viewAtCursor = Map.of();
    private String cursor = "";

    MovingWatcher(String name, Cluster cluster, History history, SplittableRandom random) {
        this.name = name;
        this.cluster = cluster;
        this.history = history;
        this.random = random;
        thread = Threads.start(this::run);
    }

    String name() {
        return name;
    }

    void setMode(Mode next) {
        mode = next;
    }

    synchronized Map<String, String> view() {
        return Map.copyOf(view);
    }

    private void run() {
        while (!isClosed) {
            if (mode != Mode.AWAY) {
                watch();
            }
            // Values expire and keys are deleted during this pause.
            Threads.pause(mode == Mode.MOVE && random.nextBoolean() ? random.nextInt(5_000) : 300);
        }
    }

    private void watch() {
        List<String> daemons = new ArrayList<>(cluster.names());
        Collections.shuffle(daemons, random);
        List<Address> addresses = daemons.stream().map(cluster::address).toList();
        String from = returnToCursor();
        log("starts", "starts at the first reachable of " + daemons + " from '" + from + "'");
        CompletableFuture<Void> reader;
        try (KeyWatch watch = KeyWatch.open("", from, addresses, timeout, this::logFailover)) {
            timeout = MIN_TIMEOUT;
            reader = Threads.start(() -> read(watch));
            int ticks = random.nextInt(10, 50);
            while (!isClosed && !reader.isDone() && (mode == Mode.STAY || ticks-- > 0)) {
                Threads.pause(100);
            }
        } catch (RumorException e) {
            timeout = e.kind() == RumorException.Kind.TIMED_OUT ? timeout.plus(MIN_TIMEOUT) : timeout;
            log("errors", "cannot start: " + e.getMessage());
            return;
        }
        reader.join();
        history.add(new Operation.Moved(history.now(), name, "stops"));
    }

    /// A new watch knows only the cursor, so an application must continue with the view that belongs to it.
    private synchronized String returnToCursor() {
        view = new HashMap<>(viewAtCursor);
        return cursor;
    }

    private void read(KeyWatch watch) {
        try {
            watch.forEachRemaining(this::apply);
        } catch (RumorException e) {
            log("errors", "fails: " + e.getMessage());
        }
    }

    private synchronized void apply(KeyEvent event) {
        switch (event) {
            case KeyEvent.Changed(var changed) -> {
                String value = Values.label(changed);
                view.compute(changed.key(), (key, previous) -> value);
                history.add(new Operation.Watched(
                        history.now(), name, changed.key(), value, changed.id().toString()));
                history.count("watchers", "changes");
            }
            case KeyEvent.Live live -> {
                cursor = live.cursor();
                viewAtCursor = Map.copyOf(view);
            }
            case KeyEvent.Reset _ -> {
                view.clear();
                log("resets", "receives a reset");
            }
            case KeyEvent.Conflict _ -> history.count("watchers", "conflicts");
        }
    }

    private void logFailover(String message) {
        log(message.startsWith("continuing") ? "failovers" : "lost connections", message);
    }

    private void log(String count, String event) {
        history.count("watchers", count);
        history.add(new Operation.Moved(history.now(), name, event));
    }

    /// Returns at once, because a watch that is still opening ends only with its daemon. See [#join].
    @Override
    public void close() {
        isClosed = true;
    }

    void join() {
        thread.join();
    }
}
