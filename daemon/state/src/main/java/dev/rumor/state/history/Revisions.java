package dev.rumor.state.history;

import dev.rumor.state.entry.KeyEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The known writes of a key. They can be added in any order, and more than once.
///
/// @param all mutable, the oldest first
record Revisions(String key, List<Revision> all) {

    /// The heap for a revision and its share of the collections, without texts and value.
    private static final int OVERHEAD_BYTES = 280;

    Revisions(String key) {
        this(key, new ArrayList<>(2));
    }

    Revisions copy() {
        return new Revisions(key, new ArrayList<>(all));
    }

    /// Returns the added memory.
    long add(Revision added) {
        int index = all.size();
        for (int k = index - 1; k >= 0 && all.get(k).timestamp() >= added.timestamp(); k--) {
            Revision known = all.get(k);
            if (known.isWrite(added.version())) {
                all.set(k, known.merge(added));
                if (!known.hasValue() && added.hasValue()) {
                    Repeats.valueFound(all, k);
                }
                return memory(all.get(k)) - memory(known);
            }
            index = known.version().compareTo(added.version()) > 0 ? k : index;
        }
        // The removed writes can also precede a write that arrives late.
        boolean precedesRemoval = index == 0 && !all.isEmpty() && all.getFirst().past() == Revision.Past.REMOVED;
        all.add(index, precedesRemoval ? added.asOldest() : added);
        Repeats.inserted(all, index);
        return memory(added);
    }

    /// Adds unsaved writes to stored ones. If these have reached their limit of changes, older writes stay out: an
    /// identical one would extend the oldest run over the changes that the limit has removed.
    void addAll(Revisions unsaved, int limit) {
        if (all.isEmpty()) {
            unsaved.all.forEach(this::add);
            return;
        }
        long changes = 1 + all.stream().skip(1).filter(each -> !each.isRepeat()).count();
        long oldest = changes < limit ? 0 : all.getFirst().timestamp();
        unsaved.all.forEach(this::add);
        keepNewestAndRestored(
                (int) all.stream().filter(each -> each.timestamp() >= oldest).count());
    }

    /// Keeps this many changes, and all repeats among this many writes. Returns the freed memory.
    long keepChanges(int count) {
        if (all.size() <= count) {
            return 0;
        }
        long before = memory();
        Repeats.omit(all, Math.max(1, count));
        int first = all.size();
        for (int changes = 0; first > 0 && changes < count; first--) {
            changes += all.get(first - 1).isRepeat() ? 0 : 1;
        }
        keepNewestAndRestored(all.size() - first);
        return before - memory();
    }

    /// A late write can be the current value of a deleted key, although all other revisions are newer.
    private void keepNewestAndRestored(int count) {
        int late = all.size() - 1;
        while (late >= 0 && !all.get(late).isLate()) {
            late--;
        }
        boolean isDropped = count > 0 && late >= 0 && late < all.size() - count;
        Revision restored = isDropped && all.getLast().isDeletion() ? all.get(late) : null;
        keepNewest(count);
        if (restored != null) {
            all.set(0, all.getFirst().withRepeat(false));
            all.addFirst(restored.asOldest().withRepeat(false));
        }
    }

    void keepNewest(int count) {
        if (all.size() > count) {
            if (count > 0) {
                all.set(all.size() - count, all.get(all.size() - count).asOldest());
            }
            all.subList(0, all.size() - count).clear();
        }
    }

    /// The time of the last of these oldest revisions that has created the key again, or 0. If the history drops
    /// it, and reads its record again after a restart, it looks like the first write of the key.
    ///
    /// The mark of the very oldest revision does not count if the revision that remains takes it over.
    long lastRecreation(int oldest) {
        boolean isMarkKept = oldest < all.size() && all.get(oldest).asOldest().past() == Revision.Past.REMOVED;
        long millis = 0;
        for (int k = isMarkKept ? 1 : 0; k < oldest; k++) {
            Revision each = all.get(k);
            if (each.past() == Revision.Past.REMOVED || k > 0 && each.past() == Revision.Past.CREATED) {
                millis = Math.max(millis, each.millis());
            }
        }
        return millis;
    }

    /// The order in which the map ranks the writes: a rollout precedes the plain writes that it has not seen.
    ///
    /// @param current the entry of the map, which has won against all others
    List<Revision> ranked(@Nullable KeyEntry current) {
        List<Revision> ranked = new ArrayList<>(all.size());
        for (Revision each : all) {
            int index = ranked.size();
            while (each.isOfRollout() && index > 0 && isUnseen(ranked.get(index - 1), each)) {
                index--;
            }
            ranked.add(index, each);
        }
        for (int k = 0; current != null && k < ranked.size() - 1; k++) {
            if (ranked.get(k).isWrite(current.version())) {
                ranked.add(ranked.remove(k));
            }
        }
        return ranked;
    }

    private static boolean isUnseen(Revision other, Revision ofRollout) {
        return !other.isOfRollout()
                && ofRollout.past() != Revision.Past.UNKNOWN
                && other.timestamp() > ofRollout.earlier();
    }

    long size() {
        long sum = 0;
        for (Revision each : all) {
            sum += each.size(key);
        }
        return sum;
    }

    void removeValue(int index) {
        all.set(index, all.get(index).withoutValue());
    }

    private long memory() {
        long sum = 0;
        for (Revision each : all) {
            sum += memory(each);
        }
        return sum;
    }

    private long memory(Revision revision) {
        long texts =
                key.length() + revision.author().length() + revision.message().length();
        return OVERHEAD_BYTES + 2 * texts + revision.value().length();
    }
}
