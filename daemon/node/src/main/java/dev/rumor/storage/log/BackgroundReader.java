package dev.rumor.storage.log;

import dev.rumor.net.Loops;
import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.storage.StoreObserver;
import dev.rumor.storage.log.SegmentReader.ReadResult;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;

/// The thread that reads records from disk. It retries failed reads, because many errors are temporary, for
/// example too many open files. Without retries, intact records would count as damaged.
final class BackgroundReader implements AutoCloseable {

    /// After this many failed attempts, unreadable records count as damaged.
    private static final int MAX_ATTEMPTS = 10;

    private static final long RETRY_MILLIS = 200;

    /// While clients write a few records, the thread pauses after each read for this multiple of the time that its
    /// processing on the event loop took, and for the time of the read itself. A large read then uses at most a
    /// tenth of the time of the event loop, and half of the time of the disk.
    private static final int PAUSE_FACTOR = 9;

    /// The thread waits at most this long for the event loop to process a result.
    private static final long MAX_PROCESSING_MILLIS = 1_000;

    private final SegmentReader segments;
    private final Executor eventLoop;
    private final BooleanSupplier pausesReads;
    private final StoreObserver observer;
    private final Consumer<String> onFailure;
    private final Logger log;
    private final ExecutorService thread;

    /// Whether the last read failed. Only the event loop uses it.
    private boolean failing;

    /// @param pausesReads see [WriteLoad]; called on the event loop
    /// @param onFailure receives the reason on the event loop if an internal error prevents a read
    BackgroundReader(
            String name,
            Disk disk,
            Executor eventLoop,
            BooleanSupplier pausesReads,
            StoreObserver observer,
            Consumer<String> onFailure,
            Logger log) {
        this.segments = new SegmentReader(disk);
        this.eventLoop = eventLoop;
        this.pausesReads = pausesReads;
        this.observer = observer;
        this.onFailure = onFailure;
        this.log = log;
        this.thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("rumor-read-" + name).factory());
    }

    /// @param runs consecutive runs
    /// @param callback receives the result on the event loop
    void read(Origin origin, List<StoredRun> runs, int maxBytes, Consumer<ReadResult> callback) {
        Loops.post(thread, () -> tryRead(origin, runs, maxBytes, callback, 1));
    }

    private void tryRead(
            Origin origin, List<StoredRun> runs, int maxBytes, Consumer<ReadResult> callback, int attempt) {
        long start = System.nanoTime();
        try {
            ReadResult result = segments.read(origin, runs, maxBytes, attempt >= MAX_ATTEMPTS);
            long end = System.nanoTime();
            Loops.post(eventLoop, () -> {
                failing = false;
                callback.accept(result);
            });
            throttle(start, end);
        } catch (IOException e) {
            Loops.post(eventLoop, () -> reportReadError(e));
            sleep(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
            Loops.post(thread, () -> tryRead(origin, runs, maxBytes, callback, attempt + 1));
        } catch (RuntimeException e) {
            Loops.post(eventLoop, () -> onFailure.accept("the log cannot be read: " + e));
        }
    }

    /// Logs only the first of consecutive errors.
    private void reportReadError(IOException error) {
        observer.readFailed();
        if (!failing) {
            failing = true;
            log.warn(
                    "cannot read the record log: {}; readers wait until a new attempt succeeds",
                    DataDirectory.reason(error));
        }
    }

    /// Waits until the event loop has processed the result. While clients write a few records, it then pauses, so
    /// that they do not wait for the disk or the event loop.
    private void throttle(long readStart, long readEnd) {
        Semaphore processed = new Semaphore(0);
        AtomicBoolean pauses = new AtomicBoolean();
        Loops.post(eventLoop, () -> {
            pauses.set(pausesReads.getAsBoolean());
            processed.release();
        });
        try {
            if (processed.tryAcquire(MAX_PROCESSING_MILLIS, TimeUnit.MILLISECONDS) && pauses.get()) {
                sleep(PAUSE_FACTOR * (System.nanoTime() - readEnd) + readEnd - readStart);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void sleep(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Closes the files of deleted segments, so that the operating system frees their space.
    void closeFiles(List<Segment> deleted) {
        Loops.post(thread, () -> segments.close(deleted));
    }

    @Override
    public void close() {
        Loops.post(thread, segments::close);
        thread.shutdown();
    }
}
