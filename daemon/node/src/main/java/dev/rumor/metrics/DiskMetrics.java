package dev.rumor.metrics;

import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/// Measures the record log on disk. All values are 0 for a node that stores records in memory.
final class DiskMetrics {

    private static final Duration[] BUCKETS = LongStream.of(
                    100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000,
                    5_000_000)
            .mapToObj(micros -> Duration.ofNanos(1_000 * micros))
            .toArray(Duration[]::new);

    private final Timer syncs;
    private final EventCounter syncedRecords;
    private final EventCounter backlogs;
    private final EventCounter readErrors;
    private final EventCounter damaged;

    private volatile boolean full;

    DiskMetrics(MeterFactory meters) {
        syncs = meters.histogram("log.sync", "Time to write a group of records and to sync it to disk.", BUCKETS);
        syncedRecords = meters.counter(
                "log.synced.records",
                "Records written to disk. Divided by the number of syncs, this is the average group size.");
        backlogs = meters.counter(
                "log.backlogs",
                "Times reading from sockets paused because the disk fell behind (queue=\"backlog\" was full).");
        meters.gauge("disk.full", "", "1 while the disk is full and writes are refused.", () -> full ? 1 : 0);
        readErrors = meters.counter("log.read.errors", "Reads from the log that failed and were repeated.");
        damaged = meters.counter("log.damaged", "Damaged ranges of records that were found on disk.");
    }

    void damaged(int ranges) {
        damaged.add(ranges);
    }

    void synced(int records, long nanos) {
        syncs.record(nanos, TimeUnit.NANOSECONDS);
        syncedRecords.add(records);
    }

    void readFailed() {
        readErrors.increment();
    }

    void setFull(boolean isFull) {
        full = isFull;
    }

    void readingPaused() {
        backlogs.increment();
    }
}
