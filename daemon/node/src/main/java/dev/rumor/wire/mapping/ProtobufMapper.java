package dev.rumor.wire.mapping;

import com.google.protobuf.UnsafeByteOperations;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.RecordBatch;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordRange;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.ChangeMessages;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.Gap;
import dev.rumor.proto.client.v2.ReadRecord;
import dev.rumor.proto.client.v2.ReadReply;
import dev.rumor.proto.client.v2.ReceiptsReply;
import dev.rumor.proto.client.v2.WatchReply;
import java.time.Duration;
import java.time.Instant;

/// Decodes the requests about records and keys, and encodes the replies about them.
public final class ProtobufMapper {

    /// The maximum lifetime of a value.
    private static final Duration MAX_TTL = Duration.ofDays(36_500);

    // --- Wait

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

    public static ReceiptsReply toProtobuf(Receipts receipts) {
        return ReceiptsReply.newBuilder()
                .setStored(receipts.stored())
                .setActive(receipts.active())
                .addAllMissing(receipts.missing())
                .build();
    }

    // --- Records

    public static ReadReply toProtobuf(RecordBatch batch) {
        ReadReply.Builder reply =
                ReadReply.newBuilder().setCursor(batch.startCursor()).setEnd(batch.isLast());
        batch.records().forEach(each -> reply.addRecords(toProtobuf(each)));
        batch.gap().ifPresent(gap -> reply.setGap(toProtobuf(gap)));
        return reply.build();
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

    private static Gap toProtobuf(RecordRange range) {
        return Gap.newBuilder()
                .setOrigin(range.first().origin())
                .setFrom(range.first().number())
                .setTo(range.last())
                .build();
    }

    // --- Keys

    /// @throws IllegalArgumentException if a value is out of range; the message is for users
    public static KeyChange fromProtobuf(dev.rumor.proto.client.v2.KeyChange change) {
        if (change.getTtlMs() < 0 || change.getTtlMs() > MAX_TTL.toMillis()) {
            throw new IllegalArgumentException("the lifetime of a value must be at most " + MAX_TTL.toDays() + " days");
        }
        return ChangeMessages.fromProtobuf(change);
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

    public static WatchReply toProtobuf(KeyBatch batch) {
        WatchReply.Builder reply =
                WatchReply.newBuilder().setEnd(batch.isLast()).addAllReadable(batch.readable());
        for (KeyEvent event : batch.events()) {
            if (event instanceof KeyEvent.Changed changed) {
                reply.addEventsBuilder()
                        .setValue(toProtobuf(changed.value()))
                        .setFlags(changed.value().attributes().flags())
                        .setRollout(changed.value().attributes().rollout())
                        .setRevert(changed.value().attributes().isRevert());
            } else if (event instanceof KeyEvent.Conflict conflict) {
                reply.addEventsBuilder().setValue(toProtobuf(conflict.winner())).setLost(toProtobuf(conflict.lost()));
            } else if (event instanceof KeyEvent.Reset) {
                reply.setReset(true);
            } else if (event instanceof KeyEvent.Live live) {
                reply.setCursor(live.cursor());
            }
        }
        return reply.build();
    }

    private ProtobufMapper() {}
}
