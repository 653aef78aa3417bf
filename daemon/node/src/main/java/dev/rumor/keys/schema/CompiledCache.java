package dev.rumor.keys.schema;

import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/// Keeps the compiled forms of the most recently used texts, up to a total size. Any thread can use it.
final class CompiledCache<T> {
    private record Entry<T>(T compiled, long bytes) {}

    private final LinkedHashMap<String, Entry<T>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxBytes;
    private long totalBytes;

    CompiledCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized @Nullable T get(String text) {
        Entry<T> entry = entries.get(text);
        return entry == null ? null : entry.compiled();
    }

    synchronized void put(String text, T compiled, long bytes) {
        remove(text);
        if (bytes <= maxBytes) {
            entries.put(text, new Entry<>(compiled, bytes));
            totalBytes += bytes;
        }
        while (totalBytes > maxBytes) {
            remove(entries.firstEntry().getKey());
        }
    }

    synchronized void remove(String text) {
        Entry<T> removed = entries.remove(text);
        totalBytes -= removed == null ? 0 : removed.bytes();
    }
}
