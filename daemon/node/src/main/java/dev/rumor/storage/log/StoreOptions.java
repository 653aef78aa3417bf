package dev.rumor.storage.log;

import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.LongSupplier;

/// The options of a [DiskStore].
///
/// @param name name of the node, for threads and log lines
/// @param lock is closed after the last write
/// @param segmentBytes size at which the next segment begins
/// @param wallMillis milliseconds since 1970
/// @param saltSource random numbers for [Segment#salt]
/// @param closeTimeout how long [DiskStore#close] waits for the disk
public record StoreOptions(
        String name,
        Disk disk,
        AutoCloseable lock,
        long segmentBytes,
        LongSupplier wallMillis,
        LongSupplier saltSource,
        Duration closeTimeout) {

    private static final long MIN_SEGMENT_BYTES = 1 << 20;

    private static final long MAX_SEGMENT_BYTES = 64 << 20;

    /// @param retainBytes amount of data to retain, which determines the size of a segment
    public static StoreOptions of(DataDirectory directory, AutoCloseable lock, long retainBytes) {
        return new StoreOptions(
                directory.name(),
                directory.disk(),
                lock,
                Math.clamp(retainBytes / DiskStore.RETAINED_SEGMENTS, MIN_SEGMENT_BYTES, MAX_SEGMENT_BYTES),
                System::currentTimeMillis,
                new SecureRandom()::nextLong,
                DiskStore.CLOSE_TIMEOUT);
    }
}
