package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.RetiredList.Chain;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Keeps removed origins out of the cursors of watchers and record readers.
///
/// A short cursor names one [RetiredList] instead of all origins in this list and the earlier ones. It still
/// contains each origin whose number differs from the lists, so [#expand] returns exactly the original numbers. No
/// guarantee depends on whether an origin really has no further records.
///
/// The oldest lists are deleted when the records of their origins are gone. A cursor therefore also says how many
/// lists it uses, and never expands to a record that its reader has not passed.
///
/// An instance never changes, so any thread can use it.
@NullMarked
public final class RetiredOrigins {

    public static final RetiredOrigins NONE = new RetiredOrigins(Entries.EMPTY, List.of());

    private static final char MARK = 'r';

    private final Entries entries;

    /// The lists that new cursors use, the oldest one first.
    private final List<RetiredList> lists;

    private RetiredOrigins(Entries entries, List<RetiredList> lists) {
        this.entries = entries;
        this.lists = lists;
    }

    /// The lists in newer entries of the same map. While a copy is incomplete, the previous lists remain in use.
    RetiredOrigins in(Entries newer) {
        if (newer == entries) {
            return this;
        }
        RetiredOrigins same = new RetiredOrigins(newer, lists);
        Chain chain = Chain.in(newer);
        if (chain.last() == lastId() && chain.length() == lists.size()) {
            return same;
        }
        List<RetiredList> found = same.find(chain);
        return found.size() == chain.length() ? new RetiredOrigins(newer, found) : same;
    }

    public List<RetiredList> lists() {
        return lists;
    }

    /// The same lists without a reference to the map, for a caller that keeps them.
    public RetiredOrigins detached() {
        return new RetiredOrigins(Entries.EMPTY, lists);
    }

    /// The origins whose lists were deleted since an earlier state.
    public List<Origin> droppedSince(RetiredOrigins earlier) {
        if (earlier.isEmpty()
                || !isEmpty()
                        && lists.getFirst().id() == earlier.lists.getFirst().id()) {
            return List.of();
        }
        Map<Origin, Long> listed = ends();
        return earlier.ends().keySet().stream()
                .filter(origin -> !listed.containsKey(origin))
                .toList();
    }

    /// Changes when there are more lists.
    public long lastId() {
        return lists.isEmpty() ? RetiredList.NONE : lists.getLast().id();
    }

    public boolean isEmpty() {
        return lists.isEmpty();
    }

    /// The lists after the newest missing one, the oldest one first.
    private List<RetiredList> find(Chain chain) {
        Map<Long, RetiredList> known = new LinkedHashMap<>();
        lists.forEach(list -> known.put(list.id(), list));
        List<RetiredList> found = new ArrayList<>();
        // A compromised member can construct a cycle.
        long length = Math.min(chain.length(), entries.size() + lists.size());
        for (long next = chain.last(); found.size() < length; ) {
            RetiredList list = known.computeIfAbsent(next, id -> RetiredList.decode(entries.get(RetiredList.key(id))));
            if (list == null) {
                break;
            }
            found.add(list);
            next = list.previous();
        }
        return List.copyOf(found.reversed());
    }

    /// The last record of each listed origin.
    public Map<Origin, Long> ends() {
        return ends(lists);
    }

    private static Map<Origin, Long> ends(List<RetiredList> lists) {
        Map<Origin, Long> ends = new LinkedHashMap<>();
        lists.forEach(list -> list.ends().forEach(end -> ends.put(end.origin(), end.number())));
        return ends;
    }

    /// Returns the shortest cursor for these numbers, sorted by origin. A missing origin has the number 0.
    public Map<Origin, Long> shorten(Map<Origin, Long> numbers) {
        if (lists.isEmpty()) {
            return new TreeMap<>(numbers);
        }
        List<RetiredList> used = lists.subList(0, bestCount(numbers));
        Map<Origin, Long> ends = ends(used);
        TreeMap<Origin, Long> cursor = new TreeMap<>();
        numbers.forEach((origin, number) -> {
            Long end = ends.remove(origin);
            if (number != (end == null ? 0 : end)) {
                cursor.put(origin, number);
            }
        });
        ends.keySet().forEach(unread -> cursor.put(unread, 0L));
        if (!used.isEmpty()) {
            long highest = used.stream()
                    .flatMap(list -> list.ends().stream())
                    .mapToLong(StateRecordId::number)
                    .max()
                    .orElse(0);
            CursorMarks.add(cursor, MARK, 0, used.getLast().id(), used.size(), highest);
        }
        return cursor;
    }

    /// How many lists leave the fewest origins in the cursor. A reader of old records has passed only the first
    /// ones.
    private int bestCount(Map<Origin, Long> numbers) {
        Map<Origin, Long> ends = new LinkedHashMap<>();
        int saved = 0;
        int mostSaved = 0;
        int best = 0;
        for (int k = 0; k < lists.size(); k++) {
            for (StateRecordId end : lists.get(k).ends()) {
                long number = numbers.getOrDefault(end.origin(), 0L);
                Long before = ends.put(end.origin(), end.number());
                saved += (number == end.number() ? 1 : 0) - (number == (before == null ? 0 : before) ? 1 : 0);
            }
            best = saved > mostSaved ? k + 1 : best;
            mostSaved = Math.max(saved, mostSaved);
        }
        return best;
    }

    /// Reverses [#shorten], without the origins of deleted lists. The result is empty if this map lacks another list
    /// of the cursor, or all of them.
    public Optional<Map<Origin, Long>> expand(Map<Origin, Long> cursor) {
        return Optional.of(resolve(cursor)).filter(Expansion::isComplete).map(Expansion::numbers);
    }

    /// The part of a cursor that this map understands.
    ///
    /// @param isComplete see [#expand]
    /// @param unknownUpTo the reader may have passed the records of other origins up to this number
    public record Expansion(Map<Origin, Long> numbers, boolean isComplete, long unknownUpTo) {}

    public Expansion resolve(Map<Origin, Long> cursor) {
        for (Map.Entry<Origin, Long> part : cursor.entrySet()) {
            CursorMarks.Mark mark = CursorMarks.parse(part.getKey(), part.getValue());
            if (mark != null && mark.is(MARK, 3)) {
                List<RetiredList> used = find(new Chain(mark.get(0), mark.get(1)));
                int first = isEmpty() ? -1 : used.indexOf(lists.getFirst());
                boolean isComplete = first >= 0 || used.size() == mark.get(1);
                used = used.subList(Math.max(0, first), used.size());
                Map<Origin, Long> numbers = ends(used);
                numbers.putAll(cursor);
                numbers.remove(part.getKey());
                boolean hasAll =
                        isComplete && !used.isEmpty() && used.getFirst().previous() == RetiredList.NONE;
                return new Expansion(numbers, isComplete, hasAll ? 0 : mark.get(2));
            }
        }
        return new Expansion(cursor, true, 0);
    }
}
