package dev.rumor.client.protocol;

import com.google.protobuf.UnsafeByteOperations;
import dev.rumor.client.BackupSummary;
import dev.rumor.proto.client.v2.BackupEnd;
import dev.rumor.proto.client.v2.BackupReply;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts the parts of a backup to protobuf and back.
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

    public static BackupPart fromProtobuf(BackupReply reply) {
        return new BackupPart(
                reply.getData().toByteArray(),
                reply.getItems(),
                reply.hasEnd() ? Optional.of(fromProtobuf(reply.getEnd())) : Optional.empty());
    }

    private static BackupSummary fromProtobuf(BackupEnd end) {
        return new BackupSummary(
                end.getNode(),
                Instant.ofEpochMilli(end.getTimeMs()),
                end.getKeys(),
                end.getHistoryEntries(),
                end.getRollouts(),
                end.getSize(),
                end.getSha256(),
                end.hasOutOfContactMs() ? Optional.of(Duration.ofMillis(end.getOutOfContactMs())) : Optional.empty());
    }
}
