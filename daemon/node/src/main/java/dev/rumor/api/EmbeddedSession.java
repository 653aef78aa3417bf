package dev.rumor.api;

import dev.rumor.client.KeyValue;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// The session of the application that contains the node. It has all rights, waits without a limit, and has some
/// requests that are possible only in the same process.
public interface EmbeddedSession extends Session {

    /// Like [#get], but blocks until the node is ready, and also works after its stop.
    ///
    /// @throws NodeException if the node has not synchronised with its cluster
    Optional<KeyValue> getStored(String key);

    /// Like [#getStored], for all keys with this prefix.
    List<KeyValue> listStored(String prefix);

    /// Combines the record with those that the application broadcasts at the same time. The future is meant for the
    /// application: it completes on a virtual thread, and fails with a [dev.rumor.client.RumorException].
    ///
    /// @throws NodeException if the topic or the payload is too large
    CompletableFuture<RecordId> broadcastCombined(String topic, byte[] payload);

    /// @param stored receives the id on the event loop, before any other node can receive the record
    CompletableFuture<RecordId> broadcast(String topic, byte[] payload, Consumer<RecordId> stored);

    /// Like [#read], but without empty batches. The node keeps unread records as long as possible. It also opens
    /// a reader from now if a new node has not met its cluster after a few seconds.
    CompletableFuture<Batches<RecordBatch>> subscribe(ReadOptions options, boolean needsCursors);

    /// Runs code of the application on virtual threads.
    Executor callbacks();

    /// Whether the node serves no more requests, because it has stopped or is a duplicate.
    boolean isStopped();

    /// Stops the node.
    ///
    /// @param leaves whether the node first leaves the cluster, because it may not return
    CompletableFuture<Void> stop(boolean leaves);
}
