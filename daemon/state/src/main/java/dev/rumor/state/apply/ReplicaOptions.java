package dev.rumor.state.apply;

import dev.rumor.state.entry.Limits;
import dev.rumor.state.history.StoredHistory;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The settings of a replica.
///
/// @param hideAfter values with the lifetime [Lifetime#WHILE_UP] are hidden when their writer is unreachable for
///     this time
/// @param mustJoin whether the node has seeds, and is not declared the first of its cluster
/// @param isTransient whether the node leaves the cluster whenever it stops
/// @param verifiesCopies whether a second member must confirm a copied map. This requires that the names of members
///     are authenticated
/// @param keptRemovals the map keeps the progress of this many removed origins, and of those that have a log
/// @param isDurable whether the store survives a restart. Otherwise, it holds only the history
/// @param reportsRecords whether the host needs [ReplicaEffect.Applied]
@NullMarked
public record ReplicaOptions(
        Limits limits,
        Duration hideAfter,
        boolean mustJoin,
        boolean isTransient,
        boolean verifiesCopies,
        int keptRemovals,
        boolean isDurable,
        StoredHistory.Options history,
        boolean reportsRecords) {}
