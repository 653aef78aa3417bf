package dev.rumor.client;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// How far clients can rely on the keys of a node.
///
/// @param synchronised whether the node has ever had the keys of its cluster
/// @param outOfContact for how long no member is connected; empty if one is, or if the node is a cluster of its own
/// @param clockOffsets how far the clock of each connected member is ahead of the clock of this node, by name
/// @param absentFor for how long this node has known that a member is absent, by name
@NullMarked
public record Health(
        boolean synchronised,
        Optional<Duration> outOfContact,
        Map<String, Duration> clockOffsets,
        Map<String, Duration> absentFor,
        Keys keys) {

    /// Whether at least half of the members are absent, see [ServiceInstance#isPresumedHealthy].
    ///
    /// @param members see [Status#members]
    public boolean isIsolated(int members) {
        return !absentFor.isEmpty() && 2 * absentFor.size() >= members;
    }

    /// The keys of the node, and their limits.
    ///
    /// @param count the number of keys, without deleted ones
    /// @param maxCount the setting `--max-keys`
    /// @param bytes the size of all keys and values, including deleted keys that the node still remembers
    /// @param maxBytes the setting `--max-keys-bytes`
    /// @param memory the heap that the keys occupy. Large values occupy more than their size
    /// @param capacity the node refuses writes that raise `memory` above this value
    /// @param limitedBy the member that has this capacity; can be the node itself
    /// @param problem empty unless the node cannot hold the keys of its cluster; then a sentence with the solution
    public record Keys(
            long count,
            long maxCount,
            long bytes,
            long maxBytes,
            long memory,
            long capacity,
            String limitedBy,
            String problem) {}
}
