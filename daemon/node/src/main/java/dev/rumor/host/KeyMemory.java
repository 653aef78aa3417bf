package dev.rumor.host;

import dev.rumor.client.text.Quantity;
import dev.rumor.state.entry.MapUsage;
import org.jspecify.annotations.NullMarked;

/// The part of a heap that keys can use.
///
/// The *capacity* is half of it. The other half is for members that write at the same time, for a copy that waits
/// for confirmation, and for old snapshots.
@NullMarked
public final class KeyMemory {

    /// The program itself, and the buffers of a fixed size.
    private static final long FIXED_BYTES = 32 << 20;

    /// The rest is for the index of the log, for buffers, and for the garbage collector.
    private static final double SHARE = 0.7;

    private static final long MIB = 1 << 20;

    private KeyMemory() {}

    /// @param isEphemeral whether the log is in the heap too
    public static long maxMemory(long heapBytes, boolean isEphemeral) {
        long bytes = Math.max(heapBytes / 8, (long) (heapBytes * SHARE) - FIXED_BYTES);
        return isEphemeral ? bytes / 2 : bytes;
    }

    public static long capacity(long heapBytes, boolean isEphemeral) {
        long bytes = maxMemory(heapBytes, isEphemeral) / 2;
        return bytes < MIB ? bytes : bytes / MIB * MIB;
    }

    /// The heap in MiB whose capacity is at least this memory.
    private static long neededHeapMib(long memory, boolean isEphemeral) {
        return (long) Math.ceil(((isEphemeral ? 4 : 2) * (memory + MIB) + FIXED_BYTES) / SHARE / MIB);
    }

    /// Returns an empty string if the node can hold the keys.
    public static String describeProblem(MapUsage usage, boolean isEphemeral) {
        if (!usage.isTooSmall()) {
            return "";
        }
        long heap = Runtime.getRuntime().maxMemory();
        long neededMib = neededHeapMib(usage.neededMemory(), isEphemeral);
        String solution = heap / MIB >= neededMib
                ? "a higher --key-capacity"
                : "a heap of at least " + neededMib + " MiB (-Xmx" + neededMib + "m)";
        return "this node is too small for the keys of its cluster: they need at least "
                + Quantity.bytes(usage.neededMemory()) + " of memory, and it can hold "
                + Quantity.bytes(usage.limits().maxMemory()) + "; delete keys, or restart it with " + solution;
    }
}
