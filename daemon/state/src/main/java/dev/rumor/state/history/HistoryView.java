package dev.rumor.state.history;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.Snapshot;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Joins the history of a key or a prefix with the map. It is valid during one query, and reads a page of keys at a
/// time. The history and the entry of each key come from the same moment.
public final class HistoryView {

    private static final int PAGE_KEYS = 1_000;

    private final StoredHistory history;
    private final Predicate<String> selection;
    private final Runnable pause;
    private Iterator<KeyTimeline> page;

    /// The first key of the next page, or null.
    private @Nullable String next;

    private long horizon;

    HistoryView(StoredHistory history, String key, boolean isPrefix, Runnable pause) {
        this.history = history;
        this.selection = selection(key, isPrefix);
        this.pause = pause;
        this.page = read(key);
    }

    static Predicate<String> selection(String key, boolean isPrefix) {
        return isPrefix ? each -> each.startsWith(key) : key::equals;
    }

    /// The view can lack keys that were deleted before this time; 0 if it lacks none.
    public long horizon() {
        return horizon;
    }

    /// Continues with this key of the prefix, or with the next one.
    public void skipTo(String key) {
        page = read(key);
    }

    /// Returns the keys in their order, and then null.
    public @Nullable KeyTimeline next() {
        while (!page.hasNext() && next != null) {
            pause.run();
            page = read(next);
        }
        return page.hasNext() ? page.next() : null;
    }

    private Iterator<KeyTimeline> read(String from) {
        HistoryState state = history.queried();
        Entries entries = state.map().entries();
        long gapEnd = history.horizon();
        // The map itself still has each key that was deleted later.
        horizon = Math.min(gapEnd, state.map().removedTimestamp() >>> Run.CLOCK_COUNTER_BITS);

        int end = entries.countBefore(from) + PAGE_KEYS;
        next = end < entries.size() ? entries.at(end).key() : null;
        List<Revisions> stored = history.rows().page(from, this::isInPage);
        if (!stored.isEmpty()) { // further rows can precede the next entry
            next = stored.getLast().key() + '\0';
        }
        HistoryBatch all = new HistoryBatch(Integer.MAX_VALUE);
        all.addAll(history.unsaved(), from, this::isInPage);
        all.addAll(state.unsaved(), from, this::isInPage);
        for (Revisions key : stored) {
            Revisions unsaved = all.keys().put(key.key(), key);
            if (unsaved != null) {
                key.addAll(unsaved, history.values());
            }
        }
        all.keys().values().forEach(state.purges()::applyTo);
        entries.stream("", from)
                .takeWhile(entry -> isInPage(entry.key()))
                .filter(entry -> !SystemKeys.contains(entry.key()))
                .forEach(entry -> all.add(entry.key(), null, Revision.of(entry)));
        next = next != null && selection.test(next) ? next : null;

        List<KeyTimeline> timelines = new ArrayList<>();
        for (Revisions key : all.keys().values()) {
            KeyEntry entry = winner(key, state.map());
            key.keepChanges(history.values());
            Repeats.expand(key.all(), each -> state.purges().covers(key.key(), each.timestamp()));
            timelines.add(new KeyTimeline(key.key(), key.ranked(entry), entry, gapEnd, horizon));
        }
        return timelines.iterator();
    }

    /// The entry of the map, unless it is the tombstone of an older write that stands for a later deletion.
    private static @Nullable KeyEntry winner(Revisions key, Snapshot map) {
        KeyEntry entry = map.entries().get(key.key());
        if (entry == null || !entry.isTombstone()) {
            return entry;
        }
        // Only a ranked write can have lost against an older tombstone.
        boolean isDeletedLater = entry.isCopiedDeletion() || map.deletions().timestampOf(key.key()) > entry.timestamp();
        boolean isOutdated = key.all().stream()
                .anyMatch(each -> each.timestamp() > entry.timestamp() && (isDeletedLater || !each.isOfRollout()));
        return isOutdated ? null : entry;
    }

    private boolean isInPage(String key) {
        return selection.test(key) && (next == null || key.compareTo(next) < 0);
    }
}
