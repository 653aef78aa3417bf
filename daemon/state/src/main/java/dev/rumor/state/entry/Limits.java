package dev.rumor.state.entry;

import java.util.List;

/// The limits of a map. All except `maxMemory` apply only to local writes, because all maps must be equal. Nodes
/// that write at the same time can therefore exceed them.
///
/// @param maxKeys number of keys, without deleted ones
/// @param maxBytes size of all keys and values, with about 400 bytes for each key and 330 for each tombstone
/// @param maxValueBytes size of a value
/// @param capacity writers keep the [memory][KeyEntry#memory] of the map below this value, see `MemberHeaps`
/// @param maxMemory this node applies no change that raises the memory above this value, see [MemoryShortage]
/// @param ignoredMembers the names of the members whose capacity does not limit local writes
/// @param spare the capacity that the heap offers above an explicit `capacity`, see [#withDerived]
public record Limits(
        int maxKeys,
        long maxBytes,
        int maxValueBytes,
        long capacity,
        long maxMemory,
        List<String> ignoredMembers,
        long spare) {

    /// Sums of a few such values do not overflow.
    public static final long UNLIMITED = 1L << 60;

    public Limits {
        ignoredMembers = List.copyOf(ignoredMembers);
    }

    /// The heap has no spare capacity.
    public Limits(
            int maxKeys, long maxBytes, int maxValueBytes, long capacity, long maxMemory, List<String> ignoredMembers) {
        this(maxKeys, maxBytes, maxValueBytes, capacity, maxMemory, ignoredMembers, 0);
    }

    /// The memory has no limit.
    public Limits(int maxKeys, long maxBytes, int maxValueBytes) {
        this(maxKeys, maxBytes, maxValueBytes, UNLIMITED, UNLIMITED, List.of());
    }

    /// The limits for a map with this [derived memory][KeyEntry#derivedMemory]. It uses an explicit capacity only when
    /// the rest of the heap is full.
    public Limits withDerived(long derived) {
        return spare == 0
                ? this
                : new Limits(
                        maxKeys,
                        maxBytes,
                        maxValueBytes,
                        capacity + Math.min(derived, spare),
                        maxMemory + Math.min(derived, 2 * spare),
                        ignoredMembers);
    }

    /// The deletions of other members can exceed `maxMemory` by this much.
    public static long tombstoneReserve(long maxMemory) {
        return maxMemory / 32;
    }

    /// The writes of this node and the last part of a copy can exceed `maxMemory` up to this value. A node must be
    /// able to load such a map.
    public long maxOwnMemory(long derived) {
        long memory = withDerived(derived).maxMemory;
        return memory + memory / 16;
    }
}
