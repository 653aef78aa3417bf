package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/// Reads and checks the whole log at the start of a node.
///
/// An incomplete group at the end of the log counts as an interrupted write, and is discarded. Damaged data
/// before the end is skipped: each run contains the end of the previous one, so a later run shows which records
/// are missing. The header of a group and the snapshot in the next segment show this for the last runs of an
/// origin. If both are damaged, the missing records can be unknown, and the node needs a new origin.
final class Recovery {

    private final Disk disk;
    private final LogState state = new LogState();
    private final LogIndex index = new LogIndex();
    private final List<Segment> segments = new ArrayList<>();
    private final Set<Segment> damagedSegments = new HashSet<>();
    private long newestNumber;
    private long endOffset;
    private long discardedBytes;

    /// The newest segment if the log can continue in it, otherwise null.
    private SegmentScanner writableSegment;

    private Recovery(Disk disk) {
        this.disk = disk;
    }

    /// @throws IOException with a message for the user if a file cannot be opened, or another version wrote it
    static Recovery run(Disk disk) throws IOException {
        Recovery recovery = new Recovery(disk);
        TreeSet<Long> numbers = new TreeSet<>();
        for (String name : disk.fileNames()) {
            if (SegmentWriter.isTemporary(name) || ReusableFiles.isKept(name)) {
                disk.delete(name);
            } else if (Segment.number(name) > 0) {
                numbers.add(Segment.number(name));
            }
        }
        for (long number : numbers) {
            recovery.readSegment(number, number == numbers.last());
        }
        recovery.state.correct(recovery.index);
        recovery.deleteObsoleteSegments();
        if (!recovery.state.isComplete()) {
            recovery.state.clearOrigin();
        }
        return recovery;
    }

    private void readSegment(long number, boolean isNewest) throws IOException {
        if (number != newestNumber + 1) {
            state.markIncomplete();
        }
        newestNumber = number;
        try (Disk.File file = disk.open(Segment.fileName(number))) {
            BufferedFileReader reader = new BufferedFileReader(file);
            Segment segment = Segment.readHeader(reader, number);
            if (segment == null) {
                state.markIncomplete();
                endOffset += reader.size();
                return;
            }
            segments.add(segment);
            SegmentScanner scanner = new SegmentScanner(segment, reader, state, index);
            scanner.scan(isNewest);
            boolean readable = !reader.hasReadErrors();
            endOffset = segment.logOffset + (readable ? scanner.end() : reader.size());
            if (isNewest && reader.size() > scanner.end()) {
                if (readable) {
                    long written = segment.isReused ? scanner.lastBlockEnd() : endWithoutZeros(reader, scanner.end());
                    discardedBytes = written - scanner.end();
                    file.truncate(scanner.end());
                    file.sync();
                } else {
                    state.markIncomplete();
                }
            }
            if (isNewest && readable && scanner.hasSnapshot() && state.isComplete()) {
                writableSegment = scanner;
            }
            if (scanner.hasDamage()) {
                damagedSegments.add(segment);
            }
        }
    }

    /// [SegmentWriter] writes zeros after the last group. They are not a part of an interrupted write.
    private static long endWithoutZeros(BufferedFileReader file, long start) {
        long end = Math.max(start, file.size() - SegmentWriter.ZEROS.length);
        for (long next = end; next < file.size(); next++) {
            end = file.read(next, 1, SegmentWriter.ZEROS.length).get() == 0 ? end : next + 1;
        }
        return end;
    }

    /// Deletes segments whose records were all trimmed. Such a segment still exists if the process ended before
    /// it deleted the file.
    private void deleteObsoleteSegments() throws IOException {
        Set<Long> used = new HashSet<>();
        for (OriginIndex log : index.logs().values()) {
            log.forEachRun(0, (end, location) -> used.add(Segment.numberAt(location)));
        }
        for (Segment segment : List.copyOf(segments)) {
            boolean isObsolete = !used.contains(segment.number) && !damagedSegments.contains(segment);
            if (isObsolete && segment.number != newestNumber) {
                disk.delete(segment.fileName());
                segments.remove(segment);
            }
        }
    }

    /// Continues the log in the newest segment if it is intact, otherwise in a new one.
    SegmentWriter openWriter(LongSupplier saltSource) throws IOException {
        return writableSegment != null
                ? SegmentWriter.open(
                        disk, writableSegment.segment(), writableSegment.end(), writableSegment.nextBlockIndex())
                : SegmentWriter.create(
                        disk, new Segment(newestNumber + 1, endOffset, saltSource.getAsLong(), false), state);
    }

    LogState state() {
        return state;
    }

    LogIndex index() {
        return index;
    }

    /// Oldest first.
    List<Segment> segments() {
        return segments;
    }

    /// The size of the interrupted write at the end of the log.
    long discardedBytes() {
        return discardedBytes;
    }

    /// Describes the result for the node.
    Event.Started describe(long wallMillis) {
        List<Event.StoredLog> logs = new ArrayList<>();
        index.logs().forEach((origin, log) -> logs.add(MigratedRuns.withMissingRunEnds(log.describe(origin))));
        long bytes = Segment.totalCost(segments);
        return new Event.Started(state.origin(), state.lastClock(), logs, bytes, state.entries(), wallMillis);
    }
}
