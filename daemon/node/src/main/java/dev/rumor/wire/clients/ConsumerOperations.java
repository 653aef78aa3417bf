package dev.rumor.wire.clients;

import dev.rumor.client.ConsumerAck;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Handling;
import dev.rumor.client.RecordId;
import dev.rumor.client.protocol.ConsumerMapper;
import dev.rumor.proto.client.v2.AcknowledgeRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.ConsumersRequest;
import dev.rumor.proto.client.v2.HandlingRequest;
import dev.rumor.proto.client.v2.RemoveConsumerRequest;
import dev.rumor.wire.clients.ClientOperation.Size;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The operations about consumers. Their records are a read, and a broadcast that waits for them is a broadcast.
@NullMarked
final class ConsumerOperations {

    record Acks(String consumer, long connection, List<ConsumerAck> batch, boolean awaitsSave) {}

    static final ClientOperation<Acks, Boolean> ACKNOWLEDGE = new ClientOperation<>(
            "acknowledge",
            "acknowledged",
            Size.LARGE,
            ClientRequest::hasAcknowledge,
            request -> acks(request.getAcknowledge()),
            (caller, acks) -> caller.session()
                    .consumers()
                    .acknowledge(acks.consumer(), acks.connection(), acks.batch(), acks.awaitsSave()),
            (reply, _, isSaved) -> reply.getAcknowledgeBuilder().setSaved(isSaved),
            limits -> limits.with(
                    AcknowledgeRequest.getDescriptor(),
                    AcknowledgeRequest.ENTRIES_FIELD_NUMBER,
                    ConsumerAck.MAX_PER_REQUEST));

    static final ClientOperation<HandlingRequest, Handling> HANDLING = new ClientOperation<>(
            "handling",
            "handling",
            Size.LARGE,
            ClientRequest::hasHandling,
            ClientRequest::getHandling,
            (caller, request) ->
                    caller.session().consumers().handling(new RecordId(request.getOrigin(), request.getNumber())),
            (reply, _, handling) -> reply.setHandling(ConsumerMapper.resultsToProtobuf(handling.consumers())));

    static final ClientOperation<ConsumersRequest, List<ConsumerStatus>> LIST = new ClientOperation<>(
            "consumers",
            "consumers",
            Size.LARGE,
            ClientRequest::hasConsumers,
            ClientRequest::getConsumers,
            (caller, request) -> caller.session().consumers().list(request.getHost()),
            (reply, _, consumers) -> reply.setConsumers(ConsumerMapper.statusesToProtobuf(consumers)));

    static final ClientOperation<RemoveConsumerRequest, List<String>> REMOVE = new ClientOperation<>(
            "remove_consumer",
            "consumer_removed",
            Size.LARGE,
            ClientRequest::hasRemoveConsumer,
            ClientRequest::getRemoveConsumer,
            (caller, request) -> caller.session().consumers().remove(request.getName(), request.getHost()),
            (reply, _, hosts) -> reply.getRemoveConsumerBuilder().addAllHosts(hosts));

    static final List<ClientOperation<?, ?>> ALL = List.of(ACKNOWLEDGE, HANDLING, LIST, REMOVE);

    private ConsumerOperations() {}

    private static Acks acks(AcknowledgeRequest request) {
        return new Acks(
                request.getConsumer(),
                request.getConnection(),
                ConsumerMapper.fromProtobuf(request),
                request.getAwaitSave());
    }
}
