package dev.rumor.api;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordRange;
import dev.rumor.client.internal.ReadEvents;
import dev.rumor.client.wire.CursorTracker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A part of the result of a read: any number of records, followed by at most one gap. A node sends an empty
/// batch to show that the connection works, and to report the reader's position.
///
/// @param startCursor the reader's position before this batch; a suffix if the reader has asked for those
/// @param gap records that are no longer available
/// @param isLast whether this is the last batch
public record RecordBatch(String startCursor, List<ReceivedRecord> records, Optional<RecordRange> gap, boolean isLast) {

    public boolean isEmpty() {
        return records.isEmpty() && gap.isEmpty();
    }

    /// The records and the gap with their cursors, for a reader without suffixes. The stream is lazy, because all
    /// cursors together can be large.
    public Stream<ReadEvent> events() {
        CursorTracker position = new CursorTracker(startCursor);
        return steps().map(each -> ReadEvents.pass(position, each, false));
    }

    /// The records and the gap, with empty cursors; see [ReadEvents#pass].
    public Stream<ReadEvent> steps() {
        return Stream.concat(
                records.stream().map(each -> new ReadEvent.Received(each, "")),
                gap.stream().map(each -> new ReadEvent.Gap(each, "")));
    }
}
