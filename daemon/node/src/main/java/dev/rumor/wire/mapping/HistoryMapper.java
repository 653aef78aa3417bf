package dev.rumor.wire.mapping;

import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertReport;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.HistoryReply;
import dev.rumor.proto.client.v2.HistoryRequest;
import dev.rumor.proto.client.v2.HistoryWrite;
import dev.rumor.proto.client.v2.RevertReply;
import dev.rumor.proto.client.v2.RevertRequest;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests about earlier values, and encodes their replies.
@NullMarked
public final class HistoryMapper {

    private HistoryMapper() {}

    public static HistoryQuery fromProtobuf(HistoryRequest request) {
        return new HistoryQuery(
                request.getKey(),
                request.getPrefix(),
                request.getLimit(),
                request.getPage(),
                Instant.ofEpochMilli(request.getSinceMs()),
                Optional.of(request.getAuthor()).filter(name -> !name.isEmpty()));
    }

    public static HistoryReply toProtobuf(HistoryPage page) {
        HistoryReply.Builder reply = HistoryReply.newBuilder().setNext(page.next());
        page.begins().ifPresent(time -> reply.setBeginsMs(time.toEpochMilli()));
        for (HistoryEntry entry : page.entries()) {
            HistoryWrite.Builder write = reply.addWritesBuilder()
                    .setValue(ProtobufMapper.toProtobuf(entry.value()))
                    .setFlags(entry.value().attributes().flags())
                    .setRevert(entry.value().attributes().isRevert())
                    .setLate(entry.value().attributes().isLate())
                    .setMessage(entry.message())
                    .setFollowsGap(entry.followsGap())
                    .setLost(entry.isLost());
            entry.author().ifPresent(author -> write.setAuthor(author.name()).setAuthorVerified(author.isVerified()));
        }
        return reply.build();
    }

    /// @throws IllegalArgumentException if the id is invalid; the message is for users
    public static Revert fromProtobuf(RevertRequest request) {
        Optional<Instant> time =
                request.hasTimeMs() ? Optional.of(Instant.ofEpochMilli(request.getTimeMs())) : Optional.empty();
        return new Revert(
                request.getKey(),
                request.getPrefix(),
                id(request.getId()),
                time,
                request.getPlan(),
                request.getSkipUnknown());
    }

    public static RevertReply toProtobuf(RevertReport result, Wait wait) {
        RevertReply.Builder reply = Wrapping.message(result.plan()).toBuilder()
                .addAllSkippedKeys(result.skipped().keys())
                .setSkippedCount(result.skipped().count())
                .setSkippedUnnamed(result.skipped().hasUnnamed());
        result.acknowledgement().ifPresent(written -> reply.setWritten(ProtobufMapper.toProtobuf(written, wait)));
        return reply.build();
    }

    private static Optional<RecordId> id(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(RecordId.parse(text));
    }
}
