package dev.rumor.simulation.disk;

import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.StoreException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// The store of the keys on a simulated disk.
@NullMarked
public final class SimulatedKeyStore extends MemoryRowStore {

    private BooleanSupplier refusesCommits = () -> false;
    private boolean isEmpty = true;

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
    }
}
