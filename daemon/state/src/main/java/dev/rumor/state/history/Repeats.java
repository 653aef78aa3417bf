package dev.rumor.state.history;

import dev.rumor.state.history.Revision.Past;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Finds and shortens the runs of identical writes among the revisions of a key.
///
/// The first write of a run states when the value has changed, and the next change names the last one, so both remain.
@NullMarked
final class Repeats {

    private Repeats() {}

    /// Compares a new revision with its neighbours. The result is stored, so that the limits read no large value.
    static void inserted(List<Revision> all, int index) {
        boolean isInRun =
                index > 0 && index + 1 < all.size() && all.get(index + 1).isRepeat();
        boolean followsSame = repeats(all, index);
        boolean precedesSame = repeats(all, index + 1);
        // One neighbour in a run can lack its value.
        boolean joinsRun =
                isInRun && (followsSame || precedesSame) && !all.get(index).isOfRollout();
        all.set(index, all.get(index).withRepeat(followsSame || joinsRun));
        if (index + 1 < all.size()) {
            all.set(index + 1, all.get(index + 1).withRepeat(precedesSame || joinsRun));
        }
    }

    /// Makes the comparisons that were impossible while this revision lacked its value.
    static void valueFound(List<Revision> all, int index) {
        for (int k = index; k < Math.min(index + 2, all.size()); k++) {
            all.set(k, all.get(k).withRepeat(all.get(k).isRepeat() || repeats(all, k)));
        }
    }

    /// The write of a rollout is never a repeat, because [Revisions#ranked] can move it.
    private static boolean repeats(List<Revision> all, int index) {
        try {
            return index > 0
                    && index < all.size()
                    && !all.get(index).isOfRollout()
                    && all.get(index).hasSameValue(all.get(index - 1));
        } catch (HistoryRows.ValueGoneException gone) {
            return false;
        }
    }

    /// Removes inner writes of runs, except among the newest revisions. Of a run with gaps, only the part after its
    /// last gap remains known, so at most three of its writes remain.
    static void omit(List<Revision> all, int newest) {
        for (int k = all.size() - newest - 1; k > 0; k--) {
            Revision before = all.get(k - 1);
            Revision inner = all.get(k);
            Revision next = all.get(k + 1);
            if (!inner.isRepeat() || !next.isRepeat()) {
                continue;
            }
            if (!isContinuous(all, k + 1)) {
                all.set(k + 1, next.withPast(Past.REMOVED, next.earlier()));
                all.remove(k);
            } else if (isContinuous(all, k) && !wouldHideGap(all, k)) {
                long since = Math.min(before.timestamp(), Math.min(omitsSince(inner), omitsSince(next)));
                all.set(k + 1, next.withPast(Past.REPEATED, since));
                all.remove(k);
            }
        }
    }

    /// A concurrent write that the history lacks is known only because another write names it. An omission must neither
    /// erase this name nor cover its time.
    private static boolean wouldHideGap(List<Revision> all, int inner) {
        long from = all.get(inner - 1).timestamp();
        long until = all.get(inner + 1).timestamp();
        for (int k = inner; k < all.size(); k++) {
            long named = all.get(k).earlier();
            if (all.get(k).past() == Past.REPLACED
                    && (k <= inner + 1 || from < named && named < until)
                    && !contains(all, named)) {
                return true;
            }
        }
        return false;
    }

    /// Whether the write with this timestamp is one of the revisions, or an omitted repeat.
    static boolean contains(List<Revision> all, long timestamp) {
        return all.stream().anyMatch(each -> each.timestamp() == timestamp || each.omits(timestamp));
    }

    private static long omitsSince(Revision write) {
        return write.past() == Past.REPEATED ? write.earlier() : Long.MAX_VALUE;
    }

    /// Whether the key has had the value of this repeat ever since the revision before it.
    private static boolean isContinuous(List<Revision> all, int index) {
        Revision before = all.get(index - 1);
        Revision write = all.get(index);
        if (before.hasUnknownEnd() || before.isOfRollout()) {
            return false;
        }
        for (int k = index; k < all.size() && all.get(k).isRepeat(); k++) {
            if (omitsSince(all.get(k)) <= before.timestamp()) {
                return true;
            }
        }
        boolean followsDirectly = switch (write.past()) {
            case REPLACED -> write.earlier() <= before.timestamp();
            case CREATED -> write.earlier() < before.timestamp();
            case UNKNOWN, REMOVED, REPEATED -> false;
        };
        return followsDirectly
                && before.lifetime().expiresMillis() > write.millis()
                && (!write.lifetime().isWhileUp()
                        || write.version()
                                .id()
                                .origin()
                                .equals(before.version().id().origin()));
    }

    /// Frees space without losing a change: only the last write of each run keeps its value.
    static void compact(List<Revision> all) {
        omit(all, 1);
        for (int k = 1; k < all.size(); k++) {
            if (all.get(k).isRepeat()) {
                all.set(k - 1, all.get(k - 1).withoutValue());
            }
        }
    }

    /// Adds the values that [#compact] has removed.
    static void expand(List<Revision> all, Predicate<Revision> isPurged) {
        for (int k = all.size() - 1; k > 0; k--) {
            Revision before = all.get(k - 1);
            if (all.get(k).isRepeat() && all.get(k).hasValue() && before.isMissing() && !isPurged.test(before)) {
                all.set(k - 1, before.withValue(all.get(k).value()));
            }
        }
    }
}
