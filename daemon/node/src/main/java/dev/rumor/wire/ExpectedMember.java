package dev.rumor.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rumor.proto.peer.v2.PeerFrame;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes the field `expected` of a peer frame. It belongs to the connection, not to a [Message].
@NullMarked
public final class ExpectedMember {

    private ExpectedMember() {}

    /// Encodes a frame of the handshake with its length prefix.
    public static byte[] encode(Message message, Origin expected) {
        var origin = dev.rumor.proto.peer.v2.Origin.newBuilder()
                .setName(expected.name())
                .setTag(expected.tag());
        return ProtobufCodec.encodeFrame(
                PeerEncoder.encode(message).toBuilder().setExpected(origin).build());
    }

    /// @param frame without its length prefix
    public static @Nullable Origin decode(ByteBuffer frame) throws MalformedException {
        try {
            PeerFrame parsed = PeerFrame.parseFrom(frame);
            if (!parsed.hasExpected()) {
                return null;
            }
            var origin = parsed.getExpected();
            return new Origin(origin.getName(), origin.getTag());
        } catch (InvalidProtocolBufferException | IllegalArgumentException invalid) {
            throw new MalformedException("the expected member is not a valid origin");
        }
    }
}
