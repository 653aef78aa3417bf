package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.LogWriter.WriteRequest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Appends groups of blocks to the newest segment, and syncs each group to disk.
///
/// The header of each group contains the synced offset: all data before this offset in the log is durable. With
/// it, [Recovery] can distinguish damaged data from an interrupted write.
public final class SegmentWriter implements Closeable {
    private static final String TEMPORARY_SUFFIX = ".new";

    /// A sync is much faster if it does not have to save a new length of the file. After several small groups,
    /// the file therefore grows by these zeros, which the next groups overwrite.
    static final byte[] ZEROS = new byte[64 << 10];

    private static final int SMALL_GROUP_BYTES = 4 << 10;
    private static final int MIN_SMALL_GROUPS = 16;

    /// On a fuller disk, the zeros could take the space that the records need.
    private static final long MIN_SPACE_FOR_ZEROS = 16 << 20;

    private final Disk disk;
    private final Segment segment;
    private final Disk.File file;
    private final FileAppender output;
    private final ByteBuffer blockHeader = ByteBuffer.allocate(Block.HEADER_BYTES);

    /// The index of the first block of the current group.
    private int groupFirstIndex;

    private int nextBlockIndex;
    private int syncedBlockIndex;
    private long syncedPosition;
    private long zerosEnd;
    private long consecutiveSmallGroups;
    private long cost;
    private long syncedCost;

    private SegmentWriter(Disk disk, Segment segment, Disk.File file, ByteBuffer buffer, long end, int nextBlockIndex) {
        this.disk = disk;
        this.segment = segment;
        this.file = file;
        this.output = new FileAppender(disk, file, end, buffer);
        this.syncedPosition = end;
        this.nextBlockIndex = nextBlockIndex;
        this.syncedBlockIndex = nextBlockIndex;
    }

    /// Creates a segment whose first group is a snapshot of `state`. The file gets its final name only when this
    /// group is durable. If the group is incomplete later, it is damaged, not interrupted.
    public static SegmentWriter create(Disk disk, Segment segment, LogState state) throws IOException {
        return create(disk, segment, state, FileAppender.newBuffer());
    }

    private static SegmentWriter create(Disk disk, Segment segment, LogState state, ByteBuffer buffer)
            throws IOException {
        String temporaryName = temporaryName(segment.number);
        if (!segment.isReused) {
            disk.delete(temporaryName);
        }
        Disk.File file = segment.isReused ? disk.open(temporaryName) : disk.create(temporaryName);
        SegmentWriter writer = new SegmentWriter(disk, segment, file, buffer, Segment.HEADER_BYTES, 0);
        try {
            file.write(segment.encodeHeader(), 0);
            writer.writeGroup(List.of(), state.snapshot());
            disk.rename(temporaryName, segment.fileName());
            disk.sync();
            writer.output.enableDirectWrites(segment.fileName());
            return writer;
        } catch (IOException | RuntimeException e) {
            try (writer) {
                disk.delete(temporaryName);
            } catch (IOException later) {
                e.addSuppressed(later); // the caller must see a failed sync
            }
            throw e;
        }
    }

    /// Opens an existing segment to append to it.
    ///
    /// @param end position after the last block
    /// @param nextBlockIndex index of the next block
    static SegmentWriter open(Disk disk, Segment segment, long end, int nextBlockIndex) throws IOException {
        ByteBuffer buffer = FileAppender.newBuffer();
        SegmentWriter writer =
                new SegmentWriter(disk, segment, disk.open(segment.fileName()), buffer, end, nextBlockIndex);
        writer.output.enableDirectWrites(segment.fileName());
        writer.cost = segment.cost();
        writer.syncedCost = writer.cost;
        return writer;
    }

    private static String temporaryName(long number) {
        return Segment.fileName(number) + TEMPORARY_SUFFIX;
    }

    /// Whether this is an unfinished segment, which a crash can leave behind.
    static boolean isTemporary(String fileName) {
        return Segment.isNameWithSuffix(fileName, TEMPORARY_SUFFIX);
    }

    /// Creates the next segment and closes this one.
    public SegmentWriter createNext(long salt, LogState state, ReusableFiles files) throws IOException {
        removeOldBytes();
        long number = segment.number + 1;
        Segment nextSegment = new Segment(number, syncedOffset(), salt, files.takeAs(temporaryName(number)));
        SegmentWriter next = create(disk, nextSegment, state, output.shareBuffer());
        try {
            close();
        } catch (IOException e) {
            // All acknowledged data is synced.
        }
        return next;
    }

    /// Shortens a reused file, so that it contains no trimmed records.
    void removeOldBytes() throws IOException {
        if (segment.isReused) {
            file.truncate(position());
            file.sync();
            zerosEnd = 0;
        }
    }

    Segment segment() {
        return segment;
    }

    /// The end of the last block.
    long position() {
        return output.position();
    }

    /// The total [Run#cost] of the runs in the segment.
    public long cost() {
        return cost;
    }

    /// Writes a group and waits until it is durable.
    ///
    /// @return the header of the group
    public GroupHeader writeGroup(List<WriteRequest.AppendRun> appends, List<StateChange> changes) throws IOException {
        boolean hasState = !changes.isEmpty();
        long lastClock = 0;
        for (WriteRequest.AppendRun append : appends) {
            lastClock = Math.max(lastClock, append.run.clock());
        }
        GroupHeader header = new GroupHeader(
                syncedOffset(), appends.size() + (hasState ? 2 : 0), hasState, lastClock, consecutiveRuns(appends));
        if (header.blockCount() == 0) {
            return header;
        }
        writeBlock(Block.Kind.GROUP, header.encode());
        // State is written twice, because other members cannot replace it.
        byte[] state = StateChange.encode(changes);
        if (hasState) {
            writeBlock(Block.Kind.STATE, ByteBuffer.wrap(state));
        }
        for (WriteRequest.AppendRun append : appends) {
            append.segment = segment;
            append.location = segment.location(position());
            writeBlock(Block.Kind.RUN, RunBlock.encode(append.run));
            cost += append.run.cost();
        }
        if (hasState) {
            writeBlock(Block.Kind.STATE, ByteBuffer.wrap(state));
        }
        output.flush();
        if (!appends.isEmpty()) {
            appendZeros();
        }
        file.sync();
        syncedPosition = position();
        syncedBlockIndex = nextBlockIndex;
        syncedCost = cost;
        return header;
    }

    private void appendZeros() throws IOException {
        long position = position();
        consecutiveSmallGroups = position - syncedPosition <= SMALL_GROUP_BYTES ? consecutiveSmallGroups + 1 : 0;
        if (consecutiveSmallGroups >= MIN_SMALL_GROUPS && position >= zerosEnd && disk.hasSpace(MIN_SPACE_FOR_ZEROS)) {
            file.write(ByteBuffer.wrap(ZEROS), position);
            zerosEnd = position + ZEROS.length;
        }
    }

    /// Describes the runs. Consecutive runs of an origin are combined.
    private static List<Event.Stored> consecutiveRuns(List<WriteRequest.AppendRun> appends) {
        List<Event.Stored> runs = new ArrayList<>();
        for (WriteRequest.AppendRun append : appends) {
            Run run = append.run;
            boolean isConsecutive = !runs.isEmpty()
                    && runs.getLast().origin().equals(run.origin())
                    && runs.getLast().upTo().equals(run.previous());
            Position after = isConsecutive ? runs.removeLast().after() : run.previous();
            runs.add(new Event.Stored(run.origin(), after, run.end()));
        }
        return runs;
    }

    /// Writes an empty group without syncing it. Its header contains the synced offset and shows that the
    /// previous group was durable.
    void writeSyncedOffset() throws IOException {
        writeBlock(Block.Kind.GROUP, new GroupHeader(syncedOffset(), 0, false, 0, List.of()).encode());
        output.flush();
    }

    private long syncedOffset() {
        return segment.logOffset + syncedPosition;
    }

    /// Removes everything after the last sync.
    void discardUnsynced() throws IOException {
        output.truncate(syncedPosition);
        zerosEnd = 0;
        nextBlockIndex = syncedBlockIndex;
        cost = syncedCost;
    }

    void sync() throws IOException {
        file.sync();
    }

    private void writeBlock(Block.Kind kind, ByteBuffer... content) throws IOException {
        long start = position();
        groupFirstIndex = kind == Block.Kind.GROUP ? nextBlockIndex : groupFirstIndex;
        Block.writeHeader(blockHeader.clear(), segment.salt, kind, groupFirstIndex, nextBlockIndex, start, content);
        output.append(blockHeader.flip());
        long contentBytes = 0;
        for (ByteBuffer part : content) {
            contentBytes += part.remaining();
            output.append(part);
        }
        output.append(ByteBuffer.wrap(ZEROS, 0, (int) (start + Block.size(contentBytes) - position())));
        nextBlockIndex++;
    }

    @Override
    public void close() throws IOException {
        try (file) {
            output.close();
        }
    }
}
