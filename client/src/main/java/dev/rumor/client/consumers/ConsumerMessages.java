package dev.rumor.client.consumers;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.JobStatus;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordRange;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.AcknowledgeRequest;
import dev.rumor.proto.client.v2.AttemptReply;
import dev.rumor.proto.client.v2.AttemptRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.ReadRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Encodes the requests about consumers, and decodes their replies.
///
/// Members use the same replies among each other.
@NullMarked
public final class ConsumerMessages {

    /// See `ConsumerSignal` in client.proto.
    public static final int MAX_UNTAKEN_BYTES = 1 << 20;

    private ConsumerMessages() {}

    /// Whether jobs restart in turns, and a longer wait for them can still succeed.
    public static boolean takeTurns(List<ConsumerResult> results) {
        List<State> states = results.stream().map(ConsumerResult::state).toList();
        return states.contains(State.RESTARTING)
                && Set.of(State.HANDLED, State.WAITING, State.RESTARTING).containsAll(states);
    }

    public static ReadRequest.Builder toProtobuf(
            ConsumerOptions options, ClientProcess process, long connection, boolean resumes) {
        ReadRequest.Builder request = ReadRequest.newBuilder()
                .setAfter(options.from())
                .setFollow(true)
                .addAllTopics(options.topics().patterns());
        request.getConsumerBuilder()
                .setName(options.name())
                .setFile(options.file())
                .setExpiryMs(options.expiry().map(Duration::toMillis).orElse(0L))
                .setConnection(connection)
                .setProcess(process.toProtobuf())
                .setResumes(resumes);
        return request;
    }

    public static ClientRequest.Builder toProtobuf(
            String consumer, long process, long connection, List<ConsumerAck> batch, boolean awaitsSave) {
        AcknowledgeRequest.Builder request = AcknowledgeRequest.newBuilder()
                .setConsumer(consumer)
                .setProcess(process)
                .setConnection(connection)
                .setAwaitSave(awaitsSave);
        batch.forEach(each -> request.addEntries(toProtobuf(each.records(), Optional.of(each.outcome()))));
        return ClientRequest.newBuilder().setAcknowledge(request);
    }

    private static AcknowledgeRequest.Entry.Builder toProtobuf(RecordRange records, Optional<Outcome> outcome) {
        return AcknowledgeRequest.Entry.newBuilder()
                .setOrigin(records.first().origin())
                .setFirst(records.first().number())
                .setLast(records.last())
                .setOutcome(outcome.map(each -> each.kind().label()).orElse(""))
                .setText(outcome.map(Outcome::text).orElse(""));
    }

    public static ClientRequest.Builder toProtobuf(String consumer, long process, long connection, Attempt attempt) {
        return ClientRequest.newBuilder()
                .setAttempt(AttemptRequest.newBuilder()
                        .setConsumer(consumer)
                        .setProcess(process)
                        .setConnection(connection)
                        .setEntry(toProtobuf(attempt.records(), attempt.outcome()))
                        .setRunner(attempt.runner())
                        .setNumber(attempt.number()));
    }

    public static Attempt.Answer fromProtobuf(AttemptReply reply) {
        return new Attempt.Answer(
                Labels.parse(reply.getState(), Attempt.State.UNKNOWN),
                reply.getNumber(),
                reply.getReason(),
                Duration.ofMillis(reply.getAgeMs()));
    }

    public static List<ConsumerResult> fromProtobuf(HandlingReply reply) {
        return reply.getResultsList().stream()
                .map(each -> Wrapping.wrap(ConsumerResult.class, each))
                .toList();
    }

    public static List<ConsumerStatus> fromProtobuf(ConsumersReply reply) {
        return reply.getConsumersList().stream()
                .map(each -> Wrapping.wrap(ConsumerStatus.class, each))
                .toList();
    }

    /// Returns the name of a consumer, or that of a job with its prefix.
    ///
    /// @throws IllegalArgumentException with a sentence for the user
    public static String checkRemovedName(String name) {
        return name.startsWith(JobStatus.PREFIX) ? name : ConsumerOptions.checkName(name);
    }

    /// @param millis 0 for none
    public static Optional<Duration> expiry(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(millis));
    }

    public static ConsumerResult.State resultState(String label) {
        return Labels.parse(label, ConsumerResult.State.UNKNOWN);
    }
}
