package dev.rumor.keys.replica;

import dev.rumor.host.records.ReadableLogs;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.history.HistoryRecorder;
import dev.rumor.state.history.Purges;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.storage.log.Store;
import dev.rumor.wire.records.RecordCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Removes purged values from the record log. It belongs to the event loop.
///
/// The log of an origin can only lose its oldest records. It loses them up to the last purged value, but keeps each
/// broadcast unless the purge allows its deletion. A member that lacks the records copies the keys. Purges are
/// permanent, so each start reads the log again, and the eraser saves nothing.
@NullMarked
final class LogEraser {

    /// The connected members get this time to store the records, and to keep their history complete.
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final long STEP_MILLIS = 100;
    private static final int MAX_READ_BYTES = 256 << 10;

    /// @param change sets the key, or starts a rollout of it
    record LoggedValue(String key, long timestamp, Change change) {
        boolean isCoveredBy(Purges purges) {
            return purges.covers(key, timestamp);
        }
    }

    /// Receives the runs that have values, in the order of each log.
    interface Visitor {
        /// @param followsBroadcast whether the log cannot lose this run without a broadcast
        void visit(Run run, LoggedValue value, boolean followsBroadcast);
    }

    private final Store log;
    private final ReadableLogs logs;
    private final HistoryRecorder history;
    private final KeyValues.Node node;
    private final ScheduledExecutorService loop;

    /// The results of the latest pass and of the next one; see [#erase].
    private CompletableFuture<Set<String>> latest = CompletableFuture.completedFuture(Set.of());

    private CompletableFuture<Set<String>> next = new CompletableFuture<>();
    private Purges scannedPurges = Purges.NONE;
    private long scannedRecords;
    private Map<Origin, Long> scannedEnds = Map.of();
    private boolean isClosed;
    private Future<?> timer = CompletableFuture.completedFuture(true);

    LogEraser(
            Store log, ReadableLogs logs, HistoryRecorder history, KeyValues.Node node, ScheduledExecutorService loop) {
        this.log = log;
        this.logs = logs;
        this.history = history;
        this.node = node;
        this.loop = loop;
    }

    /// Completes when the files of the log lack the purged values, with the keys whose values remain behind broadcasts.
    CompletableFuture<Set<String>> erase() {
        update();
        return (needsPass() ? next : latest)
                .thenCompose(_ -> {
                    // The log can have a newer record that the map has not noticed yet.
                    Visitor finder = (_, value, _) ->
                            scannedPurges = value.isCoveredBy(history.purges()) ? Purges.NONE : scannedPurges;
                    return visit(scannedEnds, finder);
                })
                .thenCompose(_ -> needsPass() || !latest.isDone() ? erase() : latest);
    }

    /// Call this after the map has changed.
    void update() {
        if (timer.isDone() && latest.isDone() && needsPass()) {
            // A node that catches up receives many old records, and each of them can have a purged value.
            schedule(this::beginPass, history.purges() == scannedPurges ? 10 * STEP_MILLIS : 0);
        }
    }

    private void schedule(Runnable task, long millis) {
        timer = isClosed ? timer : loop.schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    private boolean needsPass() {
        return history.purges() != scannedPurges || history.recordsBeforePurge() != scannedRecords;
    }

    private void beginPass() {
        timer = CompletableFuture.completedFuture(true);
        scannedPurges = history.purges();
        scannedRecords = history.recordsBeforePurge();
        scannedEnds = ends();
        CompletableFuture<Set<String>> result = next;
        latest = result;
        next = new CompletableFuture<>();
        pass(scannedPurges, node.nanos() + GRACE.toNanos()).whenComplete((blocked, failure) -> {
            if (failure != null) {
                node.warn("purged values remain in the record log until the disk has space and can be read");
                scannedRecords = -1;
                schedule(this::beginPass, GRACE.toMillis());
                result.completeExceptionally(failure);
            } else {
                blocked.forEach(key -> node.warn("purged values of '" + key + "' remain behind broadcasts in the"
                        + " record log; repeat the purge with --delete-broadcasts"));
                result.complete(blocked);
                update();
            }
        });
    }

    private CompletableFuture<Set<String>> pass(Purges purges, long graceEnd) {
        Map<Origin, Long> cuts = new HashMap<>();
        Set<String> blocked = new HashSet<>();
        Visitor planner = (run, value, followsBroadcast) -> {
            if (value.isCoveredBy(purges) && followsBroadcast && !purges.deletesBroadcasts(value.key())) {
                blocked.add(value.key());
            } else if (value.isCoveredBy(purges)) {
                cuts.put(run.origin(), run.end().number());
            }
        };
        return visit(Map.of(), planner).thenCompose(_ -> {
            // A trim for one key can remove the broadcasts before the values of another.
            boolean repeats = !cuts.isEmpty() && !blocked.isEmpty();
            CompletableFuture<Boolean> trimmed = new CompletableFuture<>();
            trim(cuts, graceEnd, trimmed);
            return trimmed.thenCompose(_ -> repeats
                    ? pass(purges, graceEnd)
                    : log.wipe(run -> values(run).stream().anyMatch(each -> each.isCoveredBy(purges)))
                            .thenApply(_ -> blocked));
        });
    }

    /// Repeats the request, because the node ignores it during another trim.
    private void trim(Map<Origin, Long> cuts, long graceEnd, CompletableFuture<Boolean> done) {
        cuts.entrySet().removeIf(cut -> log.nextReadable(cut.getKey(), 0, cut.getValue()) > cut.getValue());
        if (cuts.isEmpty()) {
            done.complete(true);
            return;
        }
        if (node.nanos() >= graceEnd
                || node.status().logs().stream()
                        .allMatch(each -> each.committed() >= cuts.getOrDefault(each.origin(), 0L))) {
            node.handle(new Event.ErasureRequested(cuts.entrySet().stream()
                    .map(cut -> new Effect.Removable(cut.getKey(), cut.getValue(), true))
                    .toList()));
        }
        schedule(() -> trim(cuts, graceEnd, done), STEP_MILLIS);
    }

    /// Reads the records that the logs have now, after these numbers.
    CompletableFuture<Boolean> visit(Map<Origin, Long> after, Visitor visitor) {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (Map.Entry<Origin, Long> end : ends().entrySet()) {
            Reading reading = new Reading(end.getKey(), end.getValue(), visitor);
            all = all.thenComposeAsync(_ -> reading.from(after.getOrDefault(end.getKey(), 0L)), loop);
        }
        return all;
    }

    private Map<Origin, Long> ends() {
        return node.status().logs().stream()
                .collect(Collectors.toMap(
                        Status.LogStatus::origin, each -> Math.max(each.stored().number(), logs.last(each.origin()))));
    }

    private final class Reading extends CompletableFuture<Boolean> {
        private final Origin origin;
        private final long upTo;
        private final Visitor visitor;
        private boolean hasBroadcast;

        Reading(Origin origin, long upTo, Visitor visitor) {
            this.origin = origin;
            this.upTo = upTo;
            this.visitor = visitor;
        }

        Reading from(long number) {
            long after = log.nextReadable(origin, number, upTo) - 1;
            if (after >= upTo) {
                complete(true);
            } else if (!isClosed) {
                log.read(origin, after, upTo, MAX_READ_BYTES, runs -> received(after, runs));
            }
            return this;
        }

        private void received(long after, List<Run> runs) {
            for (Run run : runs) {
                hasBroadcast |= RecordCodec.countBroadcasts(run) > 0;
                values(run).forEach(value -> visitor.visit(run, value, hasBroadcast));
            }
            if (runs.isEmpty() && log.nextReadable(origin, after, upTo) == after + 1) {
                completeExceptionally(new IOException("cannot read " + origin.recordId(after + 1)));
            } else {
                loop.execute(
                        () -> from(runs.isEmpty() ? after : runs.getLast().end().number()));
            }
        }
    }

    private static List<LoggedValue> values(Run run) {
        List<LoggedValue> values = new ArrayList<>();
        for (LoggedRecord each : RecordCodec.stateRecords(run)) {
            try {
                StateRecord record = each.decode();
                record.changes()
                        .forEach(change -> RolloutEngine.keysWithValues(change)
                                .forEach(key -> values.add(new LoggedValue(key, record.timestamp(), change))));
            } catch (InvalidStateException undecodable) {
                // A release that can decode the record reads the log at its start.
            }
        }
        return values;
    }

    void close() {
        isClosed = true;
        timer.cancel(false);
    }
}
