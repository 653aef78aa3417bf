package dev.rumor.client;

import dev.rumor.client.internal.Results;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Gives [Results] access to the constructors of this package.
@NullMarked
final class ResultFactory implements Results {

    @Override
    public Handling handling(RecordId id, List<ConsumerResult> consumers) {
        return new Handling(id, consumers);
    }

    @Override
    public Acknowledgement acknowledgement(RecordId first, int count, boolean reached, Optional<Receipts> receipts) {
        return new Acknowledgement(first, count, reached, receipts);
    }

    @Override
    public Receipts receipts(int stored, int active, List<String> missing) {
        return new Receipts(stored, active, missing);
    }

    @Override
    public ReceivedRecord record(RecordId id, String topic, byte[] payload, Instant time) {
        return new ReceivedRecord(id, topic, payload, time);
    }

    @Override
    public ReadEvent.Received received(ReceivedRecord record, String cursor, String originKey) {
        return new ReadEvent.Received(record, cursor, originKey);
    }

    @Override
    public ReadEvent.Gap gap(RecordRange records, String cursor, String originKey) {
        return new ReadEvent.Gap(records, cursor, originKey);
    }
}
