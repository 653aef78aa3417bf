package dev.rumor.client.consumers;

import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import org.jspecify.annotations.NullMarked;

/// The outcome of consecutive records, or of a gap, on its way to the node.
@NullMarked
public record ConsumerAck(RecordRange records, Outcome outcome) {

    public static final int MAX_PER_REQUEST = 256;

    public static ConsumerAck of(RecordId id, Outcome outcome) {
        return new ConsumerAck(new RecordRange(id, id.number()), outcome);
    }
}
