package dev.rumor.state.history;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.KeyEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The writes of one key, and the gaps between them.
///
/// @param all the oldest first; not empty
/// @param entry that of the map
/// @param horizon the end of the last gap
/// @param deletionsHorizon see [HistoryView#horizon]
public record KeyTimeline(
        String key, List<Revision> all, @Nullable KeyEntry entry, long horizon, long deletionsHorizon) {

    /// Empty if readers do not see the key.
    public Optional<Revision> current() {
        return Optional.ofNullable(entry).filter(KeyEntry::isVisible).map(Revision::of);
    }

    /// The time until which the history can lack writes that precede this index, or 0.
    ///
    /// @param index the size of [#all] for the writes after the last one
    public long gapBefore(int index) {
        Revision before = index == 0 ? null : all.get(index - 1);
        boolean needsDeletion =
                before != null && !before.isDeletion() && before.lifetime().isPermanent();
        if (index == all.size()) {
            if (entry != null && (entry.value() != null || !needsDeletion)) {
                return latestDeletion(before);
            }
            long last = all.getLast().millis();
            return needsDeletion || horizon > last ? Math.max(horizon, last + 1) : 0;
        }
        Revision write = all.get(index);
        long known = before == null ? 0 : before.timestamp();
        if (before != null && (before.hasUnknownEnd() || interruptsRepeats(index - 1))
                || lacksWriteBetween(known, write.timestamp())) {
            return write.millis();
        }
        return switch (write.past()) {
            case UNKNOWN, REMOVED -> write.millis();
            case REPLACED, REPEATED -> Math.min(latestDeletion(before), write.millis());
            case CREATED -> {
                long forgotten = Math.min(horizon, write.earlier() >>> Run.CLOCK_COUNTER_BITS);
                if (needsDeletion && write.earlier() >= known) {
                    yield write.millis();
                }
                boolean mayFollowDeletion = before == null || write.earlier() >= known && forgotten > before.millis();
                yield mayFollowDeletion ? Math.min(forgotten, write.millis()) : 0;
            }
        };
    }

    /// A copied tombstone can have the time of the deleted value, if the cluster has forgotten the deletion.
    /// Returns 0 if the time of this revision is certain.
    private long latestDeletion(@Nullable Revision revision) {
        boolean isDoubtful = revision != null
                && revision.isDeletion()
                && revision.past() == Revision.Past.UNKNOWN
                && revision.millis() < deletionsHorizon;
        return isDoubtful ? deletionsHorizon : 0;
    }

    /// A concurrent write is not the predecessor of the next one, but the map or a later write can name it.
    private boolean lacksWriteBetween(long after, long before) {
        LongPredicate isLacking = write -> write > after && write < before && !Repeats.contains(all, write);
        return entry != null && entry.writes().newest().stream().anyMatch(each -> isLacking.test(each.timestamp()))
                || all.stream()
                        .anyMatch(
                                each -> (each.past() == Revision.Past.REPLACED || each.past() == Revision.Past.REPEATED)
                                        && isLacking.test(each.earlier()));
    }

    /// The revisions that stand for omitted writes directly after this index.
    private Stream<Revision> omittingAfter(int index) {
        return all.subList(index + 1, all.size()).stream()
                .filter(each -> each.past() == Revision.Past.REPEATED
                        && each.earlier() <= all.get(index).timestamp());
    }

    /// Another value can arrive late between omitted writes. One of them has replaced it, at an unknown time.
    private boolean interruptsRepeats(int index) {
        return omittingAfter(index).anyMatch(each -> !each.hasSameValue(all.get(index)));
    }

    /// Like [#gapBefore], but a write whose value is missing is a gap too.
    public long unknownBefore(int index) {
        boolean followsMissing = index > 0 && all.get(index - 1).isMissing();
        long next = all.get(Math.min(index, all.size() - 1)).millis();
        return Math.max(gapBefore(index), followsMissing ? next : 0);
    }

    /// The time after which no write is missing; 0 if the history is complete.
    public long begins() {
        long millis = 0;
        for (int k = 0; k <= all.size(); k++) {
            millis = Math.max(millis, unknownBefore(k));
        }
        return millis;
    }

    /// Empty if the key did not exist at this time.
    public Optional<Revision> at(long millis) {
        int next = all.size();
        while (next > 0 && all.get(next - 1).millis() > millis) {
            next--;
        }
        long gap = gapBefore(next);
        if (gap > 0 && gap > millis) {
            throw new GapException();
        }
        // A gap that ends before the next write ends with a deletion.
        if (next == 0 || gap > 0 || hasExpired(next - 1, millis)) {
            return Optional.empty();
        }
        return valueOf(all.get(next - 1));
    }

    /// Omitted writes have renewed the lifetime in time.
    private boolean hasExpired(int index, long millis) {
        return all.get(index).lifetime().expiresMillis() <= millis
                && omittingAfter(index).findAny().isEmpty();
    }

    /// The newest known value that the key does not have now, even if a gap follows it.
    public Optional<Revision> lastOtherValue() {
        Optional<Revision> current = current();
        return all.reversed().stream()
                .filter(each ->
                        each.hasValue() && current.filter(each::hasSameValue).isEmpty())
                .findFirst();
    }

    /// The last value before the last change; empty if there was none.
    public Optional<Revision> previous() {
        Optional<Revision> current = current();
        int next = all.size() - (current.isPresent() ? 1 : 0);
        while (next > 0
                && gapBefore(next) == 0
                && current.filter(all.get(next - 1)::hasSameValue).isPresent()) {
            next--;
        }
        for (; next > 0 && gapBefore(next) == 0; next--) {
            Optional<Revision> value = valueOf(all.get(next - 1));
            if (value.isPresent()) {
                return value;
            }
        }
        if (gapBefore(next) > 0) {
            throw new GapException();
        }
        return Optional.empty();
    }

    private Optional<Revision> valueOf(Revision write) {
        if (write.isMissing()) {
            throw new GapException();
        }
        return Optional.of(write).filter(Revision::hasValue);
    }

    /// The answer depends on a write that the history lacks, see [#begins].
    public static final class GapException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
