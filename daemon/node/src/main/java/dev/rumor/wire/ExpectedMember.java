package dev.rumor.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes the field `expected` of a peer frame. It belongs to the connection, not to a [Message].
@NullMarked
public final class ExpectedMember {

    private static final int FIELD_NUMBER = 21;

    private ExpectedMember() {}

    /// Encodes a frame of the handshake with its length prefix.
    public static byte[] encode(Message message, Origin expected) {
        ByteString origin = dev.rumor.proto.peer.v2.Origin.newBuilder()
                .setName(expected.name())
                .setTag(expected.tag())
                .build()
                .toByteString();
        var field =
                UnknownFieldSet.Field.newBuilder().addLengthDelimited(origin).build();
        var fields = UnknownFieldSet.newBuilder().addField(FIELD_NUMBER, field).build();
        return ProtobufCodec.encodeFrame(
                PeerEncoder.encode(message).toBuilder().setUnknownFields(fields).build());
    }

    /// @param frame without its length prefix
    public static @Nullable Origin decode(ByteBuffer frame) throws MalformedException {
        try {
            List<ByteString> values = UnknownFieldSet.parseFrom(ByteString.copyFrom(frame))
                    .getField(FIELD_NUMBER)
                    .getLengthDelimitedList();
            if (values.isEmpty()) {
                return null;
            }
            var origin = dev.rumor.proto.peer.v2.Origin.parseFrom(values.getLast());
            return new Origin(origin.getName(), origin.getTag());
        } catch (InvalidProtocolBufferException | IllegalArgumentException invalid) {
            throw new MalformedException("the expected member is not a valid origin");
        }
    }
}
