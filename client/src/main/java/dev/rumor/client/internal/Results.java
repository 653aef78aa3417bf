package dev.rumor.client.internal;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Handling;
import dev.rumor.client.JobStatus;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.JobsReply;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Creates the results of the public API for the other modules. Their constructors are not public, so that they can
/// gain fields.
@NullMarked
public interface Results {

    Results RESULTS = load();

    /// A direct reference would need a public class in the public package.
    private static Results load() {
        try {
            var constructor = Class.forName("dev.rumor.client.ResultFactory").getDeclaredConstructor();
            constructor.setAccessible(true);
            return (Results) constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the client library is incomplete", e);
        }
    }

    Handling handling(RecordId id, List<ConsumerResult> consumers);

    Acknowledgement acknowledgement(RecordId first, int count, boolean reached, Optional<Receipts> receipts);

    Receipts receipts(int stored, int active, List<String> missing);

    ReceivedRecord record(RecordId id, String topic, byte[] payload, Instant time);

    ReadEvent.Received received(ReceivedRecord record, String cursor, String originKey);

    ReadEvent.Gap gap(RecordRange records, String cursor, String originKey);

    default ConsumerResult result(String host, String name, ConsumerResult.State state, String description) {
        return Wrapping.wrap(
                ConsumerResult.class,
                HandlingReply.Result.newBuilder()
                        .setHost(host)
                        .setName(name)
                        .setState(state.label())
                        .setDescription(description)
                        .build());
    }

    default ConsumerStatus.LastFailure failure(RecordId id, String reason, Instant time) {
        return Wrapping.wrap(
                ConsumerStatus.LastFailure.class,
                ConsumersReply.LastFailure.newBuilder()
                        .setOrigin(id.origin())
                        .setNumber(id.number())
                        .setReason(reason)
                        .setTimeMs(time.toEpochMilli())
                        .build());
    }

    default JobStatus.Change change(RecordId id, Instant time, String message, boolean isStaged) {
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
