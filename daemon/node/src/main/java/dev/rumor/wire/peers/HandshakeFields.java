package dev.rumor.wire.peers;

import static dev.rumor.wire.frame.FieldChecks.checkRange;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rumor.proto.peer.v2.PeerFrame;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.FieldChecks;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The fields of a peer frame that belong to the connection, not to a [Message].
///
/// @param expected the member whose address was dialled; null for a seed
/// @param lineage null if the sender states none
@NullMarked
public record HandshakeFields(
        @Nullable Origin expected, @Nullable Lineage lineage) {

    /// A restored node of release 0.7 expects this member at its seeds. It is the same as null.
    private static final Origin NO_MEMBER = new Origin("restored-from-a-backup", 0);

    /// Encodes a frame of the handshake with its length prefix.
    public byte[] encode(Message message) {
        PeerFrame.Builder frame = PeerEncoder.encode(message).toBuilder();
        if (expected != null) {
            frame.setExpected(encode(expected));
        }
        if (lineage != null) {
            frame.getLineageBuilder()
                    .setRestoredMs(lineage.restoredMillis())
                    .setJoinedMs(lineage.isFree() ? 0 : FieldChecks.MAX_MILLIS)
                    .setEmpty(lineage.isEmpty())
                    .setMergedRestore(lineage.mergedRestore())
                    .setRefuses(lineage.refuses());
            if (lineage.founder() != null) {
                frame.getLineageBuilder().setFounder(encode(lineage.founder()));
            }
        }
        return ProtobufCodec.encodeFrame(frame.build());
    }

    private static dev.rumor.proto.peer.v2.Origin.Builder encode(Origin origin) {
        return dev.rumor.proto.peer.v2.Origin.newBuilder()
                .setName(origin.name())
                .setTag(origin.tag());
    }

    /// @param frame without its length prefix
    public static HandshakeFields decode(ByteBuffer frame) throws MalformedException {
        try {
            PeerFrame parsed = PeerFrame.parseFrom(frame);
            Origin expected = parsed.hasExpected() ? decode(parsed.getExpected()) : null;
            return new HandshakeFields(
                    NO_MEMBER.equals(expected) ? null : expected,
                    parsed.hasLineage() ? decode(parsed.getLineage()) : null);
        } catch (InvalidProtocolBufferException | IllegalArgumentException invalid) {
            throw new MalformedException("the founder or the expected member is not a valid origin");
        }
    }

    private static Lineage decode(dev.rumor.proto.peer.v2.Lineage lineage) throws MalformedException {
        return new Lineage(
                checkRange("a time", lineage.getRestoredMs(), 0, FieldChecks.MAX_MILLIS),
                lineage.getRestoredMs() == 0 ? null : decode(lineage.getFounder()),
                checkRange("a time", lineage.getJoinedMs(), 0, FieldChecks.MAX_MILLIS) == 0,
                lineage.getEmpty(),
                lineage.getMergedRestore(),
                lineage.getRefuses());
    }

    private static Origin decode(dev.rumor.proto.peer.v2.Origin origin) {
        return new Origin(origin.getName(), origin.getTag());
    }
}
