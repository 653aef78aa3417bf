package dev.rumor.tcp;

import dev.rumor.host.NodeObserver;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.HostedKeys;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.tcp.clients.ClientConnections;
import dev.rumor.wire.frame.Backpressure;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reacts to a disk that is slow or fails: it pauses the connections, and reports faults to the node and its clients.
/// Call the methods on the event loop.
@NullMarked
final class DiskMonitor {

    /// Maximum size of the records that wait for the disk. Above this limit, the host stops reading from all
    /// connections.
    static final long MAX_BACKLOG_BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / 16, 4L << 20, 32L << 20);

    private final FeatureHost host;
    private final ClientConnections clients;
    private final NodeObserver observer;
    private final Backpressure backpressure;

    /// See [ProtocolNode#diskProblem].
    private String diskProblem = "";

    /// The store can report a fault before the node has started.
    private Event.@Nullable DiskChanged lastDiskChange;

    private boolean hasStarted;
    private boolean areClientsPaused;

    /// Whether the disk has paused the peers for too long. The host then reads from them again, because their
    /// heartbeats and reports must not wait for a disk. The node discards the records for which it has no room.
    private boolean isDiskStalled;

    private long pausedAt;

    DiskMonitor(FeatureHost host, ClientConnections clients, NodeObserver observer) {
        this.host = host;
        this.clients = clients;
        this.observer = observer;
        this.backpressure = new Backpressure(
                () -> diskProblem.isEmpty() && !isDiskStalled ? host.store().backlogBytes() : 0,
                MAX_BACKLOG_BYTES,
                host::tryPost);
    }

    /// Pauses the connections of the peers.
    Backpressure backpressure() {
        return backpressure;
    }

    /// Call this method after the first event of the node.
    void start() {
        hasStarted = true;
        if (lastDiskChange != null) {
            host.handle(lastDiskChange);
        }
    }

    void diskChanged(Event.DiskChanged change) {
        lastDiskChange = change;
        observer.diskFull(change.fault() == DiskFault.FULL);
        if (hasStarted) {
            host.tryPost(() -> host.handle(change)); // after the earlier events of the store
        }
    }

    /// Call this method after each event.
    void update(HostedKeys keys) {
        updateDiskProblem();
        updateBackpressure(keys);
    }

    /// During a disk fault, the host still reads from all connections: clients can read, and peers must not consider
    /// this node dead. Memory use is limited: the node refuses writes, and discards the records of its peers if too
    /// many wait for the disk.
    private void updateDiskProblem() {
        if (diskProblem.equals(host.node().diskProblem())) {
            return;
        }
        diskProblem = host.node().diskProblem();
        host.requests().setDiskFault(!diskProblem.isEmpty());
        host.tryPost(() -> {
            if (!diskProblem.isEmpty()) {
                boolean isFull = lastDiskChange != null && lastDiskChange.fault() == DiskFault.FULL;
                host.requests()
                        .failUnstored(diskProblem + "; this broadcast may still be stored when "
                                + (isFull ? "there is space" : "the disk works again"));
            }
        });
    }

    private void updateBackpressure(HostedKeys keys) {
        if (isDiskStalled || backpressure.isPaused()) {
            boolean isLong = isDiskStalled
                    || host.now() - pausedAt
                            > host.node().settings().failureTimeout().toNanos() / 8;
            isDiskStalled = isLong && diskProblem.isEmpty() && host.store().backlogBytes() > MAX_BACKLOG_BYTES / 2;
        }
        if (backpressure.update()) {
            pausedAt = host.now();
            observer.readingPaused();
        }

        if (areClientsPaused
                != (backpressure.isPaused() || isDiskStalled || diskProblem.isEmpty() && keys.isBehind())) {
            areClientsPaused = !areClientsPaused;
            clients.setDiskBehind(areClientsPaused);
        }
    }
}
