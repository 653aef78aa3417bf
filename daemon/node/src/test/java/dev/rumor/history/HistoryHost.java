package dev.rumor.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Revert;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.WriterState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.helpers.NOPLogger;

/// A map, its record log and its history, on a disk that a test can fill.
final class HistoryHost implements AutoCloseable {

    private static final Origin ORIGIN = new Origin("n1", 1);

    private record Logged(StateRecordId id, long clock, StateRecord record) {}

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final List<Logged> unsaved = new ArrayList<>();
    private final Path directory;
    private StateMap map = new StateMap();
    private Snapshot saved = map.snapshot();
    private KeyHistory history;
    private long timestamp;
    private long maxBytes = 1 << 20;
    private volatile boolean isFull;

    /// The map at the beginning of a gap; null while the history gets the records.
    private StateMap beforeGap;

    HistoryHost(Path directory) {
        this.directory = directory;
        start(10);
    }

    private void start(int values) {
        HistoryMedium disk = new DiskMedium(directory) {
            @Override
            public void append(String name, ByteBuffer bytes) throws IOException {
                super.append(name, isFull ? bytes.slice().limit(bytes.remaining() / 2) : bytes);
                if (isFull) {
                    throw new IOException("No space left on device");
                }
            }
        };
        var options = new HistoryOptions(Optional.of(directory), values, maxBytes, false, NOPLogger.NOP_LOGGER);
        history = new KeyHistory(disk, options, map, false, loop, () -> {});
    }

    private void onLoop(Runnable task) {
        CompletableFuture.runAsync(task, loop).join();
    }

    void setDiskFull(boolean full) {
        page("a query waits for the earlier writes");
        isFull = full;
    }

    /// @param value null deletes the key
    void write(long millis, String key, String value) {
        write(millis, key, value, Lifetime.PERMANENT);
    }

    void write(long millis, String key, String value, Lifetime lifetime) {
        KeyEntry entry = map.find(key);
        Writes seen = new Writes(
                map.removedTimestamp(),
                entry == null ? List.of() : entry.writes().newest());
        append(ORIGIN, millis, new Change(key, value == null ? null : value.getBytes(UTF_8), lifetime, seen));
    }

    /// A write of another member that does not know the key.
    void createConcurrently(long millis, String key, String value) {
        Writes seen = new Writes(map.removedTimestamp(), List.of());
        append(new Origin("n2", 2), millis, new Change(key, value.getBytes(UTF_8), Lifetime.PERMANENT, seen));
    }

    private void append(Origin origin, long millis, Change change) {
        long clock = millis << Run.CLOCK_COUNTER_BITS;
        timestamp = Math.max(timestamp + 1, clock);
        StateRecordId id = new StateRecordId(origin, map.applied(origin) + 1);
        unsaved.add(new Logged(id, clock, new StateRecord(timestamp, List.of(change))));
        if (beforeGap == null) {
            apply(unsaved.getLast());
        } else {
            map.apply(id, clock, unsaved.getLast().record());
        }
    }

    private void apply(Logged next) {
        LoggedRecord logged = new LoggedRecord(next.id().number(), next.clock(), new byte[0], "", "");
        onLoop(() -> {
            history.applying(next.id(), logged, next.record());
            history.changed(map.apply(next.id(), next.clock(), next.record()));
        });
    }

    /// The history sees only the result of these writes, as in a copy of the map.
    ///
    /// @param readsLast whether the log still has the last record
    void copy(boolean readsLast, Runnable writes) {
        beforeGap = new StateMap(map.snapshot());
        writes.run();
        List<StateEvent> events = new ArrayList<>();
        for (KeyEntry before : beforeGap.list("")) {
            KeyEntry after = map.find(before.key());
            if (!before.equals(after)) {
                events.add(new StateEvent.Changed(before, after == null ? tombstone(before) : after));
            }
        }
        beforeGap = null;
        onLoop(history::recordsMissed);
        onLoop(() -> history.changed(events));
        if (readsLast) {
            apply(unsaved.getLast());
        }
        save();
    }

    /// A comparison deletes a value under its own version, which the next write names as its predecessor.
    void deleteByComparison(String key) {
        KeyEntry before = map.find(key);
        onLoop(() -> history.changed(List.of(new StateEvent.Changed(before, tombstone(before)))));
    }

    private static KeyEntry tombstone(KeyEntry of) {
        return new KeyEntry(
                of.key(), of.version(), of.wallMillis(), null, of.lifetime(), false, of.writes(), of.attributes());
    }

    void setClusterTime(long millis) {
        map.expire(millis);
    }

    void purge(long millis, String key) {
        Draft purge = Purges.draft(key, map);
        append(ORIGIN, millis, new Change(purge.key(), purge.value(), Lifetime.PERMANENT, new Writes(0, List.of())));
    }

    void restartWithSize(long bytes) {
        maxBytes = bytes;
        restart(10);
    }

    void forgetDeletions() {
        map.setPresence(ORIGIN, WriterState.REACHABLE);
        map.removeTombstones();
    }

    /// Saves the map, and trims the whole log.
    void save() {
        saved = map.snapshot();
        unsaved.clear();
        onLoop(() -> history.mapIsSaved(saved));
    }

    /// @param values the setting `history-values`
    void restart(int values) {
        stop();
        map = new StateMap(saved);
        start(values);
        unsaved.forEach(this::apply);
    }

    HistoryPage page(String key) {
        HistoryPager pager = new HistoryPager(HistoryQuery.ofKey(key));
        CompletableFuture<HistoryPage> page = new CompletableFuture<>();
        onLoop(() -> history.query(key, false, view -> pager.read(view, any -> true), page));
        return page.join();
    }

    /// The values that the keys of the revert would have afterwards.
    Map<String, String> after(Revert revert) {
        CompletableFuture<RevertPlanner.Planned> planned = new CompletableFuture<>();
        KeyHistory.Query<RevertPlanner.Planned> plan = view -> new RevertPlanner(revert, 1_000).plan(view);
        onLoop(() -> history.query(revert.key(), revert.isPrefix(), plan, planned));
        Map<String, String> values = new TreeMap<>();
        map.list(revert.key()).forEach(each -> values.put(each.key(), new String(each.value(), UTF_8)));
        for (RevertPlanner.Part part : planned.join().parts()) {
            for (KeyChange each : part.changes()) {
                values.compute(each.key(), (key, old) -> each.value() == null ? null : new String(each.value(), UTF_8));
            }
        }
        return values;
    }

    private void stop() {
        page("a stop waits only a few seconds for the earlier writes");
        onLoop(history::close);
        history.awaitEnd();
    }

    @Override
    public void close() {
        stop();
        loop.shutdown();
    }
}
