package dev.rumor.wire.clients;

import dev.rumor.api.Consumers;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Handling;
import dev.rumor.client.RecordId;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.consumers.SentRecord;
import dev.rumor.proto.client.v2.AcknowledgeRequest;
import dev.rumor.proto.client.v2.AttemptRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.ConsumersRequest;
import dev.rumor.proto.client.v2.DismissRequest;
import dev.rumor.proto.client.v2.EndProcessRequest;
import dev.rumor.proto.client.v2.HandlingRequest;
import dev.rumor.proto.client.v2.RemoveConsumerRequest;
import dev.rumor.wire.clients.ClientOperation.Effect;
import dev.rumor.wire.clients.ClientOperation.Size;
import dev.rumor.wire.mapping.ConsumerMapper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// The operations about consumers. Their records are a read, and a broadcast that waits for them is a broadcast.
@NullMarked
final class ConsumerOperations {

    record Acks(String consumer, long process, long connection, List<ConsumerAck> batch, boolean awaitsSave) {}

    static final ClientOperation<Acks, Boolean> ACKNOWLEDGE = new ClientOperation<>(
            "acknowledge",
            "acknowledged",
            Size.LARGE,
            Effect.REPORT,
            ClientRequest::hasAcknowledge,
            request -> acks(request.getAcknowledge()),
            (caller, acks) -> caller.session()
                    .consumers()
                    .acknowledge(acks.consumer(), acks.process(), acks.connection(), acks.batch(), acks.awaitsSave()),
            (reply, _, isSaved) -> reply.getAcknowledgeBuilder().setSaved(isSaved),
            limits -> limits.with(
                    AcknowledgeRequest.getDescriptor(),
                    AcknowledgeRequest.ENTRIES_FIELD_NUMBER,
                    ConsumerAck.MAX_PER_REQUEST));

    record Attempted(String consumer, long process, long connection, Attempt attempt) {}

    static final ClientOperation<Attempted, Attempt.Answer> ATTEMPT = new ClientOperation<>(
            "attempt",
            "attempted",
            Size.LARGE,
            Effect.REPORT,
            ClientRequest::hasAttempt,
            request -> attempted(request.getAttempt()),
            (caller, asked) -> caller.session()
                    .consumers()
                    .attempt(asked.consumer(), asked.process(), asked.connection(), asked.attempt()),
            (reply, _, answer) -> reply.setAttempt(ConsumerMapper.toProtobuf(answer)));

    static final ClientOperation<HandlingRequest, Handling> HANDLING = new ClientOperation<>(
            "handling",
            "handling",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasHandling,
            ClientRequest::getHandling,
            (caller, request) -> handling(caller.session().consumers(), request),
            (reply, _, handling) -> reply.setHandling(ConsumerMapper.resultsToProtobuf(handling.consumers())));

    static final ClientOperation<ConsumersRequest, List<ConsumerStatus>> LIST = new ClientOperation<>(
            "consumers",
            "consumers",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasConsumers,
            ClientRequest::getConsumers,
            (caller, request) -> caller.session().consumers().list(request.getHost()),
            (reply, _, consumers) -> reply.setConsumers(ConsumerMapper.statusesToProtobuf(consumers)));

    static final ClientOperation<RemoveConsumerRequest, List<String>> REMOVE = new ClientOperation<>(
            "remove_consumer",
            "consumer_removed",
            Size.LARGE,
            Effect.WRITE,
            ClientRequest::hasRemoveConsumer,
            ClientRequest::getRemoveConsumer,
            (caller, request) -> caller.session().consumers().remove(request.getName(), request.getHost()),
            (reply, _, hosts) -> reply.getRemoveConsumerBuilder().addAllHosts(hosts));

    static final ClientOperation<DismissRequest, List<String>> DISMISS = new ClientOperation<>(
            "dismiss",
            "dismissed",
            Size.LARGE,
            Effect.WRITE,
            ClientRequest::hasDismiss,
            ClientRequest::getDismiss,
            (caller, request) -> caller.session().consumers().dismiss(request.getName(), request.getHost()),
            (reply, _, hosts) -> reply.getDismissBuilder().addAllHosts(hosts));

    static final ClientOperation<EndProcessRequest, Boolean> END_PROCESS = new ClientOperation<>(
            "end_process",
            "process_ended",
            Size.SMALL,
            Effect.REPORT,
            ClientRequest::hasEndProcess,
            ClientRequest::getEndProcess,
            (caller, request) -> caller.session().consumers().endProcess(request.getProcess()),
            (reply, _, _) -> reply.getEndProcessBuilder());

    static final List<ClientOperation<?, ?>> ALL =
            List.of(ACKNOWLEDGE, HANDLING, LIST, REMOVE, DISMISS, END_PROCESS, ATTEMPT);

    private ConsumerOperations() {}

    private static Acks acks(AcknowledgeRequest request) {
        return new Acks(
                request.getConsumer(),
                request.getProcess(),
                request.getConnection(),
                ConsumerMapper.fromProtobuf(request),
                request.getAwaitSave());
    }

    private static Attempted attempted(AttemptRequest request) {
        return new Attempted(
                request.getConsumer(),
                request.getProcess(),
                request.getConnection(),
                ConsumerMapper.fromProtobuf(request));
    }

    private static CompletableFuture<Handling> handling(Consumers consumers, HandlingRequest request) {
        RecordId id = new RecordId(request.getOrigin(), request.getNumber());
        return request.getWithinMs() == 0
                ? consumers.handling(id)
                : consumers.await(
                        id,
                        request.hasTopic()
                                ? Optional.of(new SentRecord(id, request.getTopic(), request.getChecksum()))
                                : Optional.empty(),
                        Duration.ofMillis(Integer.toUnsignedLong(request.getWithinMs())));
    }
}
