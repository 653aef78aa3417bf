package dev.rumor.state.apply;

import dev.rumor.state.history.HistoryState;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.map.UnsavedKeys;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.state.store.StoreException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Loads a replica from a [RowStore], and performs its commits. It belongs to the thread of the store.
///
/// The store is always at some commit. The changes of a failed commit become part of the next one.
@NullMarked
public final class StoredKeys {

    private static final String CLUSTER = "cluster";
    private static final String ROLLOUTS = "rollouts";
    private static final String FINAL = "final";

    public record Saved(StoredMap.Loaded map, Commit.Notes notes) {}

    private final RowStore store;
    private final boolean isDurable;
    private final StoredHistory history;
    private final Consumer<String> warnings;
    private UnsavedKeys unsaved = new UnsavedKeys();
    private MapProgress savedProgress = StoredMap.Head.EMPTY.progress();

    public StoredKeys(RowStore store, boolean isDurable, StoredHistory.Options history, Consumer<String> warnings) {
        this.store = store;
        this.isDurable = isDurable;
        this.history = new StoredHistory(store, history);
        this.warnings = warnings;
    }

    /// Writes an empty map and an empty history, without a commit.
    ///
    /// @param horizonMillis see [StoredHistory#create]
    public static void create(RowStore store, byte[] clusterNotes, long horizonMillis) {
        new StoredMap(store).finish(StoredMap.Head.EMPTY);
        StoredHistory.create(store, horizonMillis);
        write(store, new Commit.Notes(clusterNotes, new byte[0], false));
    }

    /// Removes [Commit.Notes#areFinal] from the store, because this process can leave a rollout without a commit.
    public Saved load(LongUnaryOperator maxMemory) {
        return salvaging(() -> {
            Saved saved = new Saved(new StoredMap(store).load(maxMemory), notes(store));
            if (!saved.map().isComplete()) {
                List.of(Table.ENTRIES, Table.ORIGINS, Table.NOTES).forEach(store::verify);
                warnings.accept("the store has lost keys; the node is not ready until it has them again");
            }
            savedProgress = saved.map().map().progress();
            if (!saved.map().isComplete() || saved.map().unloadedMemory() > 0) {
                unsaved = UnsavedKeys.all();
            }
            if (saved.notes().areFinal()) {
                store.put(Table.NOTES, FINAL, null);
                store.commit();
            }
            return saved;
        });
    }

    /// Replaces lost notes. No decoder accepts it.
    public static byte[] damaged() {
        return new byte[] {-1};
    }

    /// Commits only the notes.
    public void commit(Commit.Notes notes) {
        try {
            write(store, notes);
            store.commit();
        } catch (StoreException failed) {
            store.rollback();
            throw failed;
        }
    }

    public static Commit.Notes notes(RowStore store) {
        return new Commit.Notes(
                Objects.requireNonNullElse(store.get(Table.NOTES, CLUSTER), damaged()),
                Objects.requireNonNullElse(store.get(Table.NOTES, ROLLOUTS), damaged()),
                store.get(Table.NOTES, FINAL) != null);
    }

    /// Writes only the changed notes, so equal ones need no space.
    public static void write(RowStore store, Commit.Notes notes) {
        BiConsumer<String, byte @Nullable []> put = (key, value) -> {
            if (!Arrays.equals(store.get(Table.NOTES, key), value)) {
                store.put(Table.NOTES, key, value);
            }
        };
        put.accept(CLUSTER, notes.cluster());
        put.accept(ROLLOUTS, notes.rollouts());
        put.accept(FINAL, notes.areFinal() ? new byte[0] : null);
    }

    /// Commits, and then erases purged values and shrinks the history.

    public Commit.Result commit(Commit commit) {
        add(commit);
        boolean[] isCommitted = {false};
        try {
            return salvaging(() -> {
                write(commit);
                isCommitted[0] = true;
                history.erase(commit.state());
                return new Commit.Result(true, "", history.shrink(commit.state().nowMillis()));
            });
        } catch (StoreException failed) {
            return new Commit.Result(isCommitted[0] && !needsCommit(), String.valueOf(failed.getMessage()), false);
        }
    }

    /// Leaves these changes to the next commit.
    public void add(Commit commit) {
        unsaved.addAll(commit.keys(), commit.state().map().entries().size());
        if (history.add(commit.state())) {
            warnings.accept(
                    "the history of the keys has a gap: the disk has refused more writes than can wait in memory");
        }
    }

    /// @param pause runs between two pages of keys, and can commit
    public <T> T query(
            HistoryState state, String key, boolean isPrefix, Runnable pause, Function<HistoryView, T> query) {
        history.setQueried(state);
        try {
            return salvaging(() -> history.query(key, isPrefix, pause, query));
        } finally {
            history.setQueried(null);
        }
    }

    private void write(Commit commit) {
        Snapshot map = commit.state().map();
        if (isDurable) {
            new StoredMap(store).write(map, unsaved, savedProgress);
            write(store, commit.notes());
        }
        history.write(commit.state());
        store.commit();
        history.committed();
        unsaved = new UnsavedKeys();
        savedProgress = map.progress();
    }

    /// Runs a task, and repeats it with the intact rows if it meets a damaged one. The next commit replaces lost
    /// entries.
    private <T> T salvaging(Supplier<T> task) {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return task.get();
            } catch (StoreException failed) {
                store.rollback();
                if (!failed.isDamage() || !isFirst) {
                    throw failed;
                }
                warnings.accept(
                        "the store of the keys is damaged: " + failed.getMessage() + "; keeping its intact rows");
                store.salvage();
                unsaved = UnsavedKeys.all();
            }
        }
    }

    /// Whether the store lacks entries until the next commit.
    public boolean needsCommit() {
        return !unsaved.isEmpty();
    }
}
