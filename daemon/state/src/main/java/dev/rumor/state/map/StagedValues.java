package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The values that this member shows instead of the stable ones, and their effect on watchers. Any thread can read
/// them.
@NullMarked
public final class StagedValues {

    public static final StagedValues NONE = new StagedValues(new TreeMap<>());

    private static final char MARK = 's';

    private final SortedMap<String, KeyEntry> byKey;
    private final Set<Long> marks;

    public StagedValues(SortedMap<String, KeyEntry> byKey) {
        this.byKey = Collections.unmodifiableSortedMap(new TreeMap<>(byKey));
        Set<Long> all = new TreeSet<>();
        byKey.values().forEach(entry -> all.add(markOf(entry)));
        this.marks = Collections.unmodifiableSet(all);
    }

    /// An entry without a value is a staged deletion. [Attributes#rollout] names the rollout.
    public SortedMap<String, KeyEntry> byKey() {
        return byKey;
    }

    public boolean isEmpty() {
        return byKey.isEmpty();
    }

    public @Nullable KeyEntry find(String key) {
        return byKey.get(key);
    }

    /// A cursor has a mark for each rollout whose staged values its watcher has received.
    public Set<Long> marks() {
        return marks;
    }

    /// The mark for the rollout of this staged entry.
    public static long markOf(KeyEntry staged) {
        return staged.id().hash();
    }

    public static Map<Origin, Long> withMarks(Map<Origin, Long> cursor, Set<Long> marks) {
        Map<Origin, Long> marked = new TreeMap<>(cursor);
        marks.forEach(mark -> CursorMarks.add(marked, MARK, 0, mark));
        return marked;
    }

    public static Set<Long> marksIn(Map<Origin, Long> cursor) {
        Set<Long> marks = new TreeSet<>();
        cursor.forEach((origin, number) -> {
            CursorMarks.Mark mark = CursorMarks.parse(origin, number);
            if (mark != null && mark.is(MARK, 1)) {
                marks.add(mark.get(0));
            }
        });
        return marks;
    }

    /// The position of a watcher that has these values, and the stable values of all other keys.
    public WatchPosition position(Snapshot stable) {
        return stable.position(marks);
    }

    /// No record describes the staging or the return, so the watcher must have the same staged values.
    public boolean canResume(Snapshot stable, Map<Origin, Long> cursor) {
        return marksIn(cursor).equals(marks) && stable.canResume(cursor);
    }

    /// The stable entries that no staged value hides.
    public Stream<KeyEntry> unstaged(Stream<KeyEntry> stable) {
        return stable.filter(entry -> !byKey.containsKey(entry.key()));
    }

    /// The staged entries that have ended, followed by the new ones. A watcher needs an event for their keys.
    public Stream<KeyEntry> changesSince(StagedValues before) {
        return Stream.concat(before.without(this), without(before));
    }

    private Stream<KeyEntry> without(StagedValues other) {
        return byKey.values().stream().filter(entry -> {
            KeyEntry found = other.find(entry.key());
            return found == null || !found.version().equals(entry.version());
        });
    }
}
