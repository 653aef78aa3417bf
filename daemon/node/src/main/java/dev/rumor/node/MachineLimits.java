package dev.rumor.node;

import dev.rumor.host.KeyMemory;
import dev.rumor.keys.history.HistoryOptions;
import dev.rumor.state.entry.Limits;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/// Derives the limits that the settings leave open from the heap and the disk.
@NullMarked
final class MachineLimits {

    private MachineLimits() {}

    static Limits keys(NodeConfig config, long heapBytes) {
        boolean isEphemeral = config.dataDir().isEmpty();
        long available = KeyMemory.maxMemory(heapBytes, isEphemeral);
        long derived = KeyMemory.capacity(heapBytes, isEphemeral);
        long maxBytes = config.get(NodeSettings.MAX_KEYS_BYTES);
        // An explicit --max-keys-bytes raises the capacity, but not above the memory that the heap offers.
        long wanted = config.isSet(NodeSettings.MAX_KEYS_BYTES) ? Math.min(maxBytes, available / 9 * 8) : 0;
        long capacity = config.find(NodeSettings.KEY_CAPACITY).orElse(Math.max(derived, wanted));
        return new Limits(
                config.get(NodeSettings.MAX_KEYS),
                maxBytes,
                config.maxPayload(),
                capacity,
                Math.max(capacity + capacity / 8, Math.min(2 * capacity, available)),
                config.get(NodeSettings.IGNORE_CAPACITY_OF),
                Math.max(0, derived - capacity));
    }

    static HistoryOptions history(NodeConfig config, long heapBytes) {
        long derived = Math.min(64 << 20, config.dataDir().isEmpty() ? heapBytes / 64 : Long.MAX_VALUE);
        return new HistoryOptions(
                config.dataDir(),
                config.get(NodeSettings.HISTORY_VALUES),
                config.find(NodeSettings.HISTORY_SIZE).orElse(derived),
                config.get(NodeSettings.LOG_CHANGES),
                LoggerFactory.getLogger("rumor." + config.name()));
    }

    static LongSupplier diskCapacity(NodeConfig config) {
        return config.dataDir().isEmpty() || config.isSet(NodeSettings.KEY_CAPACITY)
                ? () -> Limits.UNLIMITED
                : new DiskCapacity(config.dataDir().get(), config.get(NodeSettings.RETAIN_HARD));
    }

    /// Reduces the default size of the log on a small heap. The index of a log with small records needs up to a
    /// quarter of its size, and a log in memory up to twice its size.
    ///
    /// A directory with a larger log keeps the normal default, so that an upgrade deletes no records.
    static NodeConfig withLogForHeap(NodeConfig config, long heapBytes) {
        long bytes = heapBytes / (config.dataDir().isEmpty() ? 8 : 2);
        Optional<Long> stored = config.dataDir().map(path -> DiskCapacity.fileBytes(path, ".seg"));
        if (config.isSet(NodeSettings.RETAIN_BYTES)
                || config.isSet(NodeSettings.RETAIN_HARD)
                || bytes >= config.get(NodeSettings.RETAIN_BYTES)
                || stored.orElse(0L) > bytes + bytes / 4) {
            return config;
        }
        return config.with(NodeSettings.RETAIN_BYTES, bytes).with(NodeSettings.RETAIN_HARD, 2 * bytes);
    }
}
