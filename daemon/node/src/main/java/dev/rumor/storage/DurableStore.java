package dev.rumor.storage;

import org.jspecify.annotations.NullMarked;

/// Keeps the name of [StoreObserver], which the public type `NodeObserver` extends. The store is `log.DiskStore`.
@NullMarked
public final class DurableStore {

    /// Receives measurements on the event loop.
    @FunctionalInterface
    public interface StoreObserver {

        /// A group of records was written and synced.
        ///
        /// @param nanos duration of the write and the sync
        void synced(int records, long nanos);

        /// A read from the disk failed and will be repeated.
        default void readFailed() {}
    }

    private DurableStore() {}
}
