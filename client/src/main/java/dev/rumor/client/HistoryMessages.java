package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.proto.client.v2.HistoryReply;
import dev.rumor.proto.client.v2.HistoryRequest;
import dev.rumor.proto.client.v2.HistoryWrite;
import dev.rumor.proto.client.v2.PurgeRequest;
import dev.rumor.proto.client.v2.RevertReply;
import dev.rumor.proto.client.v2.RevertRequest;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Encodes the requests about earlier values, and decodes their replies.
@NullMarked
final class HistoryMessages {

    private HistoryMessages() {}

    static HistoryRequest toProtobuf(HistoryQuery query) {
        return HistoryRequest.newBuilder()
                .setKey(query.key())
                .setPrefix(query.isPrefix())
                .setLimit(query.limit())
                .setPage(query.page())
                .setSinceMs(query.since().toEpochMilli())
                .setAuthor(query.author().orElse(""))
                .build();
    }

    static HistoryPage fromProtobuf(HistoryReply reply) {
        return new Contents.OfHistoryPage(
                        reply.getWritesList().stream()
                                .map(HistoryMessages::entry)
                                .toList(),
                        reply.getNext(),
                        reply.hasBeginsMs() ? Optional.of(Instant.ofEpochMilli(reply.getBeginsMs())) : Optional.empty())
                .result();
    }

    private static HistoryEntry entry(HistoryWrite write) {
        Author author = new Author(write.getAuthor(), write.getAuthorVerified());
        return new HistoryEntry(new Contents.OfHistoryEntry(
                KeyMessages.fromProtobuf(
                        write.getValue(),
                        KeyAttributes.NONE
                                .withFlags(write.getFlags())
                                .withRevert(write.getRevert())
                                .withLate(write.getLate())),
                write.hasAuthor() ? Optional.of(author) : Optional.empty(),
                write.getMessage(),
                write.getFollowsGap(),
                write.getLost()));
    }

    static RevertRequest.Builder toProtobuf(Revert revert, String message, Wait wait) {
        RevertRequest.Builder request = RevertRequest.newBuilder()
                .setKey(revert.key())
                .setPrefix(revert.isPrefix())
                .setId(revert.id().map(RecordId::toString).orElse(""))
                .setPlan(revert.plan())
                .setSkipUnknown(revert.skipsUnknown())
                .setMessage(message);
        revert.time().ifPresent(time -> request.setTimeMs(time.toEpochMilli()));
        RecordMessages.encode(wait).ifPresent(request::setWait);
        return request;
    }

    static RevertReport fromProtobuf(RevertReply reply, Wait wait) {
        return new Contents.OfRevertReport(
                        new RevertPlan(reply.toBuilder()
                                .clearWritten()
                                .clearSkippedKeys()
                                .clearSkippedCount()
                                .clearSkippedUnnamed()
                                .build()),
                        new Contents.OfSkipped(
                                        reply.getSkippedKeysList(), reply.getSkippedCount(), reply.getSkippedUnnamed())
                                .result(),
                        reply.hasWritten()
                                ? Optional.of(RecordMessages.fromProtobuf(reply.getWritten(), wait))
                                : Optional.empty())
                .result();
    }

    static PurgeRequest.Builder purgeRequest(String key, String message, Wait wait) {
        PurgeRequest.Builder request = PurgeRequest.newBuilder().setKey(key).setMessage(message);
        RecordMessages.encode(wait).ifPresent(request::setWait);
        return request;
    }
}
