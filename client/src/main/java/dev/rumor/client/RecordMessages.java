package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.Gap;
import dev.rumor.proto.client.v2.ReadRecord;
import dev.rumor.proto.client.v2.ReadReply;
import dev.rumor.proto.client.v2.ReceiptsReply;
import dev.rumor.proto.client.v2.ReceiptsRequest;
import dev.rumor.proto.client.v2.Wait.Quorum;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Encodes the requests about records, and decodes their replies.
@NullMarked
final class RecordMessages {

    private RecordMessages() {}

    /// Empty for a local wait, which a request does not state.
    static Optional<dev.rumor.proto.client.v2.Wait> encode(Wait wait) {
        if (wait.isLocal()) {
            return Optional.empty();
        }
        return Optional.of(dev.rumor.proto.client.v2.Wait.newBuilder()
                .setQuorum(toProtobuf(wait.quorum()))
                .setMembers(wait.members())
                .setWithinMs(Math.toIntExact(wait.within().toMillis()))
                .build());
    }

    private static Quorum toProtobuf(Wait.Quorum quorum) {
        return switch (quorum) {
            case LOCAL -> Quorum.QUORUM_UNSPECIFIED;
            case COUNT -> Quorum.QUORUM_COUNT;
            case MAJORITY -> Quorum.QUORUM_MAJORITY;
            case ALL -> Quorum.QUORUM_ALL;
        };
    }

    static void checkCount(BroadcastReply reply, int sent) {
        if (reply.getCount() != sent) {
            throw RumorException.failed(
                    "the node confirmed " + reply.getCount() + " records, but " + sent + " were sent");
        }
    }

    /// @param wait the wait of the request
    static Acknowledgement fromProtobuf(BroadcastReply reply, Wait wait) {
        return new Acknowledgement(new Contents.OfAcknowledgement(
                new RecordId(reply.getOrigin(), reply.getFirst()),
                reply.getCount(),
                wait.isLocal() || reply.getReached(),
                reply.hasReceipts() ? Optional.of(fromProtobuf(reply.getReceipts())) : Optional.empty()));
    }

    static ReceiptsRequest toProtobuf(RecordId record) {
        return ReceiptsRequest.newBuilder()
                .setOrigin(record.origin())
                .setNumber(record.number())
                .build();
    }

    static Receipts fromProtobuf(ReceiptsReply reply) {
        return new Contents.OfReceipts(reply.getStored(), reply.getActive(), List.copyOf(reply.getMissingList()))
                .result();
    }

    /// The records and the gap, with empty cursors; see [dev.rumor.client.internal.ReadEvents#pass].
    static List<ReadEvent> steps(ReadReply reply) {
        List<ReadEvent> steps = new ArrayList<>();
        for (ReadRecord each : reply.getRecordsList()) {
            steps.add(new ReadEvent.Received(fromProtobuf(each, key(reply, steps.size())), ""));
        }
        if (reply.hasGap()) {
            steps.add(new ReadEvent.Gap(fromProtobuf(reply.getGap(), key(reply, steps.size())), ""));
        }
        return steps;
    }

    private static String key(ReadReply reply, int index) {
        return index < reply.getKeysCount() ? reply.getKeys(index) : "";
    }

    private static ReceivedRecord fromProtobuf(ReadRecord record, String originKey) {
        return new ReceivedRecord(new Contents.OfReceivedRecord(
                new RecordId(record.getOrigin(), record.getNumber()),
                record.getTopic(),
                record.getPayload().toByteArray(),
                Instant.ofEpochMilli(record.getTimeMs()),
                originKey));
    }

    private static RecordRange fromProtobuf(Gap gap, String originKey) {
        return new RecordRange(new RecordId(gap.getOrigin(), gap.getFrom()), gap.getTo(), originKey);
    }
}
