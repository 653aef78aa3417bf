package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Revert;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.history.HistoryRecorder;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.ExpiryTime;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.map.WriterState;
import dev.rumor.storage.keys.FillableStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// A map, its record log and its store, on a disk that a test can fill.
public final class HistoryHost implements AutoCloseable {

    private static final Origin ORIGIN = new Origin("n1", 1);
    private static final Commit.Notes NOTES = new Commit.Notes(ClusterNotes.NEW.encode(), new byte[0], false);

    private record Logged(StateRecordId id, long clock, StateRecord record) {}

    private final List<Logged> unsaved = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final FillableStore rows;
    private StoredKeys keys;
    private StateMap map;
    private HistoryRecorder history;
    private boolean isComplete;
    private long timestamp;
    private long maxBytes = 1 << 20;

    /// The map at the beginning of a gap; null while the history gets the records.
    private StateMap beforeGap;

    /// Creates the store if the directory has none.
    public HistoryHost(Path directory) {
        rows = new FillableStore(directory);
        if (!directory.resolve("keys.db").toFile().exists()) {
            StoredKeys.create(rows, NOTES.cluster(), 0);
            rows.commit();
        }
        start(10);
    }

    private void start(int values) {
        keys = new StoredKeys(rows, true, new StoredHistory.Options(values, maxBytes, maxBytes / 4), warnings::add);
        StoredMap.Loaded loaded = keys.load(_ -> Long.MAX_VALUE).map();
        isComplete = loaded.isComplete();
        map = new StateMap(loaded.map());
        history = new HistoryRecorder(map, values, System::currentTimeMillis);
    }

    public StateMap map() {
        return map;
    }

    /// Whether the last start has found all keys.
    public boolean isComplete() {
        return isComplete;
    }

    public List<String> warnings() {
        return warnings;
    }

    /// SQLite reads its file again.
    public void dropCache() {
        rows.close();
    }

    void setDiskFull(boolean full) {
        rows.setFull(full);
    }

    /// @param value null deletes the key
    public void write(long millis, String key, String value) {
        write(millis, key, value, Lifetime.PERMANENT);
    }

    void write(long millis, String key, String value, Lifetime lifetime) {
        write(ORIGIN, millis, key, value, lifetime);
    }

    void write(Origin origin, long millis, String key, String value, Lifetime lifetime) {
        KeyEntry entry = map.find(key);
        Writes seen = new Writes(
                map.removedTimestamp(),
                entry == null ? List.of() : entry.writes().newest());
        append(origin, millis, new Change(key, value == null ? null : value.getBytes(UTF_8), lifetime, seen));
    }

    /// A write of another member that does not know the key.
    void createConcurrently(long millis, String key, String value) {
        Writes seen = new Writes(map.removedTimestamp(), List.of());
        append(new Origin("n2", 2), millis, new Change(key, value.getBytes(UTF_8), Lifetime.PERMANENT, seen));
    }

    /// A write of a member that was cut off arrives after newer ones.
    void createLate(long millis, String key, String value) {
        long newest = timestamp;
        timestamp = 0;
        createConcurrently(millis, key, value);
        timestamp = newest;
    }

    /// A member that was cut off writes this value again, with its original rank.
    void repeat(long millis, KeyEntry entry) {
        Attributes ranked = Attributes.NONE.withRank(Rank.of(entry));
        append(
                new Origin("n2", 2),
                millis,
                new Change(entry.key(), entry.value(), entry.lifetime(), entry.writes(), ranked));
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
        history.applying(next.id(), logged, next.record());
        history.changed(map.apply(next.id(), next.clock(), next.record()), true);
        map.takeLateWrites().forEach(history::markLate);
        if (history.memory() > maxBytes / 4) {
            commit();
        }
    }

    /// The history sees only the result of these writes, as in a copy of the map.
    ///
    /// @param readsLast whether the log still has the last record
    void copy(boolean readsLast, Runnable writes) {
        beforeGap = new StateMap(map.snapshot());
        writes.run();
        List<StateEvent> events = new ArrayList<>();
        for (KeyEntry before : beforeGap.stream("").toList()) {
            KeyEntry after = map.find(before.key());
            if (!before.equals(after)) {
                events.add(new StateEvent.Changed(before, after == null ? tombstone(before) : after));
            }
        }
        beforeGap = null;
        history.recordsMissed();
        history.changed(events, false);
        if (readsLast) {
            apply(unsaved.getLast());
        }
        save();
    }

    /// A comparison deletes a value under its own version, which the next write names as its predecessor.
    void deleteByComparison(String key) {
        KeyEntry before = map.find(key);
        history.changed(List.of(new StateEvent.Changed(before, tombstone(before))), false);
    }

    private static KeyEntry tombstone(KeyEntry of) {
        return new KeyEntry(
                of.key(), of.version(), of.wallMillis(), null, of.lifetime(), false, of.writes(), of.attributes());
    }

    void setClusterTime(long millis) {
        map.expire(ExpiryTime.confirmed(millis));
    }

    public void purge(long millis, String key) {
        Draft purge = KeyHistory.purge(key, map, false);
        append(ORIGIN, millis, new Change(purge.key(), purge.value(), Lifetime.PERMANENT, new Writes(0, List.of())));
    }

    void restartWithSize(long bytes) {
        maxBytes = bytes;
        restart(10);
    }

    public void forgetDeletions() {
        map.setPresence(ORIGIN, WriterState.REACHABLE);
        map.removeTombstones(_ -> true);
    }

    /// Commits, and trims the whole log if that succeeds.
    public Commit.Result save() {
        Commit.Result result = commit();
        if (result.isDurable()) {
            unsaved.clear();
        }
        return result;
    }

    private Commit.Result commit() {
        return keys.commit(new Commit(history.take(), map.takeUnsavedKeys(), NOTES));
    }

    /// @param values the setting `history-values`
    void restart(int values) {
        commit();
        crash(values);
    }

    /// Starts with the last commit, and applies the later records of the log.
    public void crash(int values) {
        rows.close();
        start(values);
        unsaved.stream()
                .filter(each -> each.id().number() > map.applied(each.id().origin()))
                .toList()
                .forEach(this::apply);
    }

    <T> T query(String key, boolean isPrefix, Function<HistoryView, T> query) {
        return keys.query(history.select(key, isPrefix), key, isPrefix, () -> {}, query);
    }

    public HistoryPage page(String key) {
        return query(key, false, view -> new HistoryPager(HistoryQuery.ofKey(key)).read(view, any -> true));
    }

    /// The values that the keys of the revert would have afterwards.
    public Map<String, String> after(Revert revert) {
        var planned =
                query(revert.key(), revert.isPrefix(), view -> new RevertPlanner(revert, 1_000).plan(view, step -> {}));
        Map<String, String> values = new TreeMap<>();
        map.stream(revert.key()).forEach(each -> values.put(each.key(), new String(each.value(), UTF_8)));
        for (RevertPlanner.Part part : planned.parts()) {
            for (KeyChange each : part.changes()) {
                values.compute(each.key(), (key, old) -> each.value() == null ? null : new String(each.value(), UTF_8));
            }
        }
        return values;
    }

    @Override
    public void close() {
        rows.close();
    }
}
