package dev.rumor.wire.mapping;

import com.google.protobuf.UnsafeByteOperations;
import dev.rumor.api.BackupPart;
import dev.rumor.client.BackupSummary;
import dev.rumor.proto.client.v2.BackupEnd;
import dev.rumor.proto.client.v2.BackupReply;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Encodes the parts of a backup.
@NullMarked
public final class BackupMapper {

    private BackupMapper() {}

    public static BackupReply toProtobuf(BackupPart part) {
        BackupReply.Builder reply = BackupReply.newBuilder()
                .setData(UnsafeByteOperations.unsafeWrap(part.data()))
                .setItems(part.items());
        part.end().map(BackupMapper::toProtobuf).ifPresent(reply::setEnd);
        return reply.build();
    }

    private static BackupEnd toProtobuf(BackupSummary summary) {
        BackupEnd.Builder end = BackupEnd.newBuilder()
                .setNode(summary.node())
                .setTimeMs(summary.time().toEpochMilli())
                .setKeys(summary.keys())
                .setHistoryEntries(summary.historyEntries())
                .setRollouts(summary.rollouts())
                .setSize(summary.bytes())
                .setSha256(summary.sha256());
        summary.outOfContact().map(Duration::toMillis).ifPresent(end::setOutOfContactMs);
        return end.build();
    }
}
