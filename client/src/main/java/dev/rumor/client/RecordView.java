package dev.rumor.client;

import java.nio.ByteBuffer;
import java.time.Instant;

/// A record in the memory of an embedded node. The view and its buffer are valid only until the subscriber returns,
/// because the node uses them again for the next record. To keep the record, call [#copy].
public interface RecordView {

    RecordId id();

    /// May be empty.
    String topic();

    /// A read-only buffer that contains the payload between its position and its limit. The position is usually
    /// not 0.
    ByteBuffer payload();

    /// When the record was broadcast, according to the clock of its origin.
    Instant time();

    ReceivedRecord copy();
}
