package dev.rumor.client.internal;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RecordId;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.JobsReply;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/// Creates the results about consumers and jobs.
@NullMarked
public final class ConsumerResults {

    private ConsumerResults() {}

    public static ConsumerResult result(String host, String name, ConsumerResult.State state, String description) {
        return Wrapping.wrap(
                ConsumerResult.class,
                HandlingReply.Result.newBuilder()
                        .setHost(host)
                        .setName(name)
                        .setState(state.label())
                        .setDescription(description)
                        .build());
    }

    public static ConsumerStatus.LastFailure failure(RecordId id, String reason, Instant time) {
        return Wrapping.wrap(
                ConsumerStatus.LastFailure.class,
                ConsumersReply.LastFailure.newBuilder()
                        .setOrigin(id.origin())
                        .setNumber(id.number())
                        .setReason(reason)
                        .setTimeMs(time.toEpochMilli())
                        .build());
    }

    public static JobStatus.Change change(RecordId id, Instant time, String message, boolean isStaged) {
        return Wrapping.wrap(
                JobStatus.Change.class,
                JobsReply.Change.newBuilder()
                        .setOrigin(id.origin())
                        .setNumber(id.number())
                        .setTimeMs(time.toEpochMilli())
                        .setMessage(message)
                        .setStaged(isStaged)
                        .build());
    }
}
