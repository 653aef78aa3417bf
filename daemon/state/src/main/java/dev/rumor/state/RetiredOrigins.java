package dev.rumor.state;

import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps removed origins out of the cursors of watchers and record readers.
///
/// A short cursor names one [RetiredList] instead of all origins in this list and the earlier ones. It still
/// contains each origin whose number differs from the lists, so [#expand] returns exactly the original numbers. No
/// guarantee depends on whether an origin really has no further records.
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
        long last = RetiredList.lastId(newer);
        List<RetiredList> found = last == lastId() ? null : same.listsUpTo(last);
        return found == null ? same : new RetiredOrigins(newer, found);
    }

    /// Changes when there are more lists.
    public long lastId() {
        return lists.isEmpty() ? RetiredList.NONE : lists.getLast().id();
    }

    public boolean isEmpty() {
        return lists.isEmpty();
    }

    /// Returns null if a list is missing.
    private @Nullable List<RetiredList> listsUpTo(long last) {
        Map<Long, Integer> counts = new LinkedHashMap<>();
        counts.put(RetiredList.NONE, 0);
        lists.forEach(list -> counts.put(list.id(), counts.size()));
        List<RetiredList> others = new ArrayList<>();
        long next = last;
        while (!counts.containsKey(next)) {
            RetiredList list = RetiredList.decode(entries.get(RetiredList.key(next)));
            if (list == null || others.size() > entries.size()) { // a compromised member can construct a cycle
                return null;
            }
            others.add(list);
            next = list.previous();
        }
        List<RetiredList> all = new ArrayList<>(lists.subList(0, counts.getOrDefault(next, 0)));
        all.addAll(others.reversed());
        return all;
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
            CursorMarks.add(cursor, MARK, 0, used.getLast().id());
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

    /// Reverses [#shorten]. The result is empty if this map lacks a list of the cursor.
    public Optional<Map<Origin, Long>> expand(Map<Origin, Long> cursor) {
        for (Map.Entry<Origin, Long> part : cursor.entrySet()) {
            CursorMarks.Mark mark = CursorMarks.parse(part.getKey(), part.getValue());
            if (mark != null && mark.is(MARK, 1)) {
                return Optional.ofNullable(listsUpTo(mark.get(0))).map(used -> {
                    Map<Origin, Long> numbers = ends(used);
                    numbers.putAll(cursor);
                    numbers.remove(part.getKey());
                    return numbers;
                });
            }
        }
        return Optional.of(cursor);
    }
}
