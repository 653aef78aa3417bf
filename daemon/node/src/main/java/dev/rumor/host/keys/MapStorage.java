package dev.rumor.host.keys;

import dev.rumor.history.KeyHistory;
import dev.rumor.host.PeriodicChecks;
import dev.rumor.host.records.ReadableLogs;
import dev.rumor.host.watch.OldSnapshots;
import dev.rumor.protocol.Effect;
import dev.rumor.state.Replica;
import dev.rumor.state.map.Snapshot;
import dev.rumor.storage.log.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Saves the map, trims the log after it, and delays changes while the disk is behind.
/// It belongs to the event loop.
@NullMarked
final class MapStorage {

    private final Replica replica;
    private final Store store;
    private final KeyHistory history;
    private final OldSnapshots oldSnapshots;
    private final Executor loop;
    private final StateSaver saver;
    private final Future<?> saveChecks;

    /// Changes of the map that wait for the history, or for a save, see [OldSnapshots].
    private final List<Runnable> waitingForSave = new ArrayList<>();

    /// The tasks that wait for the next save of an [unloaded][Replica#isUnloaded] map.
    private final List<Runnable> afterReload = new ArrayList<>();

    private boolean wasUnloaded;
    private boolean isClosed;

    MapStorage(
            Replica replica,
            Store store,
            ReadableLogs logs,
            KeyHistory history,
            OldSnapshots oldSnapshots,
            ScheduledExecutorService loop,
            LongSupplier nanos) {
        this.replica = replica;
        this.store = store;
        this.history = history;
        this.oldSnapshots = oldSnapshots;
        this.loop = loop;
        this.saver = new StateSaver(this::save, logs, replica.map(), nanos);
        this.saveChecks = PeriodicChecks.start(loop, saver::saveIfLogIsIncomplete);
    }

    StateSaver saver() {
        return saver;
    }

    /// See [Replica.Host#saveMap].
    void saveNow(Runnable done) {
        if (replica.isUnloaded()) {
            wasUnloaded = true;
            afterReload.add(done);
        } else if (!isClosed) {
            saver.saveNow(done);
        }
    }

    void saveIfReloaded() {
        if (replica.isUnloaded()) {
            wasUnloaded = true;
        } else if (wasUnloaded && !isClosed) {
            wasUnloaded = false;
            List<Runnable> tasks = List.copyOf(afterReload);
            afterReload.clear();
            saver.saveAgain(() -> tasks.forEach(Runnable::run)); // the saved map can be too large for the next start
        }
    }

    /// See [KeyValues#trim].
    void trim(Effect.Trim trim) {
        if (replica.reliesOnOthers() && !isClosed) {
            store.trim(trim.removable(), trim.maxBytes(), trim.maxAgeMillis());
            return;
        }
        saver.trim(replica.limit(trim), limited -> {
            // Closing the store cancels the save for which this trim has waited.
            if (!isClosed) {
                store.trim(limited.removable(), limited.maxBytes(), limited.maxAgeMillis());
            }
        });
    }

    private void save(Snapshot snapshot, Consumer<Boolean> callback) {
        if (replica.isUnloaded()) {
            callback.accept(false);
            return;
        }
        oldSnapshots.saveStarted();
        history.mapIsSaved(snapshot);
        store.saveState(snapshot, isSaved -> {
            oldSnapshots.saveEnded();
            resumeChanges();
            callback.accept(isSaved);
        });
    }

    boolean mustDelayChanges() {
        return oldSnapshots.mustWaitForSave() || history.isBehind();
    }

    void delay(Runnable change) {
        waitingForSave.add(change);
    }

    void resumeChanges() {
        if (!mustDelayChanges()) {
            waitingForSave.forEach(loop::execute);
            waitingForSave.clear();
        }
    }

    void close() {
        isClosed = true;
        saveChecks.cancel(false);
    }
}
