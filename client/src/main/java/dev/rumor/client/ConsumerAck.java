package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// The outcome of consecutive records, or of a gap, on its way to the node.
///
/// This class is internal, and can change in any release.
@NullMarked
public record ConsumerAck(RecordRange records, Outcome outcome) {

    public static final int MAX_PER_REQUEST = 256;

    public static ConsumerAck of(RecordId id, Outcome outcome) {
        return new ConsumerAck(new RecordRange(id, id.number()), outcome);
    }
}
