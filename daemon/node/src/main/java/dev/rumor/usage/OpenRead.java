package dev.rumor.usage;

import java.util.List;
import java.util.function.Supplier;

/// A watcher or a blocked query. The limits for connections also limit the number of these objects.
final class OpenRead {

    /// The rights of the client can change.
    final Supplier<List<Interest>> interests;

    /// Whether the client has received all values, and waits for a change.
    volatile boolean isWaiting;

    OpenRead(Supplier<List<Interest>> interests, boolean isWaiting) {
        this.interests = interests;
        this.isWaiting = isWaiting;
    }
}
