package dev.rumor.wire.peers;

import com.google.protobuf.WireFormat;
import dev.rumor.proto.peer.v2.PeerFrame;
import dev.rumor.proto.peer.v2.Runs;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RunCodec;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes the most frequent frame without protobuf objects: runs of one origin. The bytes are the same as
/// those of [PeerEncoder].
public final class RunsFrame {
    private static final int ORIGIN = tag(PeerFrame.ORIGINS_FIELD_NUMBER);
    private static final int NAME = tag(dev.rumor.proto.peer.v2.Origin.NAME_FIELD_NUMBER);
    private static final int TAG = dev.rumor.proto.peer.v2.Origin.TAG_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_FIXED32;
    private static final int RUNS = tag(PeerFrame.RUNS_FIELD_NUMBER);
    private static final int RUN = tag(Runs.RUNS_FIELD_NUMBER);
    private static final int BLOCK = tag(dev.rumor.proto.peer.v2.Run.BLOCK_FIELD_NUMBER);

    private RunsFrame() {}

    private static int tag(int field) {
        return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    // --- encoding

    /// The size of the frame with its length prefix.
    ///
    /// @param message one or more runs of the same origin
    public static int size(Message.Runs message) {
        return Framing.LENGTH_BYTES
                + fieldSize(originSize(message.runs().getFirst().origin()))
                + fieldSize(runsSize(message));
    }

    private static int originSize(Origin origin) {
        return fieldSize(origin.name().length()) + (origin.tag() == 0 ? 0 : 1 + Integer.BYTES);
    }

    private static int runsSize(Message.Runs message) {
        int size =
                (message.delivery().isForwarded() ? 2 : 0) + (message.delivery().isReceiptUrgent() ? 2 : 0);
        for (Run run : message.runs()) {
            size += fieldSize(fieldSize(blockSize(run)));
        }
        return size;
    }

    private static int blockSize(Run run) {
        return RunCodec.headerSize(run) + run.bytes().length;
    }

    private static int fieldSize(int content) {
        return 1 + RunCodec.varintSize(content) + content;
    }

    /// @param target has exactly [#size] bytes of space
    public static void encode(Message.Runs message, ByteBuffer target) {
        Origin origin = message.runs().getFirst().origin();
        target.putInt(target.remaining() - Framing.LENGTH_BYTES);
        startField(target, ORIGIN, originSize(origin));
        startField(target, NAME, origin.name().length());
        target.put(origin.name().getBytes(StandardCharsets.ISO_8859_1));
        if (origin.tag() != 0) {
            target.put((byte) TAG).putInt(Integer.reverseBytes(origin.tag()));
        }
        startField(target, RUNS, runsSize(message));
        for (Run run : message.runs()) {
            int block = blockSize(run);
            startField(target, RUN, fieldSize(block));
            startField(target, BLOCK, block);
            RunCodec.encodeHeader(run, target);
            target.put(run.bytes());
        }
        putFlag(target, Runs.FORWARDED_FIELD_NUMBER, message.delivery().isForwarded());
        putFlag(target, Runs.URGENT_FIELD_NUMBER, message.delivery().isReceiptUrgent());
    }

    private static void startField(ByteBuffer target, int tag, int length) {
        RunCodec.putVarint(target.put((byte) tag), length);
    }

    private static void putFlag(ByteBuffer target, int field, boolean isSet) {
        if (isSet) {
            target.put((byte) (field << 3)).put((byte) 1);
        }
    }

    // --- decoding

    /// Returns null for all other frames, including invalid ones.
    static Message.Runs decode(ByteBuffer frame) {
        try {
            ByteBuffer rest = frame.slice();
            ByteBuffer encodedOrigin = field(rest, ORIGIN);
            ByteBuffer runs = field(rest, RUNS);
            Origin origin = encodedOrigin == null || runs == null || rest.hasRemaining() ? null : origin(encodedOrigin);
            return origin == null ? null : runs(origin, runs);
        } catch (MalformedException | BufferUnderflowException invalid) {
            return null; // the decoder for all frames names the problem
        }
    }

    private static Origin origin(ByteBuffer message) throws MalformedException {
        ByteBuffer name = field(message, NAME);
        if (name == null || message.remaining() != 1 + Integer.BYTES || message.get() != TAG) {
            return null;
        }
        byte[] text = new byte[name.remaining()];
        name.get(text);
        return PeerDecoder.origin(
                new String(text, StandardCharsets.ISO_8859_1), Integer.reverseBytes(message.getInt()));
    }

    private static Message.Runs runs(Origin origin, ByteBuffer message) throws MalformedException {
        List<Run> runs = new ArrayList<>(1);
        for (ByteBuffer run = field(message, RUN); run != null; run = field(message, RUN)) {
            ByteBuffer block = field(run, BLOCK);
            if (block == null || run.hasRemaining() || runs.size() == PeerCodec.MAX_ENTRIES) {
                return null;
            }
            runs.add(PeerDecoder.run(origin, block));
        }
        Message.Delivery delivery = new Message.Delivery(
                flag(message, Runs.FORWARDED_FIELD_NUMBER), flag(message, Runs.URGENT_FIELD_NUMBER));
        return message.hasRemaining() ? null : new Message.Runs(delivery, runs);
    }

    /// Reads the content of the next field if the field has this tag. Otherwise returns null.
    private static ByteBuffer field(ByteBuffer message, int tag) throws MalformedException {
        if (!skipTag(message, tag)) {
            return null;
        }
        long length = RunCodec.getVarint(message);
        if (length < 0 || length > message.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer content = message.slice(message.position(), (int) length);
        message.position(message.position() + (int) length);
        return content;
    }

    private static boolean flag(ByteBuffer message, int field) throws MalformedException {
        return skipTag(message, field << 3) && RunCodec.getVarint(message) != 0;
    }

    private static boolean skipTag(ByteBuffer message, int tag) {
        boolean isNext = message.hasRemaining() && message.get(message.position()) == tag;
        message.position(message.position() + (isNext ? 1 : 0));
        return isNext;
    }
}
