package dev.rumor.state.history;

import dev.rumor.state.history.HistoryShare.Group;
import dev.rumor.state.history.HistoryShare.Place;
import java.util.ArrayList;
import java.util.List;

/// Chooses the revisions that a full history keeps. It reads all keys three times: it finds the large folders,
/// [counts][#count] their revisions, and then [shrinks][#shrink] each key.
///
/// The previous value of each key, older values, the names of deleted keys, and the authors of current values have
/// separate [shares][HistoryShare], so that an import of many new keys removes no earlier value. The age of a value
/// begins when it is replaced.
final class HistoryShrinker {

    /// Revisions of a key that remain together or not at all.
    ///
    /// @param first the index of the oldest one
    private record Part(HistoryShare share, Place place, int first, long bytes) {}

    private final HistoryShare previous = new HistoryShare();
    private final HistoryShare older = new HistoryShare();
    private final HistoryShare deleted = new HistoryShare();
    private final HistoryShare current = new HistoryShare();

    // The newest revisions of the keys with earlier values, which change their share when they lose these values.
    private final HistoryShare laterDeleted = new HistoryShare();
    private final HistoryShare laterCurrent = new HistoryShare();

    private final LargeFolders folders;
    private final long now;
    private long horizon;
    private long countedBytes;
    private boolean hasFolders;
    private boolean isDivided;

    /// Where the current pass continues.
    String nextKey = "";

    HistoryShrinker(long nowMillis, long historyBytes) {
        this.folders = new LargeFolders(historyBytes);
        this.now = nowMillis;
    }

    private Place place(Group group, Revision successor) {
        return Place.of(group, now - successor.millis());
    }

    private static boolean isCurrent(Revision newest) {
        return newest.isMissing() && newest.lifetime().isPermanent();
    }

    /// The newest part comes first, and has all that a revert to the previous value needs.
    private List<Part> parts(Revisions key) {
        List<Revision> all = key.all();
        List<Part> parts = new ArrayList<>();
        if (all.size() == 1 && !all.getLast().hasValue()) {
            return parts;
        }
        String folder = folders.of(key.key());
        Revision successor = all.getLast();
        int largest = 0; // a small value cannot remain without the larger ones that follow it
        boolean hasValue = false;
        long bytes = 0;
        for (int k = all.size() - 1; k >= 0; k--) {
            Revision each = all.get(k);
            largest = Math.max(largest, each.value().length());
            hasValue |= each.hasValue();
            bytes += each.size(key.key());
            if (k == 0 || hasValue && !each.isRepeat()) {
                parts.add(new Part(
                        parts.isEmpty() ? previous : older, place(Group.of(folder, largest), successor), k, bytes));
                successor = each;
                bytes = 0;
            }
        }
        return parts;
    }

    long countedBytes() {
        return countedBytes;
    }

    boolean isDivided() {
        return isDivided;
    }

    boolean hasFolders() {
        return hasFolders;
    }

    /// @param page empty after the last key
    void findFolders(List<Revisions> page) {
        page.forEach(key -> folders.add(key.key(), key.size()));
        if (page.isEmpty()) {
            folders.finish();
            hasFolders = true;
        }
    }

    void count(Revisions key) {
        countedBytes += key.size();
        Repeats.compact(key.all());
        List<Part> parts = parts(key);
        parts.forEach(each -> each.share().add(each.place(), each.bytes()));
        Revision newest = key.all().getLast();
        long bytes = newest.withoutValue().size(key.key());
        if (parts.isEmpty()) {
            (isCurrent(newest) ? current : deleted).add(place(Group.NAMES, newest), bytes);
        } else {
            (isCurrent(newest) ? laterCurrent : laterDeleted)
                    .add(parts.getFirst().place(), bytes);
        }
    }

    /// The shares leave room for new revisions, so that the history does not shrink again at once.
    void divide(long maxBytes) {
        isDivided = true;
        // Deleted keys can fill the first share for ever, so the second one has a minimum.
        older.limit(Math.max(previous.limit(maxBytes / 2), maxBytes / 16));
        deleted.addWhereLost(laterDeleted, previous);
        current.addWhereLost(laterCurrent, previous);
        deleted.limit(maxBytes / 16);
        current.limit(maxBytes / 16);
    }

    void shrink(Revisions key) {
        Repeats.compact(key.all());
        Revision newest = key.all().getLast();
        int first = key.all().size();
        for (Part each : parts(key)) {
            if (!each.share().take(each.place(), each.bytes())) {
                break;
            }
            first = each.first();
        }
        int kept = key.all().size() - first;
        horizon = Math.max(horizon, key.lastRecreation(first));
        key.keepNewest(Math.max(1, kept));
        if (kept == 0) {
            key.removeValue(0);
            if (!(isCurrent(newest) ? current : deleted).take(place(Group.NAMES, newest), key.size())) {
                key.keepNewest(0);
                horizon = isCurrent(newest) ? horizon : Math.max(horizon, newest.millis());
            }
        }
    }

    /// The time up to which deletions may have left no trace, or 0.
    long horizon() {
        return horizon;
    }
}
