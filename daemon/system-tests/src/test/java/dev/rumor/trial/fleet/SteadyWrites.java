package dev.rumor.trial.fleet;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// Writes new keys on all daemons, and checks that the acknowledged ones reach all members. A write waits only for the
/// disk of its daemon, so a daemon that leaves has to hand it over.
@NullMarked
final class SteadyWrites implements AutoCloseable {

    /// All members verify and store each write on the same few cores. If this fills them, a new member that catches up
    /// stalls the members with which it shares an event loop.
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final String prefix = "steady/" + COUNT.incrementAndGet() + "/";
    private final AtomicInteger attempts = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Duration interval;
    private final List<Thread> writers;
    private volatile boolean isClosed;

    SteadyWrites(List<Daemon> daemons) {
        this(daemons, INTERVAL);
    }

    SteadyWrites(List<Daemon> daemons, Duration interval) {
        this.interval = interval;
        writers = daemons.stream()
                .map(daemon -> Thread.ofPlatform().daemon().start(() -> run(daemon)))
                .toList();
    }

    private void run(Daemon daemon) {
        try {
            while (!isClosed) {
                writeUntilFailure(daemon);
                Thread.sleep(interval);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeUntilFailure(Daemon daemon) throws InterruptedException {
        try (RumorClient client = daemon.connect()) {
            while (!isClosed) {
                String key = prefix + attempts.incrementAndGet();
                client.set(key, new byte[100]);
                acknowledged.add(key);
                Thread.sleep(interval);
            }
        } catch (RumorException failure) {
            failures.add(daemon.name + ": " + failure.getMessage());
        }
    }

    /// For rows in which no writer leaves.
    Outcome refusals() {
        return failures.isEmpty()
                ? Outcome.correct("no refusal")
                : Outcome.wrong(failures.size() + " writes failed, first at " + failures.peek());
    }

    /// Ends the writes, and asks each member for the keys.
    Outcome check(List<Host> hosts) throws InterruptedException {
        close();
        for (Thread writer : writers) {
            writer.join();
        }
        for (Host host : hosts) {
            for (String member : host.members()) {
                try (RumorClient client = host.connect(member)) {
                    if (!Timing.await(() -> missingAt(client) == 0)) {
                        return Outcome.wrong(member + " lacks " + missingAt(client) + " acknowledged writes");
                    }
                }
            }
        }
        String text = acknowledged.size() + " of " + attempts + " writes acknowledged, none lost";
        return acknowledged.isEmpty() ? Outcome.wrong(text) : Outcome.correct(text);
    }

    private int missingAt(RumorClient client) {
        Set<String> missing = new HashSet<>(acknowledged);
        client.list(prefix).stream().map(KeyValue::key).forEach(missing::remove);
        return missing.size();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
