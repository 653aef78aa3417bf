package dev.rumor.storage.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// One block of a segment:
///
/// ```
///  0  8  magic number, computed from the salt of the segment and the position of the block
///  8  1  kind
///  9  3  index within its group
/// 12  4  index within the segment
/// 16  4  length of the content
/// 20  4  CRC32C of the content
/// 24  4  CRC32C of the first 24 bytes
/// 28     content, and zeros until the length is a multiple of 8
/// ```
///
/// The magic number depends on the position and on a random salt. Therefore a record that contains the bytes of
/// a block cannot be mistaken for a block.
///
/// @param group index of the first block of the group
/// @param content null if its checksum does not match
public record Block(Kind kind, int group, int index, long position, int size, ByteBuffer content) {

    /// The log contains the ordinal of a kind, so the order must not change.
    public enum Kind {
        /// The first block of each group, see [GroupHeader].
        GROUP,
        /// A run of records, see [RunBlock].
        RUN,
        /// A list of [StateChange].
        STATE
    }

    static final int HEADER_BYTES = 28;
    private static final int ALIGNMENT = 8;
    private static final int SCAN_BUFFER_BYTES = 1 << 20;

    /// The size of a block with its header and padding.
    static long size(long contentBytes) {
        return HEADER_BYTES + contentBytes + ALIGNMENT - 1 & -ALIGNMENT;
    }

    /// Writes the header of a block to the buffer.
    static void writeHeader(
            ByteBuffer buffer, long salt, Kind kind, int group, int index, long position, ByteBuffer... content) {
        int start = buffer.position();
        int contentBytes = 0;
        for (ByteBuffer part : content) {
            contentBytes += part.remaining();
        }
        buffer.putLong(magic(salt, position));
        buffer.putInt(kind.ordinal() << 24 | index - group).putInt(index);
        buffer.putInt(contentBytes).putInt(checksum(content));
        buffer.putInt(checksum(buffer.slice(start, HEADER_BYTES - Integer.BYTES)));
    }

    /// Reads the block that starts at this position.
    ///
    /// @return null if there is no valid block header, or the file ends before the block does
    static Block read(BufferedFileReader file, long salt, long position, int readAhead) {
        if (position + HEADER_BYTES > file.size()) {
            return null;
        }
        ByteBuffer header = file.read(position, HEADER_BYTES, readAhead);
        int checkedBytes = HEADER_BYTES - Integer.BYTES;
        if (header.getLong(0) != magic(salt, position)
                || header.getInt(checkedBytes) != checksum(header.slice(0, checkedBytes))) {
            return null;
        }
        Kind kind = Kind.values()[header.get(8)];
        int index = header.getInt(12);
        int group = index - (header.getInt(8) & 0xffffff);
        int contentBytes = header.getInt(16);
        int contentChecksum = header.getInt(20);
        long size = size(contentBytes);
        if (position + size > file.size()) {
            return null;
        }
        ByteBuffer content = file.read(position, (int) size, readAhead).slice(HEADER_BYTES, contentBytes);
        boolean isValid = checksum(content) == contentChecksum;
        return new Block(kind, group, index, position, (int) size, isValid ? content : null);
    }

    /// Searches for the first block at or after this position.
    ///
    /// @return null if no block follows
    static Block findNext(BufferedFileReader file, long salt, long position) {
        for (long next = position; next + HEADER_BYTES <= file.size(); next += ALIGNMENT) {
            Block block = read(file, salt, next, SCAN_BUFFER_BYTES);
            if (block != null) {
                return block;
            }
        }
        return null;
    }

    long end() {
        return position + size;
    }

    /// CRC32C of the remaining bytes of all parts.
    public static int checksum(ByteBuffer... parts) {
        CRC32C checksum = new CRC32C();
        for (ByteBuffer part : parts) {
            checksum.update(part.duplicate());
        }
        return (int) checksum.getValue();
    }

    public static long magic(long salt, long position) {
        long a = (salt + position ^ salt >>> 30) * 0xbf58476d1ce4e5b9L;
        long b = (a ^ a >>> 27) * 0x94d049bb133111ebL;
        return b ^ b >>> 31;
    }
}
