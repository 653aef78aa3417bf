package dev.rumor.api;

import dev.rumor.client.protocol.RecordBatch;
import org.jspecify.annotations.NullMarked;

/// The records of a consumer for one connection. Long cursors are suffixes. If there are no records for two seconds, a
/// batch is empty. The last batch is always empty, and also follows [#close].
@NullMarked
public interface ConsumerStream extends Batches<RecordBatch> {

    /// Call this after the last batch. With [dev.rumor.client.ErrorCode#CONDITION_FAILED], a newer connection has taken
    /// over or the consumer was removed, so the client should not connect again.
    NodeException endReason();
}
