package dev.rumor.host;

import dev.rumor.client.Versions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/// The event loop of a node.
public interface NodeLoop {

    ScheduledExecutorService loop();

    boolean isOnLoop();

    /// Runs a task on the event loop, but not while the node handles an event. Returns false if the loop has ended.
    boolean submit(Runnable task);

    /// Like [#submit], but never runs the task during the call.
    boolean tryPost(Runnable task);

    /// Runs a task after the event loop has read from its sockets again, or when the loop ends. Call this method on
    /// the event loop.
    void runAfterNextRead(Runnable task);

    /// Use the result on the event loop.
    NodeView view();

    /// Any thread can call this method.
    CompletableFuture<Versions> versions();

    /// Stops the node.
    CompletableFuture<Void> close();

    /// @param reason a sentence for the user
    CompletableFuture<Void> closeWithFailure(String reason);
}
