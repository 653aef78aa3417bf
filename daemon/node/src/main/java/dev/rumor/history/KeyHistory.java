package dev.rumor.history;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.history.HistorySource;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Collects the writes that the map applies, and the values that they replace. The methods belong to the event
/// loop.
///
/// The revisions remain in memory until they fill a batch or the map is saved. They need no sync, because a
/// starting node applies the records after its saved map again. A *checkpoint* shows that the files have all
/// earlier ones.
public final class KeyHistory {

    private static final long MAX_BATCH_MEMORY =
            Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 128);
    private static final int MAX_WAITING_BATCHES = 3;
    private static final int LINE_MEMORY = 512;

    /// Runs on the thread of the history, and again if it has met a damaged file.
    public interface Query<T> {
        T run(HistoryView view) throws IOException;
    }

    private final HistoryOptions options;
    private final StateMap map;
    private final Purges purges = new Purges();
    private final ChangeLines lines = new ChangeLines();
    private final HistoryStore store;
    private final HistoryWorker worker;
    private final Semaphore largeRevert = new Semaphore(1);

    private HistoryBatch batch;
    private long horizon;

    /// Whether the next events of the map come from records that this class has seen.
    private boolean isApplyingRecords;

    /// Reads the disk, so do not call it on the event loop.
    ///
    /// @param map the saved map, without any later records
    /// @param joins whether the cluster can be older than this node
    /// @param progressed runs when [#isBehind] may have changed
    public KeyHistory(
            HistoryOptions options, StateMap map, boolean joins, ScheduledExecutorService loop, Runnable progressed) {
        this(mediumOf(options), options, map, joins, loop, progressed);
    }

    KeyHistory(
            HistoryMedium medium,
            HistoryOptions options,
            StateMap map,
            boolean joins,
            ScheduledExecutorService loop,
            Runnable progressed) {
        this.options = options;
        this.map = map;
        this.batch = new HistoryBatch(options.values());
        this.store = new HistoryStore(medium, options, purges);
        this.worker = new HistoryWorker(store, loop, progressed);
        worker.runNow(() -> open(joins));
    }

    private static HistoryMedium mediumOf(HistoryOptions options) {
        return options.directory().<HistoryMedium>map(DiskMedium::new).orElseGet(MemoryMedium::new);
    }

    private void open(boolean joins) throws IOException {
        boolean isNew = !store.open();
        long saved = checkpoint(map.snapshot());
        if (isNew && joins || saved != 0 && !store.hasCheckpoint(saved)) {
            store.raiseHorizon(System.currentTimeMillis());
        }
        store.addCheckpoint(saved);
        if (options.values() == 0) {
            store.deleteAll();
        }
    }

    private static long checkpoint(Snapshot saved) {
        return saved.versionVector().entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .mapToLong(each -> Hash.combine(Hash.of(each.getKey()), each.getValue()))
                .sum();
    }

    /// Also completes the purges that a stop has interrupted.
    public void start(Event.Started started) {
        if (options.logsChanges()) {
            lines.start(started);
        }
        map.listSystem(Purges.NAMES).forEach(this::systemEntryChanged);
    }

    // --- changes

    /// The map is about to apply this record, or has copied its changes before.
    public void applying(StateRecordId id, LoggedRecord logged, StateRecord record) {
        isApplyingRecords = true;
        WriteVersion version = new WriteVersion(record.timestamp(), id);
        Authorship by = Authorship.ofRecord(logged.topic(), record.attributes());
        for (Change change : record.changes()) {
            if (options.logsChanges()) {
                lines.add(id, change, by);
            }
            if (options.values() > 0 && !SystemKeys.contains(change.key())) {
                Revision write = Revision.of(version, logged.clock() >>> Run.CLOCK_COUNTER_BITS, change, by);
                batch.add(change.key(), map.find(change.key()), write);
            }
        }
    }

    public void changed(List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry before, KeyEntry after)) {
                if (SystemKeys.contains(after.key())) {
                    systemEntryChanged(after);
                } else if (!isApplyingRecords && options.values() > 0) {
                    changedWithoutRecord(before, after);
                }
                batch.changed(after);
            }
        }
        applied();
    }

    /// A lifetime has ended, or the map has copied an entry.
    private void changedWithoutRecord(@Nullable KeyEntry before, KeyEntry after) {
        boolean isSameWrite = before != null && before.version().equals(after.version());
        if (!isSameWrite || after.lifetime().isPermanent()) {
            recordsMissed();
        }
        if (before != null) {
            batch.add(before, after);
        }
    }

    private void systemEntryChanged(KeyEntry entry) {
        purges.add(entry).ifPresent(key -> {
            batch.select(key, false).forEach(purges::applyTo);
            worker.update(0, () -> store.scrub(key));
        });
    }

    /// The map has applied the records of the previous calls of [#applying].
    public void applied() {
        isApplyingRecords = false;
        if (batch.memory() > maxBatchMemory()) {
            flush(() -> {});
        }
        List<Supplier<String>> taken = options.logsChanges() ? lines.take() : List.of();
        if (!taken.isEmpty()) {
            Logger log = options.log();
            worker.update((long) taken.size() * LINE_MEMORY, () -> taken.forEach(line -> log.info("{}", line.get())));
        }
    }

    private long maxBatchMemory() {
        return Math.min(MAX_BATCH_MEMORY, options.maxBytes() / 4);
    }

    /// The map passes changes whose records this node may never read.
    public void recordsMissed() {
        horizon = Math.max(horizon, Math.max(System.currentTimeMillis(), HistorySource.clusterMillis(map)));
    }

    /// A comparison can pass records whose keys were deleted and forgotten, so that no event shows them.
    public void compared(Snapshot before) {
        if (HistorySource.hasPassedDeletions(before, map)) {
            recordsMissed();
        }
    }

    /// Whether the map must wait, because the unwritten revisions have reached their memory limit.
    public boolean isBehind() {
        return worker.backlog() > MAX_WAITING_BATCHES * MAX_BATCH_MEMORY;
    }

    /// The save does not wait for the history. After a crash between both, the missing checkpoint shows the gap.
    public void mapIsSaved(Snapshot saved) {
        if (options.directory().isPresent()) {
            flush(() -> store.addCheckpoint(checkpoint(saved)));
        }
    }

    private void flush(HistoryWorker.Update beforeManifest) {
        if (options.values() == 0) {
            return;
        }
        HistoryBatch full = batch;
        long missed = horizon;
        HistoryWorker.Update write = () -> {
            store.raiseHorizon(missed);
            store.add(full.finish(), full.memory(), maxBatchMemory());
        };
        worker.update(batch.memory(), write, beforeManifest, store::save);
        batch = new HistoryBatch(options.values());
    }

    // --- requests

    public <T> void query(String key, boolean isPrefix, Query<T> query, CompletableFuture<T> answer) {
        worker.query(() -> prepare(key, isPrefix, query), answer);
    }

    private <T> HistoryStore.Task<T> prepare(String key, boolean isPrefix, Query<T> query) {
        List<Revisions> unwritten =
                batch.select(key, isPrefix).map(Revisions::copy).toList();
        Snapshot snapshot = map.snapshot();
        long missed = options.values() == 0 ? System.currentTimeMillis() : horizon;
        return () -> {
            store.raiseHorizon(missed);
            List<Revisions> sorted = unwritten.stream()
                    .sorted(Comparator.comparing(Revisions::key))
                    .toList();
            return query.run(new HistoryView(key, isPrefix, snapshot, sorted, store));
        };
    }

    public boolean isPurged(KeyEntry entry) {
        return purges.covers(entry.key(), entry.version().timestamp());
    }

    /// The latest write of each writer of this key, unless it was purged.
    public Stream<WriteVersion> unpurgedWrites(KeyEntry entry) {
        return entry.writes().newest().stream()
                .filter(each -> each.equals(entry.version()) || !purges.covers(entry.key(), each.timestamp()));
    }

    /// Completes when the files contain no purged value of this key.
    public CompletableFuture<Boolean> confirmPurge(String key) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        HistoryStore.Task<Boolean> scrub = () -> {
            store.scrub(key);
            return true;
        };
        worker.query(() -> scrub, done);
        return done;
    }

    /// The permit for a revert of several records, whose values remain in memory. Any thread can use it.
    public Semaphore largeRevert() {
        return largeRevert;
    }

    public void close() {
        if (options.directory().isPresent() && !batch.isEmpty()) {
            flush(() -> {});
        } else if (options.directory().isPresent()) {
            worker.update(0, store::save);
        }
        worker.close();
    }

    /// Waits a few seconds for the last write. Do not call it on the event loop.
    public void awaitEnd() {
        worker.awaitEnd();
    }
}
