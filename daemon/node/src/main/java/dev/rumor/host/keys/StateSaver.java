package dev.rumor.host.keys;

import dev.rumor.host.records.ReadableLogs;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Saves the map of keys and values, so that the node has them after a restart.
///
/// At the start, the node loads the saved map and applies the later records of the log. If one of them is missing,
/// the node cannot know whether it has changed a key, and has to wait for another member. The map is therefore saved
/// before the log removes records, and after the node has copied values from another member. It is also saved when
/// many records have changed it. It is not saved for each small part of the log: a large map would be written again
/// and again.
final class StateSaver {

    /// The map is saved when the records that have changed it have this size, or an eighth of the size of the map.
    private static final long MIN_CHANGED_BYTES = 8 << 20;

    /// At the start, each origin that the saved map lacks needs a read of its own.
    private static final int MAX_UNSAVED_ORIGINS = 128;

    /// Saves that are not urgent wait for this multiple of the duration of the last save.
    private static final int PAUSE_FACTOR = 20;

    private static final long PAUSE_AFTER_FAILURE_NANOS = Duration.ofMinutes(1).toNanos();

    private final BiConsumer<Snapshot, Consumer<Boolean>> writer;
    private final ReadableLogs logs;
    private final StateMap map;
    private final LongSupplier nanos;

    /// For each log, the last record that the saved map contains.
    private Map<Origin, Long> saved;

    private boolean isSaving;
    private long pausedUntil;

    /// For each log, the first record that has changed the map since the last save began.
    private Map<Origin, Long> unsaved = new TreeMap<>();

    /// The same for the records that the current save contains.
    private Map<Origin, Long> saving = new TreeMap<>();

    /// A request that waits for the current save.
    private Runnable afterSave = () -> {};

    /// The tasks that wait for the success of the current save, and those that need a later one.
    private final List<Runnable> afterCurrentSave = new ArrayList<>();

    private final List<Runnable> afterNextSave = new ArrayList<>();

    /// See [StateMap#repairs].
    private long savedRepairs;

    /// The size of the records between the last save and the current one.
    private long savingBytes;

    /// The size of all records since the last save began.
    private long unsavedBytes;

    /// The size of the records since then that have changed the map.
    private long changedBytes;

    /// Whether the map has applied no record since the last trim.
    private boolean isQuietSinceTrim;

    /// @param writer see [dev.rumor.storage.log.Store#saveState]
    /// @param map the saved map, without any later records
    StateSaver(BiConsumer<Snapshot, Consumer<Boolean>> writer, ReadableLogs logs, StateMap map, LongSupplier nanos) {
        this.writer = writer;
        this.logs = logs;
        this.map = map;
        this.nanos = nanos;
        this.saved = map.versionVector();
        this.pausedUntil = nanos.getAsLong();
    }

    /// The map has applied these records of the run.
    void applied(Run run, List<LoggedRecord> records) {
        unsavedBytes += run.cost();
        isQuietSinceTrim = false;
        if (!records.isEmpty()) {
            unsaved.merge(run.origin(), records.getFirst().number(), Math::min);
            changedBytes += run.cost();
            if (changedBytes > Math.max(MIN_CHANGED_BYTES, map.cost() / 8) && !isSaving) {
                save();
            }
        }
    }

    /// Saves the map if it contains changes that the node could not read from its log after a restart, or if the
    /// node would have to read many small logs.
    void saveIfLogIsIncomplete() {
        if (isSaving || isPaused()) {
            return;
        }
        Map<Origin, Long> applied = map.versionVector();
        if (!afterNextSave.isEmpty() || !isRestorable(applied) || unsavedOrigins(applied) > MAX_UNSAVED_ORIGINS) {
            save();
        }
    }

    /// Like [#saveIfLogIsIncomplete], but without a pause.
    ///
    /// @param done runs when the current content of the map is saved; a failed save is repeated
    void saveNow(Runnable done) {
        if (isRestorable(map.versionVector())) {
            done.run();
        } else {
            saveAgain(done);
        }
    }

    /// Like [#saveNow], but also if the log has all changes.
    void saveAgain(Runnable done) {
        afterNextSave.add(done);
        if (!isSaving) {
            save();
        }
    }

    private long unsavedOrigins(Map<Origin, Long> applied) {
        return applied.keySet().stream()
                .filter(origin -> !saved.containsKey(origin))
                .count();
    }

    private boolean isPaused() {
        return nanos.getAsLong() < pausedUntil;
    }

    private boolean isRestorable(Map<Origin, Long> applied) {
        return map.repairs() == savedRepairs
                && applied.entrySet().stream()
                        .allMatch(each ->
                                logs.contains(each.getKey(), saved.getOrDefault(each.getKey(), 0L), each.getValue()));
    }

    /// Removes old records from the log, but only those whose changes are saved. If a save is in progress, this
    /// waits until it is complete, unless the previous save covers the oldest records.
    ///
    /// @param performer performs the effect
    void trim(Effect.Trim trim, Consumer<Effect.Trim> performer) {
        if (!isSaving && (isDueBefore(trim) || isBlockedByUnsavedChanges(trim))) {
            save();
        }
        isQuietSinceTrim = true;
        if (!isSaving) {
            performer.accept(trim.limitedTo(this::lastBeforeUnsavedChange));
        } else if (previousSaveCoversOldestRecords(trim)) {
            performer.accept(trim.limitedTo(this::lastSavedRecord));
        } else {
            afterSave = () -> performer.accept(trim.limitedTo(this::lastBeforeUnsavedChange));
        }
    }

    private boolean isDueBefore(Effect.Trim trim) {
        boolean hasNewRecords = !unsaved.isEmpty() || unsavedBytes > 0 && !isPaused();
        return unsavedBytes > trim.maxBytes() / 4 || trim.maxAgeMillis() > 0 && hasNewRecords;
    }

    /// A node repeats a trim if the last one has freed too little. A few unsaved changes can keep a whole segment,
    /// and a full log gets no further records that would make a save due.
    private boolean isBlockedByUnsavedChanges(Effect.Trim trim) {
        return isQuietSinceTrim
                && !trim.limitedTo(this::lastBeforeUnsavedChange).equals(trim);
    }

    private boolean previousSaveCoversOldestRecords(Effect.Trim trim) {
        return savingBytes > trim.maxBytes() / 4 && savingBytes + unsavedBytes < trim.maxBytes();
    }

    /// Broadcasts are removed even if the map could not be saved, because the disk may be full.
    private long lastBeforeUnsavedChange(Origin origin) {
        long first =
                Math.min(unsaved.getOrDefault(origin, Long.MAX_VALUE), saving.getOrDefault(origin, Long.MAX_VALUE));
        return first - 1;
    }

    /// The saved number can be too high if records were moved to a branch since then.
    private long lastSavedRecord(Origin origin) {
        return Math.min(saved.getOrDefault(origin, 0L), lastBeforeUnsavedChange(origin));
    }

    private void save() {
        isSaving = true;
        afterCurrentSave.addAll(afterNextSave);
        afterNextSave.clear();
        savingBytes = unsavedBytes;
        saving = unsaved;
        unsaved = new TreeMap<>();
        unsavedBytes = 0;
        changedBytes = 0;
        Map<Origin, Long> applied = map.versionVector();
        long repairs = map.repairs();
        long start = nanos.getAsLong();
        writer.accept(map.snapshot(), isSaved -> {
            long now = nanos.getAsLong();
            pausedUntil = now + (isSaved ? PAUSE_FACTOR * (now - start) : PAUSE_AFTER_FAILURE_NANOS);
            if (isSaved) {
                saved = applied;
                savedRepairs = repairs;
            } else if (!saving.isEmpty()) {
                saving.forEach((origin, number) -> unsaved.merge(origin, number, Math::min));
                unsavedBytes = Long.MAX_VALUE / 2; // tries again at the next opportunity
            }
            isSaving = false;
            saving = new TreeMap<>();
            runWaitingTasks(isSaved);
        });
    }

    private void runWaitingTasks(boolean isSaved) {
        List<Runnable> tasks = List.copyOf(afterCurrentSave);
        afterCurrentSave.clear();
        Runnable trim = afterSave;
        afterSave = () -> {};
        trim.run();
        if (!isSaved) {
            afterNextSave.addAll(0, tasks);
            return;
        }
        tasks.forEach(Runnable::run);
        if (!afterNextSave.isEmpty() && !isSaving) {
            save();
        }
    }
}
