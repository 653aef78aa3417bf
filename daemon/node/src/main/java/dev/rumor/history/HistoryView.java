package dev.rumor.history;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.history.HistorySource;
import dev.rumor.state.map.Snapshot;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Joins the history of a key or a prefix with the map of the same moment. It is valid during one query.
public final class HistoryView {

    private final Predicate<String> selection;
    private final Revisions.Source history;
    private final Iterator<KeyEntry> entries;
    private final int values;
    private final long horizon;
    private final long storeHorizon;
    private @Nullable Revisions nextStored;
    private @Nullable KeyEntry nextEntry;

    HistoryView(String key, boolean isPrefix, Snapshot map, List<Revisions> unwritten, HistoryStore store)
            throws IOException {
        this.selection = isPrefix ? each -> each.startsWith(key) : key::equals;
        this.history = store.read(key, unwritten);
        this.entries = HistorySource.of(map, key).iterator();
        this.values = store.values();
        // The map itself still has each key that was deleted later.
        this.horizon = Math.min(store.horizon(), HistorySource.removedTimestamp(map) >>> Run.CLOCK_COUNTER_BITS);
        this.storeHorizon = store.horizon();
        this.nextStored = history.next();
        this.nextEntry = entries.hasNext() ? entries.next() : null;
    }

    /// The view can lack keys that were deleted before this time; 0 if it lacks none.
    long horizon() {
        return horizon;
    }

    /// Returns the keys in their order, and then null.
    @Nullable
    KeyTimeline next() throws IOException {
        Revisions key = nextStored;
        KeyEntry entry = nextEntry;
        if (entry != null && (key == null || entry.key().compareTo(key.key()) < 0)) {
            key = new Revisions(entry.key());
        } else {
            nextStored = history.next();
        }
        if (key == null || !selection.test(key.key())) {
            return null;
        }
        if (entry != null && entry.key().equals(key.key())) {
            key.add(Revision.of(entry));
            nextEntry = entries.hasNext() ? entries.next() : null;
        } else {
            entry = null;
        }
        key.keepNewest(values);
        return new KeyTimeline(key.key(), key.ranked(entry), entry, storeHorizon, horizon);
    }
}
