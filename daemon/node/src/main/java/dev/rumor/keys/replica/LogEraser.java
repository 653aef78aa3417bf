package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.history.HistoryRecorder;
import dev.rumor.state.history.Purges;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.storage.log.Store;
import dev.rumor.wire.records.RecordCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Removes purged values from the record log. It belongs to the event loop.
///
/// The log can only lose its oldest parts. It loses them up to the last purged value, but keeps each broadcast unless
/// the purge allows its deletion. A member that lacks the records copies the keys. Purges are permanent, so each start
/// scans the log again, and the eraser saves nothing.
@NullMarked
final class LogEraser {

    /// The connected members get this time to store the records, and to keep their history complete.
    private static final long GRACE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long STEP_MILLIS = 1_000;

    /// The parts of the log that matter. One thread uses it at a time.
    private static final class Scan implements ObjLongConsumer<Run> {
        private final Purges purges;
        private final Map<String, TreeSet<Long>> partsByKey = new HashMap<>();
        private long firstBroadcast = Long.MAX_VALUE;

        Scan(Purges purges) {
            this.purges = purges;
        }

        @Override
        public void accept(Run run, long part) {
            List<LoggedRecord> records = RecordCodec.stateRecords(run);
            firstBroadcast = records.size() < run.count() ? Math.min(firstBroadcast, part) : firstBroadcast;
            for (LoggedRecord each : records) {
                try {
                    StateRecord record = each.decode();
                    record.changes().stream()
                            .flatMap(change -> RolloutEngine.keysWithValues(change).stream())
                            .filter(key -> purges.covers(key, record.timestamp()))
                            .forEach(key -> partsByKey
                                    .computeIfAbsent(key, any -> new TreeSet<>())
                                    .add(part));
                } catch (InvalidStateException undecodable) {
                    // A release that can decode the record scans the log at its start.
                }
            }
        }

        /// The last part to delete, or 0.
        long lastPart() {
            return partsByKey.entrySet().stream()
                    .map(each -> each.getValue()
                            .lower(purges.deletesBroadcasts(each.getKey()) ? Long.MAX_VALUE : firstBroadcast))
                    .mapToLong(part -> part == null ? 0 : part)
                    .max()
                    .orElse(0);
        }

        boolean leaves(String key) {
            return partsByKey.containsKey(key) && partsByKey.get(key).last() > lastPart();
        }
    }

    private final Store log;
    private final HistoryRecorder history;
    private final KeyValues.Node node;
    private final ScheduledExecutorService loop;

    /// Completes with the result of the next scan.
    private CompletableFuture<Scan> next = new CompletableFuture<>();

    private Purges scannedPurges = Purges.NONE;
    private long scannedRecords;
    private boolean isBusy;
    private boolean isClosed;

    /// The last part to delete, or 0.
    private long lastPart;

    private long graceEnd;
    private Future<?> timer = CompletableFuture.completedFuture(true);

    LogEraser(Store log, HistoryRecorder history, KeyValues.Node node, ScheduledExecutorService loop) {
        this.log = log;
        this.history = history;
        this.node = node;
        this.loop = loop;
    }

    /// Completes with whether values of this key remain in the log.
    CompletableFuture<Boolean> erase(String key) {
        scannedPurges = Purges.NONE;
        update();
        return next.thenApply(scan -> scan.leaves(key));
    }

    /// Call this after the map has changed.
    void update() {
        if (timer.isDone() && !isClosed && (needsScan() || lastPart > 0)) {
            timer = loop.schedule(
                    this::step, lastPart > 0 || scannedPurges != Purges.NONE ? STEP_MILLIS : 0, TimeUnit.MILLISECONDS);
        }
    }

    private boolean needsScan() {
        return !isBusy && (history.purges() != scannedPurges || history.recordsBeforePurge() != scannedRecords);
    }

    private void step() {
        timer = CompletableFuture.completedFuture(true);
        if (lastPart > 0 && !isBusy) {
            Optional<List<Effect.Removable>> records = log.expireParts(lastPart);
            lastPart = records.isPresent() ? lastPart : 0;
            records.filter(each -> node.nanos() >= graceEnd || areCommitted(each))
                    .ifPresent(each -> node.handle(new Event.ErasureRequested(each)));
        }
        if (needsScan()) {
            scan();
        }
        update();
    }

    private boolean areCommitted(List<Effect.Removable> records) {
        Map<Origin, Long> committed = node.status().logs().stream()
                .collect(Collectors.toMap(Status.LogStatus::origin, Status.LogStatus::committed));
        return records.stream().allMatch(each -> each.upTo() <= committed.getOrDefault(each.origin(), 0L));
    }

    private void scan() {
        isBusy = true;
        scannedPurges = history.purges();
        scannedRecords = history.recordsBeforePurge();
        Scan scan = new Scan(scannedPurges);
        CompletableFuture<Scan> result = next;
        next = new CompletableFuture<>();
        log.scan(scan, isComplete -> {
            isBusy = false;
            lastPart = scan.lastPart();
            graceEnd = node.nanos() + GRACE_NANOS;
            if (isComplete) {
                result.complete(scan);
            } else {
                node.warn("purged values remain in the record log until the disk has space and can be read");
                result.completeExceptionally(new NodeException(ErrorCode.NOT_READY, "the disk is full or unreadable"));
                scannedRecords = -1;
                timer.cancel(false);
                timer = isClosed ? timer : loop.schedule(this::step, GRACE_NANOS, TimeUnit.NANOSECONDS);
            }
            update();
        });
    }

    void close() {
        isClosed = true;
        timer.cancel(false);
        next.completeExceptionally(NodeException.stopped());
    }
}
