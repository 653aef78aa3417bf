package dev.rumor.wire.frame;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// Limits the memory for received bytes that the node has not processed yet. Above the limit, this class pauses
/// a group of connections, so that the senders wait. Below half of the limit, it resumes the connections.
///
/// Call all methods on the event loop of the connections.
public final class Backpressure {

    private final LongSupplier queuedBytes;
    private final long maxBytes;
    private final Executor loop;
    private final Deque<Runnable> resumeTasks = new ArrayDeque<>();
    private boolean paused;

    /// @param queuedBytes returns the number of received bytes that the node has not processed yet
    /// @param maxBytes the limit above which the connections pause
    /// @param loop runs a task on the event loop later, and never during the call
    public Backpressure(LongSupplier level, long maxBytes, Executor loop) {
        this.queuedBytes = level;
        this.maxBytes = maxBytes;
        this.loop = loop;
    }

    public boolean isPaused() {
        return paused;
    }

    /// Pauses or resumes the connections if necessary. Call this method when the number of queued bytes has
    /// changed.
    ///
    /// @return whether this call has paused the connections
    public boolean update() {
        long bytes = queuedBytes.getAsLong();
        if (paused && bytes <= maxBytes / 2) {
            paused = false;
            loop.execute(this::resumeWaiting);
        } else if (!paused && bytes > maxBytes) {
            paused = true;
            return true;
        }
        return false;
    }

    /// Runs a task after the pause. If the next pause has already started when the task runs, the task must call
    /// this method again.
    void onResume(Runnable next) {
        resumeTasks.add(next);
    }

    private void resumeWaiting() {
        while (!paused && !resumeTasks.isEmpty()) {
            resumeTasks.remove().run();
        }
    }
}
