package dev.rumor.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.node.TestTimeout;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.storage.migration.Format1Migration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// An open [DiskStore]. The thread of the test is its event loop.
public final class TestStore implements AutoCloseable {
    static final Origin OWN = TestRuns.A;
    static final long SEGMENT_BYTES = 1 << 20;
    static final long WALL_MILLIS = 1_000_000;

    /// Shared by all stores, because the salts of a segment and of the old content of its file must differ.
    private static final Random SALTS = new Random(1);

    final List<Event> events = new ArrayList<>();
    public final Event.Started started;
    public final DiskStore durableStore;
    private final Deque<Run> pending = new ArrayDeque<>();
    private final LinkedBlockingQueue<Runnable> eventLoop = new LinkedBlockingQueue<>();
    private volatile long wallMillis = WALL_MILLIS;

    /// The message for the user while the disk is full, otherwise empty.
    String fullReason = "";

    DiskFault fault = DiskFault.NONE;

    private TestStore(Disk disk, long segmentBytes, AutoCloseable lock, Duration closeTimeout) throws IOException {
        StoreOptions options =
                new StoreOptions("test", disk, lock, segmentBytes, () -> wallMillis, SALTS::nextLong, closeTimeout);
        Format1Migration.runIfNeeded(options, Runtime.getRuntime().maxMemory());
        durableStore = new DiskStore(options, this::handleEvent, eventLoop::add, (records, nanos) -> {});
        durableStore.setFaultListener(change -> {
            fault = change.fault();
            fullReason = fault == DiskFault.FULL ? change.reason() : "";
        });
        try {
            started = durableStore.open(wallMillis);
        } catch (IOException | RuntimeException e) {
            durableStore.close();
            throw e;
        }
    }

    public static TestStore open(Disk disk) throws IOException {
        return open(disk, SEGMENT_BYTES);
    }

    public static TestStore open(Disk disk, long segmentBytes) throws IOException {
        return new TestStore(disk, segmentBytes, () -> {}, TestTimeout.LIMIT);
    }

    /// @param lock is closed after the last write
    public static TestStore open(Disk disk, AutoCloseable lock, Duration closeTimeout) throws IOException {
        return new TestStore(disk, SEGMENT_BYTES, lock, closeTimeout);
    }

    /// Opens a new directory whose origin is [#OWN].
    public static TestStore create(Disk disk) throws IOException {
        TestStore opened = open(disk);
        opened.openOrigin(OWN);
        return opened;
    }

    void openOrigin(Origin origin) {
        durableStore.openOrigin(origin);
        await(() -> events.contains(new Event.OriginOpened()));
        events.clear();
    }

    /// Removes the stored runs from `pending`. One event can cover several consecutive runs.
    private void handleEvent(Event event) {
        events.add(event);
        if (event instanceof Event.Stored(Origin origin, Position after, Position upTo)) {
            Position next = after;
            while (!next.equals(upTo)) {
                Run run = pending.remove();
                assertThat(run.previous()).isEqualTo(next);
                assertThat(run.origin()).isEqualTo(origin);
                next = run.end();
            }
        }
    }

    void append(Run run) {
        pending.add(run);
        durableStore.append(run);
    }

    void appendDeferred(Run run) {
        pending.add(run);
        durableStore.appendDeferred(run);
    }

    /// Appends the runs, and waits until all appended runs are durable or the disk is full.
    public void appendAndWait(Run... runs) {
        for (Run run : runs) {
            append(run);
        }
        await(() -> pending.isEmpty() || hasFailed() || !fullReason.isEmpty());
        assertThat(hasFailed() || !fullReason.isEmpty() || durableStore.backlogBytes() == 0)
                .isTrue();
    }

    boolean hasFailed() {
        return fault == DiskFault.FAILING
                || fault == DiskFault.READ_ONLY
                || events.stream().anyMatch(Event.StoreFailed.class::isInstance);
    }

    void wallMillis(long millis) {
        wallMillis = millis;
    }

    public List<Run> read(Origin origin, long after, long upTo) {
        return read(origin, after, upTo, 1 << 20);
    }

    public List<Run> read(Origin origin, long after, long upTo, int maxBytes) {
        List<List<Run>> results = new ArrayList<>();
        durableStore.read(origin, after, upTo, maxBytes, results::add);
        await(() -> !results.isEmpty() || hasFailed());
        return results.isEmpty() ? List.of() : results.getFirst();
    }

    /// Reads the whole log of an origin like a subscriber, and checks the content of all records.
    ///
    /// @return the readable records, such as `1..4 7..9`
    String readable(Origin origin) {
        long upTo = LogRange.allOf(durableStore).stream()
                .filter(log -> log.origin().equals(origin))
                .mapToLong(LogRange::last)
                .findAny()
                .orElse(0);
        StringBuilder ranges = new StringBuilder();
        long next = durableStore.nextReadable(origin, 0, upTo);
        while (next <= upTo) {
            long start = next;
            for (List<Run> runs = read(origin, next - 1, upTo); !runs.isEmpty(); runs = read(origin, next - 1, upTo)) {
                runs.forEach(TestRuns::checkContent);
                assertThat(runs.getFirst().previous().number()).isEqualTo(next - 1);
                next = runs.getLast().end().number() + 1;
            }
            if (next > start) {
                ranges.append(ranges.isEmpty() ? "" : " ")
                        .append(start)
                        .append("..")
                        .append(next - 1);
            }
            next = durableStore.nextReadable(origin, next - 1, upTo);
        }
        return ranges.toString();
    }

    public Event.Trimmed trim(long maxBytes, long maxAgeMillis, Effect.Removable... removable) {
        durableStore.trim(List.of(removable), maxBytes, maxAgeMillis);
        await(() -> events.stream().anyMatch(Event.Trimmed.class::isInstance));
        Event.Trimmed trimmed = (Event.Trimmed) events.stream()
                .filter(Event.Trimmed.class::isInstance)
                .findFirst()
                .orElseThrow();
        events.remove(trimmed);
        return trimmed;
    }

    /// The damaged records that were found at the start.
    /// Returns whether it has succeeded.
    boolean wipe(Predicate<Run> matches) {
        CompletableFuture<Boolean> done = durableStore.wipe(matches);
        await(done::isDone);
        return !done.isCompletedExceptionally();
    }

    List<Gap> damaged(Origin origin) {
        return started.logs().stream()
                .filter(log -> log.origin().equals(origin))
                .flatMap(log -> log.damaged().stream())
                .toList();
    }

    void await(BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                Runnable task = eventLoop.poll(TestTimeout.LIMIT.toMillis(), TimeUnit.MILLISECONDS);
                assertThat(task).as("the store calls the event loop").isNotNull();
                task.run();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    void runPendingTasks() {
        for (Runnable task = eventLoop.poll(); task != null; task = eventLoop.poll()) {
            task.run();
        }
    }

    @Override
    public void close() {
        durableStore.close();
        runPendingTasks();
    }

    /// Returns a store that is not open yet, and that closes the directory.
    public static DiskStore create(DataDirectory directory, long retainBytes, Consumer<Event> post, Executor loop) {
        return new DiskStore(StoreOptions.of(directory, directory, retainBytes), post, loop, (records, nanos) -> {});
    }
}
