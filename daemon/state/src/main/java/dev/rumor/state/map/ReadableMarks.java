package dev.rumor.state.map;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Change;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Notes in a cursor which prefixes its watcher may get, because the cursor also passes the changes of all other keys.
/// A cursor without these [CursorMarks] stands for all keys of its watch.
@NullMarked
public final class ReadableMarks {
    private static final char MARK = 'g';
    private static final int PREFIXES_PER_MARK = 4;

    private ReadableMarks() {}

    /// The parts to add to each cursor.
    public static Map<Origin, Long> of(List<String> prefixes) {
        Map<Origin, Long> marks = new TreeMap<>();
        long[] hashes = prefixes.stream().mapToLong(Hash::of).toArray();
        for (int k = 0; k < hashes.length; k += PREFIXES_PER_MARK) {
            int end = Math.min(hashes.length, k + PREFIXES_PER_MARK);
            CursorMarks.add(marks, MARK, 0, Arrays.copyOfRange(hashes, k, end));
        }
        return marks;
    }

    /// Whether the watcher of this cursor was allowed to get all keys with these prefixes.
    public static boolean cover(Map<Origin, Long> cursor, List<String> prefixes) {
        Set<Long> hashes = new TreeSet<>();
        cursor.forEach((origin, number) -> {
            CursorMarks.Mark mark = CursorMarks.parse(origin, number);
            if (mark != null && mark.is(MARK, 1)) {
                hashes.addAll(mark.numbers());
            }
        });
        return hashes.isEmpty() || prefixes.stream().allMatch(each -> startsWithAny(each, hashes));
    }

    private static boolean startsWithAny(String prefix, Set<Long> hashes) {
        return hashes.contains(Hash.of(prefix))
                || IntStream.rangeClosed(1, Math.min(prefix.length(), Change.MAX_KEY_BYTES))
                        .anyMatch(end -> hashes.contains(Hash.of(prefix.substring(0, end))));
    }
}
