package dev.rumor.history;

import dev.rumor.state.entry.KeyEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The revisions that no file contains yet. The event loop fills a batch, and then passes it to the worker.
final class HistoryBatch {

    private static final class Key {
        final Revisions revisions;

        /// Whether the map shows the value of the last revision.
        boolean isCurrent;

        Key(String name) {
            this.revisions = new Revisions(name);
        }
    }

    private final Map<String, Key> keys = new LinkedHashMap<>();
    private final int values;
    private long memory;

    /// @param values the most revisions of one key
    HistoryBatch(int values) {
        this.values = values;
    }

    long memory() {
        return memory;
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /// The files lack the current value of a key, so it is added when a write may replace it.
    ///
    /// @param before the entry of the map
    void add(String name, @Nullable KeyEntry before, Revision write) {
        Key key = keys.computeIfAbsent(name, Key::new);
        if (before != null && !endsWith(key, before)) {
            add(key, Revision.of(before));
        }
        add(key, write);
        key.isCurrent = isCurrent(key, before);
    }

    /// Adds a change of the map that has no record.
    void add(KeyEntry before, KeyEntry after) {
        Key key = keys.computeIfAbsent(after.key(), Key::new);
        add(key, Revision.of(before));
        add(key, Revision.of(after));
    }

    private void add(Key key, Revision revision) {
        memory += key.revisions.add(revision) - key.revisions.keepNewest(values);
    }

    /// The map now has this entry.
    void changed(KeyEntry entry) {
        Key key = keys.get(entry.key());
        if (key != null) {
            key.isCurrent = isCurrent(key, entry);
        }
    }

    private static boolean isCurrent(Key key, @Nullable KeyEntry entry) {
        return entry != null && entry.isVisible() && endsWith(key, entry);
    }

    private static boolean endsWith(Key key, KeyEntry entry) {
        List<Revision> all = key.revisions.all();
        return !all.isEmpty() && all.getLast().isWrite(entry.version());
    }

    Stream<Revisions> select(String name, boolean isPrefix) {
        Stream<Key> candidates = isPrefix ? keys.values().stream() : Stream.ofNullable(keys.get(name));
        return candidates.map(each -> each.revisions).filter(each -> each.key().startsWith(name));
    }

    /// Returns the content of a file: sorted, and without the current values.
    List<Revisions> finish() {
        List<Revisions> sorted = new ArrayList<>(keys.size());
        for (Key each : keys.values()) {
            if (each.isCurrent) {
                each.revisions.removeValue(each.revisions.all().size() - 1);
            }
            sorted.add(each.revisions);
        }
        sorted.sort(Comparator.comparing(Revisions::key));
        return sorted;
    }
}
