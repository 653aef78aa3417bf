package dev.rumor.storage.log;

import dev.rumor.storage.Disk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/// Keeps the files of trimmed segments while the log grows fast, so that new segments can overwrite them. A sync is
/// faster if the file system does not have to allocate space. PostgreSQL reuses the files of its log for
/// the same reason. Only the [LogWriter] uses this class.
public final class ReusableFiles {
    private static final String SUFFIX = ".old";

    /// A busy node trims several segments at a time.
    private static final int MAX_FILES = 4;

    /// With less free space, no files are kept, because the node may need the space.
    private static final long MIN_FREE_BYTES = 1 << 30;

    /// The files contain trimmed records, so they are deleted if no segment has become full for this time.
    static final long KEEP_MILLIS = 5_000;

    private final Disk disk;
    private final LongSupplier wallMillis;
    private final Queue<String> names = new ArrayDeque<>();
    private boolean isEnabled;
    private long enabledMillis;

    public ReusableFiles(Disk disk, LongSupplier wallMillis) {
        this.disk = disk;
        this.wallMillis = wallMillis;
    }

    /// Whether this is the file of a trimmed segment. A crash can leave such files behind.
    static boolean isKept(String fileName) {
        return Segment.isNameWithSuffix(fileName, SUFFIX);
    }

    /// Call this method whenever a segment is full.
    void enable() {
        isEnabled = true;
        enabledMillis = wallMillis.getAsLong();
    }

    boolean isEnabled() {
        return isEnabled;
    }

    /// Whether the clock has moved by [#KEEP_MILLIS] since the last [#enable], forwards or backwards.
    boolean isExpired() {
        return Math.abs(wallMillis.getAsLong() - enabledMillis) >= KEEP_MILLIS;
    }

    /// Deletes the kept files. Until the next [#enable], trimmed segments are deleted at once.
    void disable() throws IOException {
        isEnabled = false;
        while (!names.isEmpty()) {
            disk.delete(names.peek());
            names.remove();
        }
    }

    /// Removes the file of a segment from the log. Call [Disk#sync] before [#takeAs], because a crash must not
    /// restore the old name of a file that has new content.
    void keepOrDelete(Segment trimmed) throws IOException {
        boolean isWanted = isEnabled && names.size() < MAX_FILES && disk.hasSpace(MIN_FREE_BYTES);
        if (!isWanted || !tryKeep(trimmed.fileName())) {
            disk.delete(trimmed.fileName());
        }
    }

    private boolean tryKeep(String name) {
        try {
            disk.rename(name, name + SUFFIX);
            return names.add(name + SUFFIX);
        } catch (IOException e) {
            return false; // for example, the disk has no space for the new name
        }
    }

    /// Renames the oldest kept file, so that a new segment can overwrite it. Returns false if no file is kept.
    boolean takeAs(String name) throws IOException {
        if (names.isEmpty()) {
            return false;
        }
        disk.rename(names.peek(), name);
        names.remove();
        return true;
    }
}
