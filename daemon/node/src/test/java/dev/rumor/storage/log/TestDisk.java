package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// A simulated disk for tests in other packages. It can fail or become full.
public final class TestDisk {

    /// Small, so that a log has many segments.
    private static final int SEGMENT_BYTES = 64 << 10;

    private final String name;
    private final Random random;
    private final FaultyDisk disk = new FaultyDisk();
    private boolean full;

    public TestDisk(String name, long seed) {
        this.name = name;
        random = new Random(seed);
    }

    public void failAllWrites() {
        disk.failAfterWrites(0);
        disk.failAfterSyncs(0);
    }

    /// Makes the disk full until [#freeSpace] is called.
    public void fill() {
        full = true;
        disk.setFreeSpace(0);
    }

    /// Makes the disk full and removes the reserved space of the log.
    public void fillWithoutReserve() throws IOException {
        disk.delete(ReservedSpace.FILE_NAME);
        disk.sync();
        fill();
    }

    public void freeSpace() {
        full = false;
        disk.clearFaults();
    }

    /// Simulates a power failure and opens the next store. The previous store must be closed.
    public Store openStore(Consumer<Event> post, Executor loop) {
        disk.crash(random);
        disk.clearFaults();
        if (full) {
            disk.setFreeSpace(0);
        }
        StoreOptions options = new StoreOptions(
                name,
                disk,
                () -> {},
                SEGMENT_BYTES,
                System::currentTimeMillis,
                random::nextLong,
                DiskStore.CLOSE_TIMEOUT);
        return new DiskStore(options, post, loop, (records, nanos) -> {});
    }
}
