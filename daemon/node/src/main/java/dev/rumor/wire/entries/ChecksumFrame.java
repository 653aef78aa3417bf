package dev.rumor.wire.entries;

import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/// A message with its CRC32C, as in the files of the directory `consumers`.
@NullMarked
final class ChecksumFrame {

    private ChecksumFrame() {}

    static byte[] wrap(MessageLite content) {
        byte[] message = content.toByteArray();
        return ByteBuffer.allocate(message.length + Integer.BYTES)
                .put(message)
                .putInt(checksum(message, message.length))
                .array();
    }

    /// @throws IOException if the file is damaged
    static ByteBuffer unwrap(byte[] bytes) throws IOException {
        int length = bytes.length - Integer.BYTES;
        if (length <= 0 || ByteBuffer.wrap(bytes).getInt(length) != checksum(bytes, length)) {
            throw new IOException("checksum mismatch");
        }
        return ByteBuffer.wrap(bytes, 0, length);
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }
}
