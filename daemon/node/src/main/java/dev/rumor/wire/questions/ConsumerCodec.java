package dev.rumor.wire.questions;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.proto.client.v2.ConsumersReply;
import dev.rumor.proto.peer.v2.ConsumersQuery;
import dev.rumor.proto.peer.v2.DismissQuery;
import dev.rumor.proto.peer.v2.HandlingAnswer;
import dev.rumor.proto.peer.v2.HandlingQuery;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.FieldChecks;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import dev.rumor.wire.mapping.ConsumerMapper;
import dev.rumor.wire.records.OriginCodec;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/// Converts the questions about consumers in questions.proto, and their answers. Invalid content has an empty result.
@NullMarked
public final class ConsumerCodec {

    public static final int MAX_HOSTS = 64;
    public static final int MAX_ENDED = 128;
    private static final int MAX_REMOVALS = 65_536;
    private static final int MAX_CONSUMERS = ConsumerOptions.MAX_PER_DAEMON + ConsumerOptions.MAX_TEMPORARY;

    /// With texts of this length, all consumers fit into one answer.
    private static final int SHORT_CHARACTERS = 20;

    private static final FieldLimits LIMITS = new FieldLimits(HandlingQuery.getDescriptor())
            .with(HandlingQuery.getDescriptor(), HandlingQuery.HOSTS_FIELD_NUMBER, MAX_HOSTS)
            .with(HandlingAnswer.getDescriptor(), HandlingAnswer.RESULTS_FIELD_NUMBER, MAX_CONSUMERS)
            .with(HandlingAnswer.getDescriptor(), HandlingAnswer.ENDED_FIELD_NUMBER, MAX_ENDED)
            .with(ConsumersQuery.getDescriptor(), ConsumersQuery.REMOVE_FIELD_NUMBER, MAX_REMOVALS)
            .with(ConsumersReply.getDescriptor(), ConsumersReply.CONSUMERS_FIELD_NUMBER, MAX_CONSUMERS)
            .with(ConsumersReply.Status.getDescriptor(), ConsumersReply.Status.TOPICS_FIELD_NUMBER, 1);

    /// Records of one run and one topic, and whether the client may see the replies to them.
    ///
    /// @param numbers at least one, ascending
    public record Subject(Origin origin, List<Long> numbers, String topic, int checksum, boolean withReplies) {

        /// Adds the next payload to a checksum, which begins with 0. See `HandlingQuery` in questions.proto.
        public static int checksum(int before, ByteBuffer payload) {
            CRC32C sum = new CRC32C();
            sum.update(payload);
            return 31 * before + (int) sum.getValue();
        }
    }

    public record Inquiry(Subject subject, List<String> hosts, int holdMillis) {}

    /// The result of a consumer or of a job.
    ///
    /// @param id see [dev.rumor.wire.entries.ConsumerEntry]
    /// @param beganLater see `HandlingAnswer` in questions.proto
    /// @param processes more than one only for a temporary consumer or job
    /// @param isSilent see [#silent]
    public record Result(
            long id,
            ConsumerResult.State state,
            String description,
            String reply,
            boolean beganLater,
            int processes,
            boolean isSilent) {

        public Result(long id, ConsumerResult.State state, String description, String reply, boolean beganLater) {
            this(id, state, description, reply, beganLater, 1, false);
        }

        public static Result of(long id, ConsumerResult.State state, String description) {
            return new Result(id, state, description, "", false);
        }

        /// For a temporary consumer or job whose processes have ended, or have begun after the record.
        public static Result ended(long id) {
            return new Result(id, ConsumerResult.State.HANDLED, "ended", "", true);
        }

        /// For a process that is out of contact, and can still report a result.
        public static Result silent(long id, String description) {
            return new Result(id, ConsumerResult.State.UNKNOWN, description, "", false, 1, true);
        }

        /// A member can claim any number.
        public Result withProcesses(long count) {
            return new Result(
                    id,
                    state,
                    description,
                    reply,
                    beganLater,
                    Math.clamp(count, 1, ConsumerOptions.MAX_TEMPORARY),
                    isSilent);
        }

        /// Whether another question would get the same answer.
        public boolean isSettled() {
            return state.isFinal() || state == ConsumerResult.State.UNKNOWN && !isSilent;
        }
    }

    /// @param entriesHash see [dev.rumor.keys.replica.MemberEntries#hash]; empty without the records
    /// @param ended of former consumers and processes, by name
    public record Results(List<Result> all, Map<String, Result> ended, OptionalLong entriesHash) {}

    /// @param client empty for an admin
    public record Dismissal(String host, String name, Optional<String> client) {}

    public record Listing(String host, List<Long> removals) {

        public static final String ALL_HOSTS = "*";

        public boolean concerns(String member) {
            return host.equals(ALL_HOSTS) || host.equals(member);
        }
    }

    private ConsumerCodec() {}

    public static byte[] encode(Inquiry inquiry) {
        Subject subject = inquiry.subject();
        long first = subject.numbers().getFirst();
        HandlingQuery.Builder query = HandlingQuery.newBuilder();
        if (subject.numbers().size() == 1) {
            query.setNumber(first);
        } else {
            BitSet offsets = new BitSet();
            subject.numbers().forEach(each -> offsets.set(Math.toIntExact(each - first)));
            query.setBatchStart(first).setBatchOffsets(ByteString.copyFrom(offsets.toByteArray()));
        }
        return query.setOrigin(subject.origin().toString())
                .setTopic(subject.topic())
                .setChecksum(subject.checksum())
                .setWithReplies(subject.withReplies())
                .addAllHosts(inquiry.hosts())
                .setHoldMs(inquiry.holdMillis())
                .build()
                .toByteArray();
    }

    public static Optional<Inquiry> decodeInquiry(byte[] content) {
        return ProtobufCodec.tryParse(content, LIMITS, HandlingQuery.getDefaultInstance(), query -> {
            Subject subject = new Subject(
                    OriginCodec.decode(query.getOrigin()),
                    numbers(query),
                    query.getTopic(),
                    query.getChecksum(),
                    query.getWithReplies());
            return new Inquiry(subject, List.copyOf(query.getHostsList()), query.getHoldMs());
        });
    }

    private static List<Long> numbers(HandlingQuery query) throws MalformedException {
        ByteString bits = query.getBatchOffsets();
        long first = bits.isEmpty() ? query.getNumber() : query.getBatchStart();
        FieldChecks.checkRange("the number of a record", first, 1, Position.MAX_NUMBER);
        if (bits.isEmpty()) {
            return List.of(first);
        }
        MalformedException.check(
                bits.size() <= RumorClient.MAX_RECORDS / Byte.SIZE && (bits.byteAt(0) & 1) == 1,
                "the offsets of a batch begin with 0, and are below " + RumorClient.MAX_RECORDS,
                bits.size());
        return BitSet.valueOf(bits.toByteArray()).stream()
                .mapToObj(k -> first + k)
                .toList();
    }

    public static byte[] encodeResults(List<Result> results, Map<String, Result> ended, OptionalLong entriesHash) {
        HandlingAnswer.Builder answer = HandlingAnswer.newBuilder();
        entriesHash.ifPresent(answer::setEntriesHash);
        results.forEach(each -> answer.addResultsBuilder()
                .setId(each.id())
                .setState(each.state().label())
                .setDescription(each.description())
                .setReply(each.reply())
                .setBeganLater(each.beganLater())
                .setSilent(each.isSilent())
                .setFurtherProcesses(each.processes() - 1));
        ended.forEach((name, each) -> answer.addEndedBuilder()
                .setName(name)
                .setState(each.state().label())
                .setDescription(each.description()));
        if (isTooLarge(answer)) {
            Stream.concat(answer.getResultsBuilderList().stream(), answer.getEndedBuilderList().stream())
                    .forEach(each -> each.clearReply().setDescription(shorten(each.getDescription())));
        }
        return answer.build().toByteArray();
    }

    private static boolean isTooLarge(MessageLite.Builder answer) {
        return answer.build().getSerializedSize() > Message.QueryAnswer.MAX_BYTES;
    }

    private static String shorten(String text) {
        return MalformedException.printable(text, SHORT_CHARACTERS);
    }

    public static Optional<Results> decodeResults(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                HandlingAnswer.getDefaultInstance(),
                answer -> new Results(
                        answer.getResultsList().stream()
                                .map(ConsumerCodec::result)
                                .toList(),
                        answer.getEndedList().stream()
                                .collect(Collectors.toMap(
                                        each -> ConsumerOptions.checkName(each.getName()),
                                        ConsumerCodec::result,
                                        (first, _) -> first)),
                        answer.hasEntriesHash() ? OptionalLong.of(answer.getEntriesHash()) : OptionalLong.empty()));
    }

    private static Result result(HandlingAnswer.Result result) {
        return new Result(
                        result.getId(),
                        ConsumerMessages.resultState(result.getState()),
                        result.getDescription(),
                        result.getReply(),
                        result.getBeganLater(),
                        1,
                        result.getSilent())
                .withProcesses(result.getFurtherProcesses() + 1L);
    }

    public static byte[] encode(Listing listing) {
        return ConsumersQuery.newBuilder()
                .setHost(listing.host())
                .addAllRemove(listing.removals())
                .build()
                .toByteArray();
    }

    public static Optional<Listing> decodeListing(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                ConsumersQuery.getDefaultInstance(),
                query -> new Listing(query.getHost(), List.copyOf(query.getRemoveList())));
    }

    public static byte[] encodeStatuses(List<ConsumerStatus> consumers) {
        ConsumersReply.Builder reply = ConsumerMapper.statusesToProtobuf(consumers).toBuilder();
        reply.getConsumersBuilderList().forEach(ConsumersReply.Status.Builder::clearTopics);
        if (isTooLarge(reply)) {
            reply.getConsumersBuilderList()
                    .forEach(each -> each.clearLastFailure().setDescription(shorten(each.getDescription())));
        }
        return reply.build().toByteArray();
    }

    public static Optional<List<ConsumerStatus>> decodeStatuses(byte[] content) {
        return ProtobufCodec.tryParse(
                content, LIMITS, ConsumersReply.getDefaultInstance(), ConsumerMessages::fromProtobuf);
    }

    public static byte[] encode(Dismissal dismissal) {
        DismissQuery.Builder query =
                DismissQuery.newBuilder().setHost(dismissal.host()).setName(dismissal.name());
        dismissal.client().ifPresent(query::setClient);
        return query.build().toByteArray();
    }

    public static Optional<Dismissal> decodeDismissal(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                DismissQuery.getDefaultInstance(),
                query -> new Dismissal(
                        query.getHost(),
                        query.getName(),
                        query.hasClient() ? Optional.of(query.getClient()) : Optional.empty()));
    }
}
