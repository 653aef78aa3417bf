package dev.rumor.client.protocol;

import com.google.protobuf.UnsafeByteOperations;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Member;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.Status;
import dev.rumor.client.Versions;
import dev.rumor.client.Wait;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.Gap;
import dev.rumor.proto.client.v2.Limits;
import dev.rumor.proto.client.v2.Log;
import dev.rumor.proto.client.v2.MembersReply;
import dev.rumor.proto.client.v2.ReadRecord;
import dev.rumor.proto.client.v2.ReadReply;
import dev.rumor.proto.client.v2.ReceiptsReply;
import dev.rumor.proto.client.v2.ReceiptsRequest;
import dev.rumor.proto.client.v2.StatusReply;
import dev.rumor.proto.client.v2.VersionsReply;
import dev.rumor.proto.client.v2.Wait.Quorum;
import dev.rumor.proto.client.v2.WatchReply;
import dev.rumor.proto.client.v2.WriteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Converts the public value types to the messages of client.proto, and back.
public final class ProtobufMapper {

    /// The maximum lifetime of a value.
    private static final Duration MAX_TTL = Duration.ofDays(36_500);

    // --- Wait

    /// Returns a request without records. Its field `wait` is absent if the broadcast does not wait for other
    /// members.
    public static BroadcastRequest.Builder toProtobuf(Wait wait) {
        BroadcastRequest.Builder request = BroadcastRequest.newBuilder();
        if (!wait.isLocal()) {
            request.getWaitBuilder()
                    .setQuorum(toProtobuf(wait.quorum()))
                    .setMembers(wait.members())
                    .setWithinMs(Math.toIntExact(wait.within().toMillis()));
        }
        return request;
    }

    private static Quorum toProtobuf(Wait.Quorum quorum) {
        return switch (quorum) {
            case LOCAL -> Quorum.QUORUM_UNSPECIFIED;
            case COUNT -> Quorum.QUORUM_COUNT;
            case MAJORITY -> Quorum.QUORUM_MAJORITY;
            case ALL -> Quorum.QUORUM_ALL;
        };
    }

    /// @throws IllegalArgumentException if a value is out of range; the message is for users
    public static Wait fromProtobuf(dev.rumor.proto.client.v2.Wait wait) {
        int members = wait.getMembers();
        Duration within = Duration.ofMillis(Integer.toUnsignedLong(wait.getWithinMs()));
        return switch (wait.getQuorum()) {
            case QUORUM_COUNT -> Wait.members(members, within);
            case QUORUM_MAJORITY -> Wait.majority(within);
            case QUORUM_ALL -> Wait.all(within);
            case QUORUM_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException("a wait must be for a number of members, a majority or all");
        };
    }

    // --- Acknowledgement and receipts

    /// @param wait the wait of the request; if it is local, the reply does not contain `reached`
    public static BroadcastReply toProtobuf(Acknowledgement acknowledgement, Wait wait) {
        BroadcastReply.Builder reply = BroadcastReply.newBuilder()
                .setOrigin(acknowledgement.first().origin())
                .setFirst(acknowledgement.first().number())
                .setCount(acknowledgement.count())
                .setReached(!wait.isLocal() && acknowledgement.reached());
        acknowledgement.receipts().ifPresent(receipts -> reply.setReceipts(toProtobuf(receipts)));
        return reply.build();
    }

    /// @param wait the wait of the request
    public static Acknowledgement fromProtobuf(BroadcastReply reply, Wait wait) {
        return new Acknowledgement(
                new RecordId(reply.getOrigin(), reply.getFirst()),
                reply.getCount(),
                wait.isLocal() || reply.getReached(),
                reply.hasReceipts() ? Optional.of(fromProtobuf(reply.getReceipts())) : Optional.empty());
    }

    public static ReceiptsRequest toProtobuf(RecordId record) {
        return ReceiptsRequest.newBuilder()
                .setOrigin(record.origin())
                .setNumber(record.number())
                .build();
    }

    public static ReceiptsReply toProtobuf(Receipts receipts) {
        return ReceiptsReply.newBuilder()
                .setStored(receipts.stored())
                .setActive(receipts.active())
                .addAllMissing(receipts.missing())
                .build();
    }

    public static Receipts fromProtobuf(ReceiptsReply reply) {
        return new Receipts(reply.getStored(), reply.getActive(), List.copyOf(reply.getMissingList()));
    }

    // --- Records

    public static ReadReply toProtobuf(RecordBatch batch) {
        ReadReply.Builder reply =
                ReadReply.newBuilder().setCursor(batch.startCursor()).setEnd(batch.isLast());
        batch.records().forEach(each -> reply.addRecords(toProtobuf(each)));
        batch.gap().ifPresent(gap -> reply.setGap(toProtobuf(gap)));
        return reply.build();
    }

    public static RecordBatch fromProtobuf(ReadReply reply) {
        return new RecordBatch(
                reply.getCursor(),
                reply.getRecordsList().stream()
                        .map(ProtobufMapper::fromProtobuf)
                        .toList(),
                reply.hasGap() ? Optional.of(fromProtobuf(reply.getGap())) : Optional.empty(),
                reply.getEnd());
    }

    private static ReadRecord toProtobuf(ReceivedRecord record) {
        return ReadRecord.newBuilder()
                .setOrigin(record.id().origin())
                .setNumber(record.id().number())
                .setTopic(record.topic())
                .setPayload(UnsafeByteOperations.unsafeWrap(record.payload()))
                .setTimeMs(record.time().toEpochMilli())
                .build();
    }

    private static ReceivedRecord fromProtobuf(ReadRecord record) {
        return new ReceivedRecord(
                new RecordId(record.getOrigin(), record.getNumber()),
                record.getTopic(),
                record.getPayload().toByteArray(),
                Instant.ofEpochMilli(record.getTimeMs()));
    }

    private static Gap toProtobuf(RecordRange range) {
        return Gap.newBuilder()
                .setOrigin(range.first().origin())
                .setFrom(range.first().number())
                .setTo(range.last())
                .build();
    }

    private static RecordRange fromProtobuf(Gap gap) {
        return new RecordRange(new RecordId(gap.getOrigin(), gap.getFrom()), gap.getTo());
    }

    // --- Keys

    public static WriteRequest toProtobuf(List<KeyChange> changes, Wait wait) {
        return toProtobuf(changes, Map.of(), wait);
    }

    public static WriteRequest toProtobuf(List<KeyChange> changes, Map<String, KeyAttributes> attributes, Wait wait) {
        BroadcastRequest waiting = toProtobuf(wait).build();
        WriteRequest.Builder request = WriteRequest.newBuilder();
        if (waiting.hasWait()) {
            request.setWait(waiting.getWait());
        }
        for (KeyChange change : changes) {
            dev.rumor.proto.client.v2.KeyChange.Builder each = request.addChangesBuilder()
                    .setKey(change.key())
                    .setFlags(attributes
                            .getOrDefault(change.key(), KeyAttributes.NONE)
                            .flags())
                    .setTtlMs(change.ttl().toMillis())
                    .setWhileUp(change.whileUp());
            if (change.value() != null) {
                each.setValue(UnsafeByteOperations.unsafeWrap(change.value()));
            }
            change.expected().ifPresent(each::setExpected);
        }
        return request.build();
    }

    /// @throws IllegalArgumentException if a value is out of range; the message is for users
    public static KeyChange fromProtobuf(dev.rumor.proto.client.v2.KeyChange change) {
        if (change.getTtlMs() < 0 || change.getTtlMs() > MAX_TTL.toMillis()) {
            throw new IllegalArgumentException("the lifetime of a value must be at most " + MAX_TTL.toDays() + " days");
        }
        return new KeyChange(
                change.getKey(),
                change.hasValue() ? change.getValue().toByteArray() : null,
                Duration.ofMillis(change.getTtlMs()),
                change.getWhileUp(),
                change.hasExpected() ? Optional.of(change.getExpected()) : Optional.empty());
    }

    public static dev.rumor.proto.client.v2.KeyValue toProtobuf(KeyValue value) {
        dev.rumor.proto.client.v2.KeyValue.Builder message = dev.rumor.proto.client.v2.KeyValue.newBuilder()
                .setKey(value.key())
                .setOrigin(value.id().origin())
                .setNumber(value.id().number())
                .setTimeMs(value.time().toEpochMilli())
                .setExpiresMs(value.expires().map(Instant::toEpochMilli).orElse(0L))
                .setWhileUp(value.whileUp());
        if (value.value() != null) {
            message.setValue(UnsafeByteOperations.unsafeWrap(value.value()));
        }
        return message.build();
    }

    public static KeyValue fromProtobuf(dev.rumor.proto.client.v2.KeyValue value) {
        return new KeyValue(
                value.getKey(),
                value.hasValue() ? value.getValue().toByteArray() : null,
                new RecordId(value.getOrigin(), value.getNumber()),
                Instant.ofEpochMilli(value.getTimeMs()),
                value.getExpiresMs() == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(value.getExpiresMs())),
                value.getWhileUp());
    }

    public static WatchReply toProtobuf(KeyBatch batch) {
        WatchReply.Builder reply = WatchReply.newBuilder()
                .setEnd(batch.isLast())
                .addAllReadable(batch.scope().readable());
        for (KeyEvent event : batch.events()) {
            if (event instanceof KeyEvent.Changed changed) {
                reply.addEventsBuilder()
                        .setValue(toProtobuf(changed.value()))
                        .setFlags(batch.attributesOf(changed.value()).flags())
                        .setRollout(batch.attributesOf(changed.value()).rollout())
                        .setRevert(batch.attributesOf(changed.value()).isRevert());
            } else if (event instanceof KeyEvent.Conflict conflict) {
                reply.addEventsBuilder().setValue(toProtobuf(conflict.winner())).setLost(toProtobuf(conflict.lost()));
            } else if (event instanceof KeyEvent.Reset) {
                reply.setReset(!batch.scope().hasGrown())
                        .setNewRights(batch.scope().hasGrown());
            } else if (event instanceof KeyEvent.Live live) {
                reply.setCursor(live.cursor());
            }
        }
        return reply.build();
    }

    public static KeyBatch fromProtobuf(WatchReply reply) {
        List<KeyEvent> events = new ArrayList<>();
        Map<KeyValue, KeyAttributes> attributes = new HashMap<>();
        if (reply.getReset() || reply.getNewRights()) {
            events.add(new KeyEvent.Reset());
        }
        for (dev.rumor.proto.client.v2.KeyEvent event : reply.getEventsList()) {
            KeyValue value = fromProtobuf(event.getValue());
            if (event.getFlags() != 0 || !event.getRollout().isEmpty() || event.getRevert()) {
                attributes.put(
                        value,
                        KeyAttributes.NONE
                                .withFlags(event.getFlags())
                                .withRollout(event.getRollout())
                                .withRevert(event.getRevert()));
            }
            events.add(
                    event.hasLost()
                            ? new KeyEvent.Conflict(fromProtobuf(event.getLost()), value)
                            : new KeyEvent.Changed(value));
        }
        if (!reply.getCursor().isEmpty()) {
            events.add(new KeyEvent.Live(reply.getCursor()));
        }
        KeyBatch.Scope scope = new KeyBatch.Scope(List.copyOf(reply.getReadableList()), reply.getNewRights());
        return new KeyBatch(events, reply.getEnd(), attributes, scope);
    }

    // --- Members

    public static MembersReply membersToProtobuf(List<Member> members) {
        return MembersReply.newBuilder()
                .addAllMembers(members.stream().map(ProtobufMapper::toProtobuf).toList())
                .build();
    }

    public static List<Member> fromProtobuf(MembersReply reply) {
        return reply.getMembersList().stream().map(ProtobufMapper::fromProtobuf).toList();
    }

    private static dev.rumor.proto.client.v2.Member toProtobuf(Member member) {
        return dev.rumor.proto.client.v2.Member.newBuilder()
                .setName(member.name())
                .setState(member.state())
                .setReachability(member.reachability())
                .setEphemeral(member.ephemeral())
                .setJoinedMs(member.joined().toEpochMilli())
                .addAllAddresses(member.addresses())
                .setVersion(member.version())
                .build();
    }

    private static Member fromProtobuf(dev.rumor.proto.client.v2.Member member) {
        return new Member(
                member.getName(),
                member.getState(),
                member.getReachability(),
                member.getEphemeral(),
                Instant.ofEpochMilli(member.getJoinedMs()),
                List.copyOf(member.getAddressesList()),
                member.getVersion());
    }

    // --- Failure

    /// A daemon of release 0.2 sends no error code, and a later one can send an unknown code.
    public static ErrorCode errorCode(Failure failure) {
        for (ErrorCode each : ErrorCode.values()) {
            if (each.label().equals(failure.getError())) {
                return each;
            }
        }
        return switch (failure.getCode()) {
            case CODE_INVALID -> ErrorCode.INVALID;
            case CODE_UNSUPPORTED -> ErrorCode.NEEDS_UPGRADE;
            case CODE_UNKNOWN -> ErrorCode.NOT_KNOWN;
            case CODE_CONDITION_FAILED -> ErrorCode.CONDITION_FAILED;
            case CODE_REFUSED, CODE_UNSPECIFIED, UNRECOGNIZED -> ErrorCode.OUTCOME_UNKNOWN;
        };
    }

    // --- Versions

    public static VersionsReply toProtobuf(Versions versions) {
        return VersionsReply.newBuilder()
                .setDaemon(versions.daemon())
                .setCluster(versions.cluster())
                .addAllHeldBackBy(versions.heldBackBy())
                .build();
    }

    public static Versions fromProtobuf(VersionsReply reply) {
        return new Versions(reply.getDaemon(), reply.getCluster(), List.copyOf(reply.getHeldBackByList()));
    }

    // --- Status

    public static StatusReply toProtobuf(Status status) {
        return StatusReply.newBuilder()
                .setName(status.name())
                .setCluster(status.cluster())
                .setOrigin(status.origin())
                .setRecords(status.records())
                .setBytes(status.bytes())
                .addAllLogs(
                        status.logs().stream().map(ProtobufMapper::toProtobuf).toList())
                .setMembers(status.members())
                .setConnected(status.connected())
                .setLimits(toProtobuf(status.limits()))
                .setVersion(status.version())
                .setEphemeral(status.ephemeral())
                .build();
    }

    public static Status fromProtobuf(StatusReply reply) {
        return new Status(
                reply.getName(),
                reply.getCluster(),
                reply.getOrigin(),
                reply.getRecords(),
                reply.getBytes(),
                reply.getLogsList().stream().map(ProtobufMapper::fromProtobuf).toList(),
                reply.getMembers(),
                reply.getConnected(),
                fromProtobuf(reply.getLimits()),
                reply.getVersion(),
                reply.getEphemeral());
    }

    private static Log toProtobuf(Status.Log log) {
        return Log.newBuilder()
                .setOrigin(log.origin())
                .setBegin(log.begin())
                .setStored(log.stored())
                .setCommitted(log.committed())
                .build();
    }

    private static Status.Log fromProtobuf(Log log) {
        return new Status.Log(log.getOrigin(), log.getBegin(), log.getStored(), log.getCommitted());
    }

    private static Limits toProtobuf(Status.Limits limits) {
        return Limits.newBuilder()
                .setMaxPayload(limits.maxPayload())
                .setRetainBytes(limits.retainBytes())
                .setRetainHard(limits.retainHard())
                .build();
    }

    private static Status.Limits fromProtobuf(Limits limits) {
        return new Status.Limits(limits.getMaxPayload(), limits.getRetainBytes(), limits.getRetainHard());
    }

    private ProtobufMapper() {}
}
