package dev.rumor.simulation.disk;

import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The store of the keys on a simulated disk.
@NullMarked
public final class SimulatedKeyStore extends MemoryRowStore {

    /// @param value null for a deleted row
    record RowChange(Table table, String key, byte @Nullable [] value) {}

    private final Consumer<List<RowChange>> journal;
    private final List<RowChange> uncommitted = new ArrayList<>();
    private BooleanSupplier refusesCommits = () -> false;
    private boolean isEmpty = true;

    /// @param journal receives the changes of each successful commit
    SimulatedKeyStore(Consumer<List<RowChange>> journal) {
        this.journal = journal;
    }

    /// Repeats a commit of another store.
    void repeat(List<RowChange> changes) {
        changes.forEach(change -> put(change.table(), change.key(), change.value()));
        commit();
    }

    public void refuseCommitsWhile(BooleanSupplier condition) {
        refusesCommits = condition;
    }

    /// Whether no process has used the store yet.
    public boolean isEmpty() {
        return isEmpty;
    }

    @Override
    public void commit() {
        if (refusesCommits.getAsBoolean()) {
            throw new StoreException("the disk is full", false);
        }
        isEmpty = false;
        super.commit();
        journal.accept(List.copyOf(uncommitted));
        uncommitted.clear();
    }

    @Override
    public void put(Table table, String key, byte @Nullable [] value) {
        super.put(table, key, value);
        uncommitted.add(new RowChange(table, key, value));
    }

    @Override
    public void rollback() {
        super.rollback();
        uncommitted.clear();
    }
}
