package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.RecordId;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.Rumor;
import dev.rumor.protocol.Event;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;

/// Broadcasts version 1, 2, 3 and so on, each from a random node of this process, and prints a line when all
/// nodes have stored a version.
///
/// The time in that line runs from the call of `broadcast` until the record is durable on the last node. It does
/// not include the receipts, which arrive up to 5 ms later.
///
/// One thread broadcasts and prints, so broadcasting pauses while the output is blocked. The nodes continue.
final class VersionBroadcaster implements AutoCloseable {

    static final String TOPIC = "version";

    /// The largest number of versions that have been broadcast but not printed.
    static final int MAX_PENDING = 1000;

    /// @param nodes the names of the nodes that have stored the version
    private record Version(long number, long startNanos, Set<String> nodes) {}

    private final int clusterSize;
    private final PrintWriter out;
    private final Map<RecordId, Version> pending = new ConcurrentHashMap<>();
    private final ScheduledThreadPoolExecutor executor;
    private long broadcast;
    private long printed;
    private boolean paused;

    VersionBroadcaster(int clusterSize, PrintWriter out) {
        this.clusterSize = clusterSize;
        this.out = out;
        // Discards lines that are printed after [#close].
        this.executor = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("rumor-versions").factory(), new DiscardPolicy());
    }

    /// The observer for the node with this name.
    NodeObserver observer(String node) {
        return (event, effects) -> {
            if (event instanceof Event.Stored stored) {
                pending.forEach((id, version) -> {
                    if (contains(stored, id)) {
                        stored(id, version, node);
                    }
                });
            }
        };
    }

    private static boolean contains(Event.Stored event, RecordId id) {
        return id.number() > event.after().number()
                && id.number() <= event.upTo().number()
                && id.origin().equals(event.origin().toString());
    }

    /// Broadcasts the first version at once. The delay is fixed, so that a suspended process does not send a
    /// burst when it continues.
    void start(List<Rumor> nodes, Duration interval) {
        executor.scheduleWithFixedDelay(() -> broadcastNext(nodes), 0, interval.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void broadcastNext(List<Rumor> nodes) {
        if (broadcast - printed < MAX_PENDING) {
            paused = false;
            broadcast(++broadcast, nodes.get(ThreadLocalRandom.current().nextInt(nodes.size())));
        } else if (!paused) {
            paused = true;
            out.println("paused before version " + (broadcast + 1) + ": " + MAX_PENDING
                    + " versions have not reached all nodes yet");
        }
    }

    private void broadcast(long number, Rumor node) {
        Version version = new Version(number, System.nanoTime(), ConcurrentHashMap.newKeySet());
        try {
            node.broadcast(TOPIC, Long.toString(number).getBytes(UTF_8), id -> {
                        pending.put(id, version);
                        stored(id, version, node.name());
                    })
                    .exceptionally(refused -> {
                        printRefusal(number, node, refused.getCause());
                        return null;
                    });
        } catch (IllegalArgumentException tooLarge) {
            printRefusal(number, node, tooLarge);
        }
    }

    private void stored(RecordId id, Version version, String node) {
        version.nodes.add(node);
        if (version.nodes.size() == clusterSize && pending.remove(id) != null) {
            Duration time = Duration.ofNanos(System.nanoTime() - version.startNanos);
            print("committed version " + version.number + " on " + clusterSize + "/" + clusterSize + " nodes in "
                    + Quantity.format(time));
        }
    }

    private void printRefusal(long number, Rumor node, Throwable reason) {
        print("version " + number + " was refused by " + node.name() + ": " + reason.getMessage());
    }

    private void print(String line) {
        executor.execute(() -> {
            out.println(line);
            printed++;
        });
    }

    /// Stops broadcasting. Lines of versions that all nodes have already stored are still printed.
    @Override
    public void close() {
        executor.shutdown();
    }
}
