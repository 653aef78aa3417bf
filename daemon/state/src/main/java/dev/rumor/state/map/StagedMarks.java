package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.StateRecordId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Notes in a cursor the rollouts whose staged values its watcher has received.
@NullMarked
public final class StagedMarks {

    private static final char STAGED = 's';

    private StagedMarks() {}

    /// The mark for the staged values with this id.
    public static long of(StateRecordId id) {
        return id.hash();
    }

    public static Map<Origin, Long> add(Map<Origin, Long> cursor, Set<Long> marks) {
        Map<Origin, Long> marked = new TreeMap<>(cursor);
        marks.forEach(mark -> CursorMarks.add(marked, STAGED, 0, mark));
        return marked;
    }

    public static Set<Long> in(Map<Origin, Long> cursor) {
        Set<Long> marks = new TreeSet<>();
        cursor.forEach((origin, number) -> {
            CursorMarks.Mark mark = CursorMarks.parse(origin, number);
            if (mark != null && mark.is(STAGED, 1)) {
                marks.add(mark.get(0));
            }
        });
        return marks;
    }
}
