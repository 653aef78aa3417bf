package dev.rumor.wire.mapping;

import dev.rumor.client.Attempt;
import dev.rumor.client.ConsumerAck;
import dev.rumor.client.ConsumerMessages;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.TopicPatterns;
import dev.rumor.proto.client.v2.AcknowledgeRequest;
import dev.rumor.proto.client.v2.AttemptReply;
import dev.rumor.proto.client.v2.AttemptRequest;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.ReadRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests about consumers, and encodes their replies.
@NullMarked
public final class ConsumerMapper {

    private ConsumerMapper() {}

    /// @throws IllegalArgumentException with a sentence for the user
    public static TopicPatterns topics(ReadRequest request) {
        return request.getTopicsCount() == 0 ? TopicPatterns.ALL : new TopicPatterns(request.getTopicsList());
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static ConsumerOptions options(ReadRequest request) {
        if (!request.getFollow() || !request.getCursorSuffixes() || request.hasTopic() || request.getLimit() != 0) {
            throw new IllegalArgumentException(
                    "a consumer needs follow and cursor_suffixes, and has neither topic nor limit");
        }
        return new ConsumerOptions(
                request.getConsumer().getName(),
                topics(request),
                request.getAfter(),
                ConsumerMessages.expiry(
                        request.getConsumer().getExpiryMs(),
                        request.getConsumer().getProcess().getTemporary()),
                request.getConsumer().getFile());
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static List<ConsumerAck> fromProtobuf(AcknowledgeRequest request) {
        return request.getEntriesList().stream()
                .map(each -> new ConsumerAck(records(each), outcome(each)))
                .toList();
    }

    private static RecordRange records(AcknowledgeRequest.Entry entry) {
        return new RecordRange(new RecordId(entry.getOrigin(), entry.getFirst()), entry.getLast());
    }

    private static Outcome outcome(AcknowledgeRequest.Entry entry) {
        return new Outcome(Outcome.Kind.parse(entry.getOutcome()), entry.getText());
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static Attempt fromProtobuf(AttemptRequest request) {
        AcknowledgeRequest.Entry entry = request.getEntry();
        return new Attempt(
                records(entry),
                request.getRunner(),
                request.getNumber(),
                entry.getOutcome().isEmpty() ? Optional.empty() : Optional.of(outcome(entry)));
    }

    public static AttemptReply toProtobuf(Attempt.Answer answer) {
        return AttemptReply.newBuilder()
                .setState(answer.state().name().toLowerCase(Locale.ROOT))
                .setNumber(answer.number())
                .setReason(answer.reason())
                .setAgeMs(answer.age().toMillis())
                .build();
    }

    public static HandlingReply resultsToProtobuf(List<ConsumerResult> results) {
        HandlingReply.Builder reply = HandlingReply.newBuilder();
        results.forEach(each -> reply.addResultsBuilder()
                .setHost(each.host())
                .setName(each.name())
                .setState(each.state().label())
                .setDescription(each.description())
                .setReply(each.reply().orElse("")));
        return reply.build();
    }

    public static ConsumersReply statusesToProtobuf(List<ConsumerStatus> consumers) {
        ConsumersReply.Builder reply = ConsumersReply.newBuilder();
        for (ConsumerStatus each : consumers) {
            ConsumersReply.Status.Builder status = reply.addConsumersBuilder()
                    .setHost(each.host())
                    .setName(each.name())
                    .setClient(each.client())
                    .addAllTopics(each.topics())
                    .setState(each.state().label())
                    .setDescription(each.description())
                    .setExpiryMs(each.expiry().map(Duration::toMillis).orElse(0L))
                    .setTemporary(each.isTemporary());
            each.lag().ifPresent(status::setLag);
            each.lastFailure().map(ConsumerMapper::toProtobuf).ifPresent(status::setLastFailure);
        }
        return reply.build();
    }

    public static ConsumersReply.LastFailure toProtobuf(ConsumerStatus.LastFailure failure) {
        return ConsumersReply.LastFailure.newBuilder()
                .setOrigin(failure.id().origin())
                .setNumber(failure.id().number())
                .setReason(failure.reason())
                .setTimeMs(failure.time().toEpochMilli())
                .build();
    }
}
