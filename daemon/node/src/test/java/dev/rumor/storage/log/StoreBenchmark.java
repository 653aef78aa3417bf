package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Measures the log on a real disk: the number of syncs per second, the number of records per second for writers
/// that wait for each acknowledgement, and the time to write, recover and read a million records.
///
/// ```sh
/// java -Xmx256m -cp 'daemon/node/target/test-classes:daemon/node/target/classes:daemon/target/lib/*' \
///     dev.rumor.storage.log.StoreBenchmark DIRECTORY
/// ```
final class StoreBenchmark {
    private static final int RECORD_BYTES = 100;
    private static final int MILLION = 1_000_000;
    private static final long MEASURED_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final Origin ORIGIN = new Origin("benchmark", 1);

    private final Path directory;
    private final AtomicLong syncCount = new AtomicLong();
    private final ExecutorService loop = Executors.newSingleThreadExecutor();

    private StoreBenchmark(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] arguments) throws Exception {
        Path parent = Path.of(arguments[0]);
        Files.createDirectories(parent);
        StoreBenchmark benchmark = new StoreBenchmark(Files.createTempDirectory(parent, "rumor-"));
        try {
            benchmark.run();
        } finally {
            benchmark.loop.shutdown();
            try (var files = Files.walk(benchmark.directory)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        }
    }

    private void run() throws Exception {
        var system = ManagementFactory.getOperatingSystemMXBean();
        print(
                "%s %s, %d processors, Java %s, heap %d MiB, %s",
                system.getName(),
                system.getVersion(),
                system.getAvailableProcessors(),
                Runtime.version(),
                Runtime.getRuntime().maxMemory() >> 20,
                Files.getFileStore(directory));
        double diskSyncs = syncsPerSecond();
        print("the disk without a log: %,.0f syncs/s, each after a write of %d bytes", diskSyncs, RECORD_BYTES);
        for (int writers : List.of(1, 16, 256)) {
            measureWriters(writers, diskSyncs);
        }
        writeAMillion(directory.resolve("million"));
        readAMillion(directory.resolve("million"));
    }

    private double syncsPerSecond() throws IOException {
        Disk disk = Disk.of(directory);
        try (Disk.File file = disk.create("raw")) {
            long start = System.nanoTime();
            long count = 0;
            while (System.nanoTime() - start < MEASURED_NANOS) {
                file.write(ByteBuffer.allocate(RECORD_BYTES), count * RECORD_BYTES);
                file.sync();
                count++;
            }
            return count * 1e9 / (System.nanoTime() - start);
        } finally {
            disk.delete("raw");
        }
    }

    private DiskStore store(Path path, Consumer<Event> post) throws Exception {
        DataDirectory dataDirectory = DataDirectory.open(path, "benchmark");
        Disk disk = new CountingDisk(dataDirectory.disk(), syncCount);
        DiskStore store = new DiskStore(
                new StoreOptions(
                        "benchmark",
                        disk,
                        dataDirectory,
                        16 << 20,
                        System::currentTimeMillis,
                        System::nanoTime,
                        DiskStore.CLOSE_TIMEOUT),
                post,
                loop,
                (records, nanos) -> {});
        store.open(System.currentTimeMillis());
        return store;
    }

    /// Each writer waits for the acknowledgement before it sends the next record.
    private void measureWriters(int writers, double diskSyncs) throws Exception {
        long[] acknowledged = new long[1];
        long[] next = {writers};
        DiskStore[] store = new DiskStore[1];
        store[0] = store(directory.resolve("w" + writers), event -> {
            if (event instanceof Event.Stored done) {
                for (long k = done.after().number(); k < done.upTo().number(); k++) {
                    acknowledged[0]++;
                    store[0].append(record(++next[0]));
                }
            }
        });
        loop.submit(() -> {
                    for (int k = 1; k <= writers; k++) {
                        store[0].append(record(k));
                    }
                })
                .get();
        TimeUnit.NANOSECONDS.sleep(MEASURED_NANOS / 3);
        long recordsBefore = loop.submit(() -> acknowledged[0]).get();
        long syncsBefore = syncCount.get();
        long start = System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(MEASURED_NANOS);
        double seconds = (System.nanoTime() - start) / 1e9;
        double records = loop.submit(() -> acknowledged[0]).get() - recordsBefore;
        double groups = syncCount.get() - syncsBefore;
        print(
                "%3d writers: %,10.0f records/s, %,6.0f syncs/s (%.0f %% of the disk), %6.1f records per sync",
                writers, records / seconds, groups / seconds, 100 * groups / seconds / diskSyncs, records / groups);
        loop.submit(() -> store[0].close()).get();
    }

    private void writeAMillion(Path path) throws Exception {
        Semaphore window = new Semaphore(10_000);
        DiskStore written = store(path, event -> {
            if (event instanceof Event.Stored done) {
                window.release((int) (done.upTo().number() - done.after().number()));
            }
        });
        long start = System.nanoTime();
        for (int k = 1; k <= MILLION; k++) {
            window.acquire();
            Run record = record(k);
            loop.execute(() -> written.append(record));
        }
        window.acquire(10_000);
        print("a million runs of one record: written in %.2f s", secondsSince(start));
        loop.submit(written::close).get();
    }

    private void readAMillion(Path path) throws Exception {
        long start = System.nanoTime();
        DiskStore opened = store(path, event -> {});
        print("opened in %.2f s, with %d MiB in use", secondsSince(start), usedHeapMib());
        start = System.nanoTime();
        Semaphore done = new Semaphore(0);
        loop.execute(() -> readRemaining(opened, 0, done));
        done.acquire();
        print("read in %.2f s", secondsSince(start));
        loop.submit(opened::close).get();
    }

    private static void readRemaining(DiskStore store, long after, Semaphore done) {
        if (after == MILLION) {
            done.release();
        } else {
            store.read(
                    ORIGIN,
                    after,
                    MILLION,
                    1 << 20,
                    runs -> readRemaining(store, runs.getLast().end().number(), done));
        }
    }

    private static Run record(long number) {
        return new Run(
                ORIGIN,
                TestRuns.position(ORIGIN, number - 1),
                number,
                number << 16,
                new int[] {RECORD_BYTES},
                new byte[RECORD_BYTES],
                TestRuns.position(ORIGIN, number).hash());
    }

    private static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    private static long usedHeapMib() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory() >> 20;
    }

    private static void print(String format, Object... values) {
        IO.println(String.format(format, values));
    }

    private record CountingDisk(Disk disk, AtomicLong syncCount) implements Disk {
        @Override
        public List<String> fileNames() throws IOException {
            return disk.fileNames();
        }

        @Override
        public File create(String name) throws IOException {
            return new CountingFile(disk.create(name), syncCount);
        }

        @Override
        public File open(String name) throws IOException {
            return new CountingFile(disk.open(name), syncCount);
        }

        @Override
        public File openDirect(String name) throws IOException {
            return disk.openDirect(name);
        }

        @Override
        public void rename(String from, String to) throws IOException {
            disk.rename(from, to);
        }

        @Override
        public void delete(String name) throws IOException {
            disk.delete(name);
        }

        @Override
        public void sync() throws SyncFailedException {
            disk.sync();
        }

        @Override
        public boolean hasSpace(long bytes) {
            return disk.hasSpace(bytes);
        }
    }

    private record CountingFile(Disk.File file, AtomicLong syncCount) implements Disk.File {
        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void read(ByteBuffer buffer, long position) throws IOException {
            file.read(buffer, position);
        }

        @Override
        public void write(ByteBuffer buffer, long position) throws IOException {
            file.write(buffer, position);
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public void sync() throws Disk.SyncFailedException {
            syncCount.incrementAndGet();
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
