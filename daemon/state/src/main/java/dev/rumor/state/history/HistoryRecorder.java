package dev.rumor.state.history;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.map.StateMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Collects the writes that the map applies, and the values that they replace, for the next commit.
public final class HistoryRecorder {

    private final StateMap map;
    private final int values;
    private final LongSupplier wallMillis;
    private final AtomicReference<Purges> purges = new AtomicReference<>(Purges.NONE);
    private HistoryBatch batch;
    private long horizon;
    private long recordsBeforePurge;

    /// @param values how many changes of each key remain, including the current one; 0 for no history
    public HistoryRecorder(StateMap map, int values, LongSupplier wallMillis) {
        this.map = map;
        this.values = values;
        this.wallMillis = wallMillis;
        this.batch = new HistoryBatch(values);
        map.listSystem(Purges.NAMES).forEach(entry -> purges.set(purges().with(entry)));
    }

    /// Any thread can call this method.
    public Purges purges() {
        return Objects.requireNonNull(purges.get());
    }

    /// Increases with each record that arrives after a newer purge, and can therefore contain a purged value.
    public long recordsBeforePurge() {
        return recordsBeforePurge;
    }

    /// The map is about to apply this record, or has copied its changes before.
    public void applying(StateRecordId id, LoggedRecord logged, StateRecord record) {
        WriteVersion version = new WriteVersion(record.timestamp(), id);
        recordsBeforePurge += record.timestamp() <= purges().newest() ? 1 : 0;
        long millis = logged.clock() >>> Run.CLOCK_COUNTER_BITS;
        for (Change change : record.changes()) {
            if (values > 0 && !SystemKeys.contains(change.key())) {
                Revision write = Revision.of(version, millis, change, logged.topic(), record.attributes());
                batch.add(change.key(), map.find(change.key()), write);
            }
        }
    }

    /// @param areRecorded whether [#applying] has seen these changes. Otherwise, a lifetime has ended, or the map has
    ///     copied entries
    public void changed(List<StateEvent> events, boolean areRecorded) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry before, KeyEntry after)) {
                if (SystemKeys.contains(after.key())) {
                    purges.set(purges().with(after));
                } else if (!areRecorded && values > 0) {
                    changedWithoutRecord(before, after);
                }
            }
        }
    }

    private void changedWithoutRecord(@Nullable KeyEntry before, KeyEntry after) {
        boolean isSameWrite = before != null && before.version().equals(after.version());
        if (!isSameWrite || after.lifetime().isPermanent()) {
            recordsMissed();
        }
        if (before != null) {
            batch.add(after.key(), null, Revision.of(before));
            batch.add(after.key(), null, Revision.of(after));
        }
    }

    /// See [StateMap#takeLateWrites].
    public void markLate(KeyEntry write) {
        if (values > 0) {
            batch.add(write.key(), null, Revision.of(write).asLate());
        }
    }

    /// The map passes changes whose records this node may never read.
    public void recordsMissed() {
        horizon = Math.max(
                horizon, Math.max(wallMillis.getAsLong(), map.lifetimes().time().nowMillis()));
    }

    public long memory() {
        return batch.memory();
    }

    /// Begins the batch of the next commit.
    public HistoryState take() {
        HistoryBatch full = batch;
        batch = new HistoryBatch(values);
        return state(full);
    }

    /// The input of a [HistoryView] for the keys with this prefix.
    public HistoryState select(String key, boolean isPrefix) {
        HistoryBatch copy = new HistoryBatch(values);
        copy.addAll(batch, key, HistoryView.selection(key, isPrefix));
        return state(copy);
    }

    private HistoryState state(HistoryBatch unsaved) {
        long now = wallMillis.getAsLong();
        return new HistoryState(map.snapshot(), unsaved, purges(), values == 0 ? now : horizon, now);
    }
}
