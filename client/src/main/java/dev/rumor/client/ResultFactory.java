package dev.rumor.client;

import dev.rumor.client.internal.Results;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.JobsReply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Gives [Results] access to the constructors of this package.
@NullMarked
final class ResultFactory implements Results {

    @Override
    public ConsumerResult result(HandlingReply.Result message) {
        return new ConsumerResult(message);
    }

    @Override
    public ConsumerStatus status(ConsumersReply.Status message) {
        return new ConsumerStatus(message);
    }

    @Override
    public ConsumerStatus.LastFailure failure(ConsumersReply.LastFailure message) {
        return new ConsumerStatus.LastFailure(message);
    }

    @Override
    public JobStatus job(JobsReply.Job message) {
        return new JobStatus(message);
    }

    @Override
    public JobStatus.Change change(JobsReply.Change message) {
        return new JobStatus.Change(message);
    }

    @Override
    public HandlingReply.Result message(ConsumerResult result) {
        return result.message;
    }

    @Override
    public ConsumersReply.Status message(ConsumerStatus status) {
        return status.message;
    }

    @Override
    public ConsumersReply.LastFailure message(ConsumerStatus.LastFailure failure) {
        return failure.message;
    }

    @Override
    public JobsReply.Job message(JobStatus job) {
        return job.message;
    }

    @Override
    public JobsReply.Change message(JobStatus.Change change) {
        return change.message;
    }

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
