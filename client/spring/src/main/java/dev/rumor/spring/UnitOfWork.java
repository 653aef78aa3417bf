package dev.rumor.spring;

import dev.rumor.client.caches.ProcessCache;
import org.jspecify.annotations.Nullable;

/// The request or the outermost transaction of a thread. Its snapshots and persistence contexts are not older than it.
///
/// @param began a [moment][ProcessCache#moment]
record UnitOfWork(Object owner, long began) {

    private static final ThreadLocal<@Nullable UnitOfWork> CURRENT = new ThreadLocal<>();

    static @Nullable UnitOfWork current() {
        return CURRENT.get();
    }

    /// Does nothing if the thread can already have old data.
    static void begin(Object owner) {
        if (!Transactions.canReadOldData()) {
            CURRENT.set(new UnitOfWork(owner, ProcessCache.moment()));
        }
    }

    static void end(Object owner) {
        UnitOfWork current = CURRENT.get();
        if (current != null && current.owner == owner) {
            CURRENT.remove();
        }
    }
}
