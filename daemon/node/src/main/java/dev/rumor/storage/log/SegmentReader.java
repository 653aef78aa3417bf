package dev.rumor.storage.log;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Reads runs from segments and verifies their checksums. Not thread-safe.
///
/// Runs can be very small, so one disk read covers many runs, including runs of other origins in between.
final class SegmentReader implements AutoCloseable {
    private static final int MAX_OPEN_FILES = 32;
    private static final int READ_AHEAD_BYTES = 128 << 10;

    /// Enough for each run of small records. Larger runs get a buffer of their own.
    private static final int BUFFER_BYTES = 320 << 10;

    /// Estimated length of the last run in a disk read, because the index contains only positions.
    private static final int EXPECTED_RUN_BYTES = 4 << 10;

    /// @param runs consecutive runs from the start of the request
    /// @param damaged the run at which the read ended because it is damaged; otherwise null
    record ReadResult(List<Run> runs, StoredRun damaged) {}

    private final Disk disk;

    /// Null before the first read. With a new buffer for each read, a catch-up would cause garbage collections.
    private ByteBuffer buffer;

    /// Open segments by number, the least recently used first.
    private final LinkedHashMap<Long, OpenSegment> segments = new LinkedHashMap<>(MAX_OPEN_FILES, 0.75f, true);

    private record OpenSegment(Disk.File file, long salt) {}

    /// The part of a request that is in one segment.
    ///
    /// @param lastPosition position of its last run
    private record Part(long number, BufferedFileReader file, long salt, long lastPosition) {}

    SegmentReader(Disk disk) {
        this.disk = disk;
    }

    /// @param requested consecutive runs
    /// @param maxBytes limit for the total [Run#cost]; the result can contain one larger run
    /// @param isLastAttempt whether records count as damaged if the disk cannot read them
    /// @throws IOException if a file cannot be opened or read; another attempt may succeed
    ReadResult read(Origin origin, List<StoredRun> requested, long maxBytes, boolean isLastAttempt) throws IOException {
        List<Run> runs = new ArrayList<>();
        long cost = 0;
        Part part = null;
        for (int k = 0; k < requested.size() && (k == 0 || cost < maxBytes); k++) {
            StoredRun next = requested.get(k);
            if (part == null || part.number != Segment.numberAt(next.location())) {
                part = open(requested.subList(k, requested.size()), isLastAttempt);
            }
            Block block = part == null ? null : readBlock(part, next);
            if (block != null && !runs.isEmpty() && cost + block.size() > maxBytes) {
                break;
            }
            Run run = block == null ? null : RunBlock.decode(block);
            if (run == null || !run.end().equals(next.end())) {
                if (part != null) {
                    checkReadErrors(part.number, part.file, isLastAttempt);
                }
                return new ReadResult(runs, next);
            }
            cost += run.cost();
            if (!runs.isEmpty() && cost > maxBytes) {
                break;
            }
            runs.add(run.origin().equals(origin) ? run : run.withOrigin(origin));
        }
        return new ReadResult(runs, null);
    }

    /// Without this check, a temporary error would count as damage.
    private static void checkReadErrors(long number, BufferedFileReader file, boolean isLastAttempt)
            throws IOException {
        if (file.hasReadErrors() && !isLastAttempt) {
            throw new IOException("read error in " + Segment.fileName(number));
        }
    }

    /// Opens the segment that contains the first of these runs.
    ///
    /// @return null if the segment does not exist or its header is damaged
    private Part open(List<StoredRun> runs, boolean isLastAttempt) throws IOException {
        long number = Segment.numberAt(runs.getFirst().location());
        long lastPosition = 0;
        for (StoredRun each : runs) {
            if (Segment.numberAt(each.location()) != number) {
                break;
            }
            lastPosition = Segment.positionAt(each.location());
        }
        OpenSegment segment = segments.get(number);
        if (segment == null) {
            segment = open(number, isLastAttempt);
        }
        if (buffer == null) {
            buffer = ByteBuffer.allocate(BUFFER_BYTES);
        }
        return segment == null
                ? null
                : new Part(number, new BufferedFileReader(segment.file, buffer), segment.salt, lastPosition);
    }

    private OpenSegment open(long number, boolean isLastAttempt) throws IOException {
        Disk.File file;
        try {
            file = disk.open(Segment.fileName(number));
        } catch (NoSuchFileException e) {
            return null;
        }
        try {
            BufferedFileReader reader = new BufferedFileReader(file);
            Segment header = Segment.readHeader(reader, number);
            if (header != null) {
                OpenSegment segment = new OpenSegment(file, header.salt);
                segments.put(number, segment);
                if (segments.size() > MAX_OPEN_FILES) {
                    close(segments.pollFirstEntry().getValue());
                }
                return segment;
            }
            checkReadErrors(number, reader, isLastAttempt);
            file.close();
            return null;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /// Closes the files of deleted segments, so that the operating system frees their space.
    void close(List<Segment> deleted) {
        for (Segment each : deleted) {
            OpenSegment segment = segments.remove(each.number);
            if (segment != null) {
                close(segment);
            }
        }
    }

    @Override
    public void close() {
        segments.values().forEach(SegmentReader::close);
        segments.clear();
    }

    private static void close(OpenSegment segment) {
        try {
            segment.file.close();
        } catch (IOException e) {
            // The file was only read, so no data is lost.
        }
    }

    private static Block readBlock(Part part, StoredRun expected) {
        long position = Segment.positionAt(expected.location());
        long readAhead = Math.clamp(part.lastPosition - position, 0, READ_AHEAD_BYTES) + EXPECTED_RUN_BYTES;
        return Block.read(part.file, part.salt, position, (int) readAhead);
    }
}
