package dev.rumor.storage.migration;

import dev.rumor.storage.log.Block;
import dev.rumor.storage.log.BufferedFileReader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One block of a segment in format 1. The magic number and the kinds are those of [Block]:
///
/// ```
///  0  8  magic number
///  8  1  kind
///  9  3  index within its group
/// 12  4  index within the segment
/// 16  4  length of the head
/// 20  4  length of the body
/// 24  4  CRC32C of the head
/// 28  4  CRC32C of the first 28 bytes
/// 32     head, body, and zeros until the length is a multiple of 8
/// ```
///
/// The buffers are valid until the next read from the file.
///
/// @param group index of the first block of the group
/// @param head null if its checksum does not match
/// @param body the records of a run, whose checksums are in the head
@NullMarked
record Format1Block(
        Block.Kind kind,
        int group,
        int index,
        long position,
        long end,
        @Nullable ByteBuffer head,
        ByteBuffer body) {
    private static final int HEADER_BYTES = 32;
    private static final int ALIGNMENT = 8;
    private static final int READ_AHEAD_BYTES = 1 << 20;

    /// Returns the first block at or after this position, or null.
    static @Nullable Format1Block findNext(BufferedFileReader file, long salt, long position) {
        for (long next = position; next + HEADER_BYTES <= file.size(); next += ALIGNMENT) {
            ByteBuffer header = file.read(next, HEADER_BYTES, READ_AHEAD_BYTES);
            boolean isHeader = header.getLong(0) == Block.magic(salt, next)
                    && header.getInt(28) == Block.checksum(header.slice(0, 28));
            long size = (long) HEADER_BYTES + header.getInt(16) + header.getInt(20) + ALIGNMENT - 1 & -ALIGNMENT;
            if (isHeader && next + size <= file.size()) {
                return decode(file.read(next, (int) size, READ_AHEAD_BYTES), next);
            }
        }
        return null;
    }

    private static Format1Block decode(ByteBuffer block, long position) {
        int index = block.getInt(12);
        ByteBuffer head = block.slice(HEADER_BYTES, block.getInt(16));
        return new Format1Block(
                Block.Kind.values()[block.get(8)],
                index - (block.getInt(8) & 0xffffff),
                index,
                position,
                position + block.limit(),
                Block.checksum(head) == block.getInt(24) ? head : null,
                block.slice(HEADER_BYTES + head.limit(), block.getInt(20)));
    }
}
