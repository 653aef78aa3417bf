package dev.rumor.storage;

import org.jspecify.annotations.NullMarked;

/// Receives measurements of the record log on the event loop.
@NullMarked
@FunctionalInterface
public interface StoreObserver {

    /// A group of records was written and synced.
    ///
    /// @param nanos duration of the write and the sync
    void synced(int records, long nanos);

    /// A read from the disk failed and will be repeated.
    default void readFailed() {}
}
