package dev.rumor.consul.query;

import dev.rumor.client.ErrorCode;
import dev.rumor.http.HttpError;
import java.lang.ref.WeakReference;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps encoded results while their data is unchanged, and drops the least recently used ones above a size. A
/// worker thread filters and encodes, once for all clients with the same question.
public final class ResultCache {

    /// Covers the entry and its key, apart from the text of the parameters.
    private static final int ENTRY_BYTES = 1024;

    /// A computation continues when its client disconnects, so the connections do not limit their number.
    private static final int MAX_PENDING = 16_384;

    private static final class Entry {
        /// Weak, so that a forgotten entry does not keep an outdated catalogue.
        final WeakReference<Object> source;
        final CompletableFuture<QueryResult> result;
        long bytes;

        Entry(Object source, CompletableFuture<QueryResult> result) {
            this.source = new WeakReference<>(source);
            this.result = result;
        }
    }

    private final long maxBytes;
    private final LinkedHashMap<Object, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;
    private int pending;

    public ResultCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// @param source immutable; the result is computed again when this is another object
    public synchronized CompletableFuture<QueryResult> get(
            Object key, Object source, Supplier<CompletableFuture<QueryResult>> compute) {
        Entry known = entries.get(key);
        if (known != null && known.source.refersTo(source)) {
            return known.result.copy();
        }
        if (pending >= MAX_PENDING) {
            throw new HttpError(ErrorCode.OVERLOADED, MAX_PENDING + " reads of the catalogue are waiting; retry later");
        }
        pending++;
        bytes -= known == null ? 0 : known.bytes;
        Entry entry = new Entry(source, compute.get());
        entries.put(key, entry);
        return entry.result
                .whenComplete((result, _) -> completed(key, entry, result))
                .copy();
    }

    private synchronized void completed(Object key, Entry entry, @Nullable QueryResult result) {
        pending--;
        if (result == null || result.body().length > maxBytes) {
            entries.remove(key, entry);
        } else if (entries.get(key) == entry) {
            entry.bytes = ENTRY_BYTES + 2L * key.toString().length() + result.body().length;
            bytes += entry.bytes;
            for (Iterator<Entry> oldest = entries.values().iterator(); bytes > maxBytes; oldest.remove()) {
                bytes -= oldest.next().bytes;
            }
        }
    }
}
