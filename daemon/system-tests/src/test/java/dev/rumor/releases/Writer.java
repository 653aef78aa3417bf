package dev.rumor.releases;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Sets, overwrites and deletes keys and broadcasts records on one host, several times per second. It keeps writing
/// while the daemon stops and starts, and remembers which writes the daemon has acknowledged.
final class Writer implements AutoCloseable {

    /// @param value null for a deletion
    /// @param id null if the request has failed
    record Change(String key, String value, String id) {}

    /// Each daemon verifies the signatures of ten writers. With shorter pauses, this takes the CPU from the restarts.
    private static final long PAUSE_MILLIS = 1_000;

    /// On a busy machine, a fixed rate would use all CPU time. So a slow round causes a longer pause.
    private static final int PAUSE_PER_ROUND_TIME = 20;

    private static final long MAX_PAUSE_NANOS = MILLISECONDS.toNanos(10_000);

    private final String name;
    private final Supplier<JavaClient> connect;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, String> keys = new ConcurrentHashMap<>();
    private final Set<String> uncertainKeys = ConcurrentHashMap.newKeySet();
    private final List<Change> changes = new CopyOnWriteArrayList<>();
    private final Set<String> records = ConcurrentHashMap.newKeySet();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger completedRounds = new AtomicInteger();

    /// Odd from before the daemon stops until its successor is ready.
    private final AtomicInteger restarts = new AtomicInteger();

    private JavaClient client;
    private int restartsAtConnect;
    private int round;
    private long endOfPause = System.nanoTime();

    /// @param name the prefix of its keys and payloads
    Writer(String name, Supplier<JavaClient> connect) {
        this.name = name;
        this.connect = connect;
        thread.scheduleWithFixedDelay(this::tryRoundAfterPause, 0, PAUSE_MILLIS, MILLISECONDS);
    }

    /// From now on, requests may fail. Some of them reach the daemon while it stops.
    void daemonStops() {
        restarts.incrementAndGet();
        requestRounds(2);
    }

    /// From now on, each request must succeed.
    void daemonIsReady() {
        restarts.incrementAndGet();
    }

    private void tryRoundAfterPause() {
        long start = System.nanoTime();
        if (start - endOfPause >= 0) {
            tryRound();
            long end = System.nanoTime();
            endOfPause = end + Math.min(PAUSE_PER_ROUND_TIME * (end - start), MAX_PAUSE_NANOS);
        }
    }

    private void tryRound() {
        int restartsBefore = restarts.get();
        try {
            // The old connection may belong to the daemon that has stopped.
            if (restartsBefore != restartsAtConnect && restartsBefore % 2 == 0) {
                disconnect();
            }
            if (client == null) {
                restartsAtConnect = restartsBefore;
                client = connect.get();
            }
            writeRound(round++);
            completedRounds.incrementAndGet();
        } catch (RuntimeException | Error e) {
            if (restartsBefore % 2 == 0 && restartsBefore == restarts.get()) {
                failures.add(e);
            }
            disconnect();
        }
    }

    private void writeRound(int number) {
        String payload = name + "/" + number;
        records.add(client.broadcast(payload) + " " + payload);
        change(payload, "value " + number);
        change(name + "/latest", "value " + number);
        if (number % 4 == 3) {
            change(name + "/" + (number - 2), null);
        }
    }

    /// @param value null to delete the key
    private void change(String key, String value) {
        uncertainKeys.add(key);
        String id = null;
        try {
            id = value == null ? client.delete(key) : client.set(key, value);
        } finally {
            changes.add(new Change(key, value, id));
        }
        keys.compute(key, (any, before) -> value);
        uncertainKeys.remove(key);
    }

    private void disconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    /// Adds rounds that do not wait for the pause, and returns the value of [#completedRounds] after that many.
    int requestRounds(int count) {
        int goal = completedRounds.get() + count;
        for (int k = 0; k < count; k++) {
            thread.execute(this::tryRound);
        }
        return goal;
    }

    int completedRounds() {
        return completedRounds.get();
    }

    void assertNoFailure() {
        assertThat(failures)
                .as("errors of %s while its daemon was running", name)
                .isEmpty();
    }

    /// The result of the acknowledged changes.
    Map<String, String> keys() {
        return keys;
    }

    /// All changes, in order.
    List<Change> changes() {
        return changes;
    }

    /// The keys whose last change failed. The daemon may have stored this change.
    Set<String> uncertainKeys() {
        return uncertainKeys;
    }

    /// The acknowledged records, in the form of [JavaClient#records].
    Set<String> records() {
        return records;
    }

    /// Completes the current round.
    @Override
    public void close() {
        thread.close();
        disconnect();
    }
}
