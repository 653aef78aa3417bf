package dev.rumor.protocol.presence;

import dev.rumor.protocol.log.Origin;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Replaces the failure detector of one node in a simulation, which knows all faults. A daemon has no such knowledge.
@NullMarked
@FunctionalInterface
public interface FailureOracle {

    /// The other members that are down or cut off from this node. It can connect to all remaining ones directly.
    ///
    /// The node asks after each event, so this returns the same set until the answer changes. The set itself never
    /// changes, and has a deterministic order.
    Set<Origin> unreachable();
}
