package dev.rumor.storage.log;

import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/// Measures a disk without the format of the log. Large writes use direct I/O, as those of the log do.
public final class SyncedWrites {

    private SyncedWrites() {}

    /// Appends to a new file in this directory, and syncs after each write. The file remains there.
    ///
    /// @return the number of writes
    public static long repeat(Path directory, int bytesPerWrite, Duration duration) throws IOException {
        Disk disk = Disk.of(directory);
        String name = UUID.randomUUID().toString();
        byte[] bytes = new byte[bytesPerWrite];
        ThreadLocalRandom.current().nextBytes(bytes);
        try (Disk.File file = disk.create(name);
                FileAppender appender = new FileAppender(disk, file, 0, FileAppender.newBuffer())) {
            appender.enableDirectWrites(name);
            long count = 0;
            for (long start = System.nanoTime(); System.nanoTime() - start < duration.toNanos(); count++) {
                appender.append(ByteBuffer.wrap(bytes));
                appender.flush();
                file.sync();
            }
            return count;
        }
    }
}
