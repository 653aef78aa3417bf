package dev.rumor.storage.log;

import dev.rumor.protocol.log.Run;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;

/// One file of the log. It starts with two copies of its header, because blocks cannot be found without the
/// salt:
///
/// ```
///  0  8  "RUMORLOG"
///  8  4  format version
/// 12  4  1 if the file has belonged to an older segment, otherwise 0
/// 16  8  number of the segment
/// 24  8  offset of the segment in the log, including deleted segments
/// 32  8  random salt
/// 40  4  zero
/// 44  4  CRC32C of the first 44 bytes
/// ```
///
/// The size and age of the durable runs determine when the segment can be deleted. After recovery, only the
/// event loop updates them.
public final class Segment {
    public static final int FORMAT_VERSION = 2;
    public static final int HEADER_BYTES = 96;

    private static final long MAGIC = 0x52554d4f524c4f47L;
    private static final int HEADER_COPY_BYTES = HEADER_BYTES / 2;
    private static final String PREFIX = "log-";
    private static final String SUFFIX = ".seg";

    final long number;
    public final long logOffset;
    public final long salt;

    /// Whether the bytes of an older segment can follow the last group, see [ReusableFiles]. Their salt differs.
    final boolean isReused;

    private long cost;
    private long oldestMillis = Long.MAX_VALUE;
    private long newestMillis;

    public Segment(long number, long logOffset, long salt, boolean isReused) {
        this.number = number;
        this.logOffset = logOffset;
        this.salt = salt;
        this.isReused = isReused;
    }

    public static String fileName(long number) {
        return PREFIX + String.format("%08d", number) + SUFFIX;
    }

    String fileName() {
        return fileName(number);
    }

    /// The location of a run in the index: the number of the segment, and the position of its block in the file.
    long location(long position) {
        return number << Integer.SIZE | position;
    }

    /// The number of the segment that contains this location.
    static long numberAt(long location) {
        return location >> Integer.SIZE;
    }

    static long positionAt(long location) {
        return location & 0xffff_ffffL;
    }

    /// The number of the segment with this file name, or -1 if the file is not a segment.
    public static long number(String fileName) {
        try {
            return fileName.startsWith(PREFIX) && fileName.endsWith(SUFFIX)
                    ? Long.parseLong(fileName.substring(PREFIX.length(), fileName.length() - SUFFIX.length()))
                    : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /// Whether this file name consists of the name of a segment and this suffix.
    static boolean isNameWithSuffix(String fileName, String suffix) {
        return fileName.endsWith(suffix) && number(fileName.replace(suffix, "")) > 0;
    }

    ByteBuffer encodeHeader() {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        for (int start = 0; start < HEADER_BYTES; start += HEADER_COPY_BYTES) {
            header.putLong(MAGIC).putInt(FORMAT_VERSION).putInt(isReused ? 1 : 0);
            header.putLong(number).putLong(logOffset).putLong(salt).putInt(0);
            header.putInt(Block.checksum(header.slice(start, HEADER_COPY_BYTES - Integer.BYTES)));
        }
        return header.flip();
    }

    /// Reads the header of a segment.
    ///
    /// @return null if both copies are damaged
    /// @throws IOException with a message for the user if another version wrote the segment
    static Segment readHeader(BufferedFileReader file, long number) throws IOException {
        int version = formatVersion(file);
        if (version != 0 && version != FORMAT_VERSION) {
            throw new IOException("it was written by another version of Rumor: " + fileName(number) + " has format "
                    + version + ", and this version supports only format " + FORMAT_VERSION);
        }
        return decodeHeader(file, number);
    }

    /// Like [#readHeader], but ignores the format version.
    public static Segment decodeHeader(BufferedFileReader file, long number) {
        ByteBuffer copy = intactHeader(file);
        return copy == null || copy.getLong(16) != number
                ? null
                : new Segment(number, copy.getLong(24), copy.getLong(32), copy.getInt(12) == 1);
    }

    /// Returns 0 if both copies of the header are damaged.
    public static int formatVersion(BufferedFileReader file) {
        ByteBuffer copy = intactHeader(file);
        return copy == null ? 0 : copy.getInt(8);
    }

    private static ByteBuffer intactHeader(BufferedFileReader file) {
        int checkedBytes = HEADER_COPY_BYTES - Integer.BYTES;
        for (int start = 0;
                start < HEADER_BYTES && start + HEADER_COPY_BYTES <= file.size();
                start += HEADER_COPY_BYTES) {
            ByteBuffer copy = file.read(start, HEADER_COPY_BYTES, HEADER_COPY_BYTES);
            if (copy.getLong(0) == MAGIC && copy.getInt(checkedBytes) == Block.checksum(copy.slice(0, checkedBytes))) {
                return copy;
            }
        }
        return null;
    }

    /// Updates size and age for a run that is durable in this segment.
    ///
    /// @param countedCost 0 if the run replaces a damaged one, whose cost is still included in another segment
    void addRun(Run run, long countedCost) {
        long millis = run.clock() >>> Run.CLOCK_COUNTER_BITS;
        cost += countedCost;
        oldestMillis = Math.min(oldestMillis, millis);
        newestMillis = Math.max(newestMillis, millis);
    }

    /// The total [Run#cost] of the runs, including damaged runs.
    long cost() {
        return cost;
    }

    static long totalCost(Collection<Segment> segments) {
        return segments.stream().mapToLong(Segment::cost).sum();
    }

    /// Whether all records are older than this time in milliseconds since 1970.
    boolean isOlderThan(long millis) {
        return newestMillis < millis;
    }

    /// Whether any record is older than this time in milliseconds since 1970.
    boolean hasRecordsBefore(long millis) {
        return oldestMillis < millis;
    }

    @Override
    public String toString() {
        return fileName();
    }
}
