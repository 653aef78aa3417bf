package dev.rumor.state.entry;

import org.jspecify.annotations.NullMarked;

/// The size of a map at one moment, and its limits.
///
/// @param keys see [Limits#maxKeys]
/// @param bytes see [Limits#maxBytes]
/// @param memory see [KeyEntry#memory]
/// @param capacity the smallest capacity that limits the writes of this node
/// @param limitedBy the member that has this capacity; empty for this node
/// @param neededMemory 0 if this node can hold the keys of its cluster. Otherwise they need at least this memory
@NullMarked
public record MapUsage(
        Limits limits, int keys, long bytes, long memory, long capacity, String limitedBy, long neededMemory) {

    public boolean isTooSmall() {
        return neededMemory > 0;
    }
}
