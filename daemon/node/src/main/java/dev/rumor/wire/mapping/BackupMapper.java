package dev.rumor.wire.mapping;

import com.google.protobuf.UnsafeByteOperations;
import dev.rumor.api.BackupPart;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.BackupReply;
import org.jspecify.annotations.NullMarked;

/// Encodes the parts of a backup.
@NullMarked
public final class BackupMapper {

    private BackupMapper() {}

    public static BackupReply toProtobuf(BackupPart part) {
        BackupReply.Builder reply = BackupReply.newBuilder()
                .setData(UnsafeByteOperations.unsafeWrap(part.data()))
                .setItems(part.items());
        part.end().map(Wrapping::message).ifPresent(reply::setEnd);
        return reply.build();
    }
}
