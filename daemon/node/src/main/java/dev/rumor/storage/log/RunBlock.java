package dev.rumor.storage.log;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RunCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The content of a [Block] of kind `RUN`: the origin, and the block of [RunCodec].
final class RunBlock {

    private RunBlock() {}

    /// Returns the parts of the content. The last part is the array of the run, so that it is not copied.
    static ByteBuffer[] encode(Run run) {
        ByteBuffer header = ByteBuffer.allocate(originBytes(run.origin()) + RunCodec.headerSize(run));
        putOrigin(run.origin(), header);
        RunCodec.encodeHeader(run, header);
        return new ByteBuffer[] {header.flip(), ByteBuffer.wrap(run.bytes())};
    }

    /// @return null if the block has another kind, is damaged, or does not contain a valid run
    static Run decode(Block block) {
        ByteBuffer content = block.content();
        if (block.kind() != Block.Kind.RUN || content == null) {
            return null;
        }
        try {
            return RunCodec.decodeBlock(getOrigin(content), content);
        } catch (MalformedException e) {
            return null;
        }
    }

    static int originBytes(Origin origin) {
        return 1 + origin.name().length() + Integer.BYTES;
    }

    static void putOrigin(Origin origin, ByteBuffer buffer) {
        byte[] name = origin.name().getBytes(StandardCharsets.US_ASCII);
        buffer.put((byte) name.length).put(name).putInt(origin.tag());
    }

    static Origin getOrigin(ByteBuffer buffer) {
        byte[] name = new byte[buffer.get()];
        buffer.get(name);
        return new Origin(new String(name, StandardCharsets.US_ASCII), buffer.getInt());
    }

    static void putPosition(Position position, ByteBuffer buffer) {
        buffer.putLong(position.number()).putLong(position.hash());
    }

    static Position getPosition(ByteBuffer buffer) {
        return new Position(buffer.getLong(), buffer.getLong());
    }
}
