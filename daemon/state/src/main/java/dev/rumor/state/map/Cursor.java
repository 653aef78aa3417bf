package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The position of a watcher in the changes of the map.
///
/// A cursor has the form of a version vector. Everything else is in [CursorMarks].
///
/// @param vector the watcher has received the changes of these records
/// @param ahead for each origin, the last record after the vector from which the watcher has a change. An
///     incomplete copy contains such changes
/// @param view null for a cursor of release 0.2
/// @param forgotten the [ForgottenOrigins#hash] of the map
/// @param losses a hash of the records that have another effect in this map than in others: lost and late ones
@NullMarked
record Cursor(
        Map<Origin, Long> vector,
        Map<Origin, Long> ahead,
        @Nullable ViewSummary view,
        long forgotten,
        long losses) {

    private static final char VIEW = 'v';
    private static final char TEMPORARY = 't';
    private static final char WHILE_UP = 'u';
    private static final char AHEAD = 'a';
    private static final char FORGOTTEN = 'f';
    private static final char LOSSES = 'l';

    /// The name of a mark has room for this many tags.
    private static final int WRITERS_PER_MARK = 8;

    boolean includes(StateRecordId id) {
        return id.number() <= number(id.origin());
    }

    long number(Origin origin) {
        return vector.getOrDefault(origin, 0L);
    }

    /// Whether the lifetime of this entry can have changed what the watcher shows. A map keeps many tombstones of
    /// values that had ended before the cursor.
    boolean isAffectedByLifetime(KeyEntry entry) {
        Lifetime lifetime = entry.lifetime();
        if (view == null || !entry.isTombstone()) {
            return !lifetime.isPermanent();
        }
        return lifetime.isWhileUp()
                ? view.whileUpTags().contains(CursorMarks.tag(entry.writer()))
                : !lifetime.isPermanent() && lifetime.expiresMillis() >= view.nextExpiry();
    }

    /// The records of which the watcher may have changes.
    Map<Origin, Long> reach() {
        Map<Origin, Long> reach = new TreeMap<>(vector);
        ahead.forEach((origin, number) -> reach.merge(origin, number, Math::max));
        return reach;
    }

    Map<Origin, Long> encode() {
        TreeMap<Origin, Long> parts = new TreeMap<>(vector);
        ahead.forEach((origin, number) -> {
            parts.putIfAbsent(origin, 0L);
            CursorMarks.add(parts, AHEAD, CursorMarks.tag(origin), number);
        });
        if (losses != 0) {
            CursorMarks.add(parts, LOSSES, 0, losses);
        }
        if (forgotten != 0) {
            CursorMarks.add(parts, FORGOTTEN, 0, forgotten);
        }
        if (view != null) {
            CursorMarks.add(parts, VIEW, 0, view.timestamp(), view.permanentHash());
            if (view.temporaryHash() != 0) {
                CursorMarks.add(parts, TEMPORARY, 0, view.temporaryHash(), view.nextExpiry(), view.oldestExpiring());
            }
            long[] tags = view.whileUpTags().stream().mapToLong(tag -> tag).toArray();
            for (int k = 0; k < tags.length; k += WRITERS_PER_MARK) {
                int end = Math.min(tags.length, k + WRITERS_PER_MARK);
                CursorMarks.add(parts, WHILE_UP, 0, Arrays.copyOfRange(tags, k, end));
            }
        }
        return parts;
    }

    static Cursor decode(Map<Origin, Long> parts) {
        TreeMap<Origin, Long> vector = new TreeMap<>();
        List<CursorMarks.Mark> marks = new ArrayList<>();
        parts.forEach((origin, number) -> {
            CursorMarks.Mark mark = CursorMarks.parse(origin, number);
            if (mark == null) {
                vector.put(origin, number);
            } else {
                marks.add(mark);
            }
        });
        TreeMap<Integer, Long> aheadByTag = new TreeMap<>();
        marks.stream()
                .filter(mark -> mark.is(AHEAD, 1))
                .forEach(mark -> aheadByTag.merge(mark.tag(), mark.get(0), Math::max));
        TreeMap<Origin, Long> ahead = new TreeMap<>();
        for (Origin origin : vector.keySet()) {
            ahead.compute(origin, (any, none) -> aheadByTag.get(CursorMarks.tag(origin)));
        }
        return new Cursor(vector, ahead, decodeView(marks), number(marks, FORGOTTEN), number(marks, LOSSES));
    }

    private static long number(List<CursorMarks.Mark> marks, char kind) {
        return marks.stream()
                .filter(mark -> mark.is(kind, 1))
                .mapToLong(mark -> mark.get(0))
                .findFirst()
                .orElse(0);
    }

    private static @Nullable ViewSummary decodeView(List<CursorMarks.Mark> marks) {
        CursorMarks.Mark view = null;
        List<Long> temporary = List.of(0L, Lifetime.NEVER, Long.MAX_VALUE);
        TreeSet<Integer> tags = new TreeSet<>();
        for (CursorMarks.Mark mark : marks) {
            if (mark.is(VIEW, 2)) {
                view = mark;
            } else if (mark.is(TEMPORARY, 3)) {
                temporary = mark.numbers();
            } else if (mark.is(WHILE_UP, 1)) {
                mark.numbers().forEach(tag -> tags.add(tag.intValue()));
            }
        }
        return view == null
                ? null
                : new ViewSummary(view.get(0), view.get(1), temporary.get(0), temporary.get(1), temporary.get(2), tags);
    }
}
