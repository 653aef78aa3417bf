package dev.rumor.wire;

import dev.rumor.client.Wait;
import dev.rumor.client.protocol.ProtobufMapper;
import dev.rumor.client.protocol.SchemaMapper;
import dev.rumor.proto.client.v2.SchemaReply;
import dev.rumor.proto.client.v2.SchemaRequest;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests of clients about the rules for values, and encodes the replies.
@NullMarked
final class SchemaCodec {

    private SchemaCodec() {}

    static Request decode(long id, SchemaRequest request) {
        try {
            Wait wait = request.hasWait() ? ProtobufMapper.fromProtobuf(request.getWait()) : Wait.local();
            return switch (request.getActionCase()) {
                case LIST -> new Request.Schemas(id);
                case SET -> new Request.SetSchema(id, SchemaMapper.rule(request.getSet()), request.getMessage(), wait);
                case DELETE -> new Request.DeleteSchema(id, request.getDelete(), request.getMessage(), wait);
                case ACTION_NOT_SET -> ClientCodec.invalid(id, "a request about schemas needs list, set or delete", 0);
            };
        } catch (IllegalArgumentException invalid) {
            return ClientCodec.invalid(id, String.valueOf(invalid.getMessage()), 0);
        }
    }

    static SchemaReply.Builder encode(Reply.Schemas list) {
        return SchemaReply.newBuilder()
                .addAllRules(list.rules().stream().map(SchemaMapper::toProtobuf).toList());
    }

    static SchemaReply.Builder encode(Reply.SchemaDeleted deleted) {
        SchemaReply.Builder reply = SchemaReply.newBuilder();
        deleted.written().ifPresent(written -> reply.setWritten(ProtobufMapper.toProtobuf(written, deleted.waitFor())));
        return reply;
    }
}
