package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The content of a [Block] of kind `GROUP`, the first block of each group. If other blocks of the group are
/// damaged, the header shows which records are missing.
///
/// @param syncedOffset offset in the log up to which all bytes were durable before this group was written
/// @param blockCount number of blocks that follow
/// @param hasState whether these blocks contain state
/// @param lastClock the highest hybrid clock of the runs in these blocks, or 0
/// @param runs the runs in these blocks, as the events that report them
public record GroupHeader(
        long syncedOffset, int blockCount, boolean hasState, long lastClock, List<Event.Stored> runs) {

    private static final int FIXED_BYTES = 2 * Long.BYTES + 3 * Integer.BYTES;
    private static final int POSITION_BYTES = 2 * Long.BYTES;

    ByteBuffer encode() {
        int size = FIXED_BYTES;
        for (Event.Stored each : runs) {
            size += RunBlock.originBytes(each.origin()) + 2 * POSITION_BYTES;
        }
        ByteBuffer content = ByteBuffer.allocate(size);
        content.putLong(syncedOffset)
                .putInt(blockCount)
                .putInt(hasState ? 1 : 0)
                .putLong(lastClock);
        content.putInt(runs.size());
        for (Event.Stored each : runs) {
            RunBlock.putOrigin(each.origin(), content);
            RunBlock.putPosition(each.after(), content);
            RunBlock.putPosition(each.upTo(), content);
        }
        return content.flip();
    }

    static GroupHeader decode(ByteBuffer content) {
        long syncedOffset = content.getLong();
        int blockCount = content.getInt();
        boolean hasState = content.getInt() == 1;
        long lastClock = content.getLong();
        int count = content.getInt();
        List<Event.Stored> runs = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            runs.add(new Event.Stored(
                    RunBlock.getOrigin(content), RunBlock.getPosition(content), RunBlock.getPosition(content)));
        }
        return new GroupHeader(syncedOffset, blockCount, hasState, lastClock, runs);
    }
}
