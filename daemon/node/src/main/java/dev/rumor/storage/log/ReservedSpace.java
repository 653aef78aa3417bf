package dev.rumor.storage.log;

import static dev.rumor.storage.Disk.PAGE_BYTES;

import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;

/// A file of zeros. When the disk is full, the file is shortened to make space for the state of the log. The
/// node can then still start, trim old records, and shut down cleanly.
final class ReservedSpace {
    static final String FILE_NAME = "reserve";
    static final int BYTES = Disk.RESERVED_BYTES;

    private final Disk disk;
    private int size;

    ReservedSpace(Disk disk) throws IOException {
        this.disk = disk;
        try (Disk.File file = disk.open(FILE_NAME)) {
            size = (int) Math.min(BYTES, file.size());
        } catch (NoSuchFileException e) {
            size = 0;
        }
    }

    /// Restores the full size.
    ///
    /// @return false if the disk is full, or would have less than [#BYTES] of free space afterwards
    boolean fill() throws IOException {
        if (!disk.hasSpace(2L * BYTES - size)) {
            return false;
        }
        if (size < BYTES) {
            try (Disk.File file = openOrCreate()) {
                file.write(ByteBuffer.allocate(BYTES - size), size);
                file.sync();
                disk.sync();
            } catch (IOException e) {
                if (!disk.isFullDiskError(e, BYTES)) {
                    throw e;
                }
                return false;
            }
            size = BYTES;
        }
        return true;
    }

    private Disk.File openOrCreate() throws IOException {
        try {
            return disk.open(FILE_NAME);
        } catch (NoSuchFileException e) {
            return disk.create(FILE_NAME);
        }
    }

    /// Frees space for a group of `bytes`.
    ///
    /// @return false if less space is reserved
    boolean release(long bytes) throws IOException {
        long released = (bytes / PAGE_BYTES + 2) * PAGE_BYTES;
        if (released > size) {
            return false;
        }
        try (Disk.File file = disk.open(FILE_NAME)) {
            file.truncate(size - released);
        }
        size -= (int) released;
        return true;
    }
}
