package dev.rumor.wire.mapping;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.AcknowledgeRequest;
import dev.rumor.proto.client.v2.AttemptReply;
import dev.rumor.proto.client.v2.AttemptRequest;
import dev.rumor.proto.client.v2.ConsumerSpec;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.ReadRequest;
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
        ConsumerSpec consumer = request.getConsumer();
        ConsumerOptions plain = ConsumerOptions.of(consumer.getName(), topics(request))
                .from(request.getAfter())
                .file(consumer.getFile());
        return consumer.getProcess().getTemporary()
                ? plain.temporary()
                : ConsumerMessages.expiry(consumer.getExpiryMs())
                        .map(plain::expiry)
                        .orElse(plain);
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
        return HandlingReply.newBuilder()
                .addAllResults(Wrapping.messages(results))
                .build();
    }

    public static ConsumersReply statusesToProtobuf(List<ConsumerStatus> consumers) {
        return ConsumersReply.newBuilder()
                .addAllConsumers(Wrapping.messages(consumers))
                .build();
    }

    public static ConsumerResult withDetails(ConsumerResult result, String reply, int processes, boolean hasEnded) {
        HandlingReply.Result.Builder message = Wrapping.message(result).toBuilder()
                .setReply(reply)
                .setFurtherProcesses(processes - 1)
                .setEnded(hasEnded);
        return Wrapping.wrap(ConsumerResult.class, message.build());
    }

    /// See [ConsumerResult#isCutShort].
    public static ConsumerResult cutShort(String description) {
        HandlingReply.Result.Builder message = HandlingReply.Result.newBuilder()
                .setState(ConsumerResult.State.UNKNOWN.label())
                .setDescription(description)
                .setCutShort(true);
        return Wrapping.wrap(ConsumerResult.class, message.build());
    }
}
