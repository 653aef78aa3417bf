package dev.rumor.wire.entries;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.entries.v1.ConsumerValue;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.ProtobufCodec;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The replicated description of a consumer; see `ConsumerValue` in consumers.proto.
@NullMarked
public record ConsumerEntry(
        long id,
        String client,
        TopicPatterns topics,
        Optional<Duration> expiry,
        long beganMillis,
        boolean readsEarlier,
        String file,
        Lifespan lifespan)
        implements ProgramEntry<ConsumerEntry> {

    public ConsumerEntry with(String owner, ConsumerOptions options) {
        return new ConsumerEntry(
                id, owner, options.topics(), options.expiry(), beganMillis, readsEarlier, options.file(), lifespan);
    }

    @Override
    public ConsumerEntry with(Lifespan other) {
        return new ConsumerEntry(id, client, topics, expiry, beganMillis, readsEarlier, file, other);
    }

    /// The fields of a status that do not depend on the state of the consumer.
    private ConsumersReply.Status.Builder toStatus(String host, String name) {
        return ConsumersReply.Status.newBuilder()
                .setHost(host)
                .setName(name)
                .setClient(client)
                .addAllTopics(topics.patterns())
                .setExpiryMs(expiry.map(Duration::toMillis).orElse(0L))
                .setTemporary(lifespan.isTemporary());
    }

    /// The status of a consumer on this host.
    ///
    /// @param processes of a temporary consumer, otherwise 0
    /// @param inState how many of them have the state
    public ConsumerStatus status(
            String host,
            String name,
            ConsumerStatus.State state,
            String description,
            long lag,
            Optional<ConsumerStatus.LastFailure> failure,
            int processes,
            int inState) {
        ConsumersReply.Status.Builder status = toStatus(host, name)
                .setState(state.label())
                .setDescription(description)
                .setLag(lag)
                .setProcesses(processes)
                .setProcessesInState(inState);
        failure.map(Wrapping::message).ifPresent(status::setLastFailure);
        return Wrapping.wrap(ConsumerStatus.class, status.build());
    }

    /// The status of a consumer on any host. The registry decides who may see a consumer, so the answer of a member
    /// cannot replace the fields of its entry.
    ///
    /// @param silence describes why there is no answer
    public ConsumerStatus status(String host, String name, Optional<ConsumerStatus> answer, String silence) {
        ConsumersReply.Status.Builder status = toStatus(host, name);
        answer.map(Wrapping::message)
                .ifPresentOrElse(
                        own -> status.mergeFrom(own.toBuilder()
                                .clearHost()
                                .clearName()
                                .clearClient()
                                .clearTopics()
                                .clearExpiryMs()
                                .clearTemporary()
                                .build()),
                        () -> status.setState(ConsumerStatus.State.UNKNOWN.label())
                                .setDescription(silence));
        return Wrapping.wrap(ConsumerStatus.class, status.build());
    }

    public byte[] encode() {
        return toProtobuf().toByteArray();
    }

    ConsumerValue toProtobuf() {
        ConsumerValue.Builder value = ConsumerValue.newBuilder();
        lifespan.toProtobuf().ifPresent(value::setLifespan);
        return value.setId(id)
                .setClient(client)
                .addAllTopics(topics.patterns())
                .setExpiryMs(expiry.map(Duration::toMillis).orElse(0L))
                .setBeganMs(beganMillis)
                .setReadsEarlier(readsEarlier)
                .setFile(file)
                .build();
    }

    /// Empty if the bytes are invalid.
    public static Optional<ConsumerEntry> decode(byte[] bytes) {
        FieldLimits limits = Lifespan.addLimits(new FieldLimits(ConsumerValue.getDescriptor()))
                .with(ConsumerValue.getDescriptor(), ConsumerValue.TOPICS_FIELD_NUMBER, TopicPatterns.MAX_PATTERNS);
        return ProtobufCodec.tryParse(bytes, limits, ConsumerValue.getDefaultInstance(), ConsumerEntry::of);
    }

    /// Stands for an invalid entry, which can concern any topic. All members derive the same id, so a client can remove
    /// it.
    public static ConsumerEntry unknown(String name) {
        return of(
                ConsumerValue.newBuilder().setId(name.hashCode()).addTopics("*").build());
    }

    static ConsumerEntry of(ConsumerValue value) {
        return new ConsumerEntry(
                value.getId(),
                value.getClient(),
                new TopicPatterns(value.getTopicsList()),
                ConsumerMessages.expiry(value.getExpiryMs()),
                value.getBeganMs(),
                value.getReadsEarlier(),
                value.getFile(),
                Lifespan.of(value.getLifespan()));
    }
}
