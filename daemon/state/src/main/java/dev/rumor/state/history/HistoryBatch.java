package dev.rumor.state.history;

import dev.rumor.state.entry.KeyEntry;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The revisions that the store does not contain yet.
public final class HistoryBatch {

    private final TreeMap<String, Revisions> keys = new TreeMap<>();
    private final int values;
    private long memory;

    /// @param values the most changes of one key in the store
    public HistoryBatch(int values) {
        // The oldest change of a batch can equal the stored value. Both would look like one run, although the batch
        // has dropped changes between them. With one more change, the limit of the store removes that run.
        this.values = values == Integer.MAX_VALUE ? values : values + 1;
    }

    public long memory() {
        return memory;
    }

    NavigableMap<String, Revisions> keys() {
        return keys;
    }

    /// The store lacks the current value of a key, so it is added when a write may replace it.
    ///
    /// @param before the entry of the map
    public void add(String name, @Nullable KeyEntry before, Revision write) {
        Revisions key = keys.computeIfAbsent(name, Revisions::new);
        if (before != null && (key.all().isEmpty() || !key.all().getLast().isWrite(before.version()))) {
            memory += key.add(Revision.of(before));
        }
        memory += key.add(write) - key.keepChanges(values);
    }

    /// Copies the revisions of the selected keys, which begin at `from`.
    void addAll(HistoryBatch other, String from, Predicate<String> selection) {
        other.keys.tailMap(from).values().stream()
                .takeWhile(key -> selection.test(key.key()))
                .forEach(key -> key.all().forEach(each -> add(key.key(), null, each)));
    }
}
