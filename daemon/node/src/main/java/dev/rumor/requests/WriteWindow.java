package dev.rumor.requests;

import dev.rumor.host.NodeLoop;
import java.util.concurrent.atomic.AtomicLong;

/// Limits the writes of the application that the node has not stored yet. A thread that writes faster than the
/// cluster stores has to wait, because the node would refuse its writes otherwise. All methods can be called on any
/// thread.
final class WriteWindow {

    /// Half of what the node lets wait. The rest is for its clients.
    private static final long MAX_BYTES = 16 << 20;

    /// Memory that a waiting write uses in addition to its bytes.
    static final int OVERHEAD_BYTES = 64;

    private final NodeLoop node;
    private final AtomicLong bytes = new AtomicLong();

    WriteWindow(NodeLoop node) {
        this.node = node;
    }

    /// Waits until the window has room, unless the caller is the event loop or is interrupted. The wait ends,
    /// because the node stores or refuses each write within a limited time.
    void acquire(long cost) {
        if (cost > 0 && bytes.get() >= MAX_BYTES && !node.isOnLoop()) {
            awaitRoom();
        }
        bytes.addAndGet(cost);
    }

    private synchronized void awaitRoom() {
        try {
            while (bytes.get() >= MAX_BYTES) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void release(long cost) {
        if (bytes.getAndAdd(-cost) >= MAX_BYTES) {
            synchronized (this) {
                notifyAll();
            }
        }
    }
}
