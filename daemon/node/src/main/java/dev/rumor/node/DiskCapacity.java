package dev.rumor.node;

import dev.rumor.state.entry.Limits;
import dev.rumor.storage.DiskTask;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The size of the keys that the disk of a node can hold. During a purge, it holds the log and two copies of them.
@NullMarked
final class DiskCapacity implements LongSupplier {

    /// Shorter than the interval of the replica, so that freed space counts within seconds.
    private static final long REFRESH_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long MIB = 1 << 20;

    private final Path directory;
    private final long maxLogBytes;
    private final DiskTask refresher = new DiskTask("rumor-disk-space", this::refresh);
    private volatile long capacity;
    private long measuredAt = System.nanoTime();

    /// Reads the disk, so do not call it on the event loop.
    DiskCapacity(Path directory, long maxLogBytes) {
        this.directory = directory;
        this.maxLogBytes = maxLogBytes;
        this.capacity = measure();
    }

    /// Never waits for the disk. Belongs to one thread.
    @Override
    public long getAsLong() {
        if (System.nanoTime() - measuredAt >= REFRESH_NANOS) {
            measuredAt = System.nanoTime();
            refresher.run();
        }
        return capacity;
    }

    private void refresh() {
        capacity = measure();
    }

    /// Some network file systems always report a total size of 0.
    private long measure() {
        File file = directory.toFile();
        return file.getTotalSpace() == 0
                ? Limits.UNLIMITED
                : of(file.getUsableSpace() + fileBytes(directory, ""), maxLogBytes);
    }

    /// The log rarely reaches its maximum, so it counts for at most half of a small disk.
    ///
    /// @param space the free space and the files of the node
    static long of(long space, long maxLogBytes) {
        return Math.max(1, (space - Math.min(maxLogBytes, space / 2)) / 2 / MIB) * MIB;
    }

    /// The total size of the files whose names have this suffix.
    static long fileBytes(Path directory, String suffix) {
        File[] files = directory.toFile().listFiles((parent, name) -> name.endsWith(suffix));
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
    }
}
