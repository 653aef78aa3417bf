package dev.rumor.api;

import org.jspecify.annotations.NullMarked;

/// The records of a consumer for one connection. Long cursors are suffixes. If there are no records for two seconds, a
/// batch is empty. The last batch is always empty, and also follows [#close]. After that call, the program may still
/// be running.
@NullMarked
public interface ConsumerStream extends Batches<RecordBatch> {

    /// Call this after the last batch. With [dev.rumor.client.ErrorCode#CONDITION_FAILED], a newer connection has taken
    /// over or the consumer was removed, so the client should not connect again.
    NodeException endReason();

    /// Whether the request has created the consumer.
    boolean isNew();

    /// Whether the batches so far have reported the records that a returning program has missed, as far as the node
    /// knows of them. Once true, it stays true.
    boolean isCurrent();

    /// A sign of life of the program. While the stream is paused, its batches are empty.
    void signal(boolean isPaused);

    /// Like [#close], if the side of the program has closed the connection.
    void closedByProgram();
}
