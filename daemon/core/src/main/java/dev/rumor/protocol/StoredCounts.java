package dev.rumor.protocol;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// How many members have stored a log up to each number.
@NullMarked
final class StoredCounts {

    private final TreeMap<Long, Integer> counts = new TreeMap<>();
    private int members;

    /// @param count negative to take members back
    void add(long upTo, int count) {
        counts.merge(upTo, count, Integer::sum);
        members += count;
    }

    int members() {
        return members;
    }

    /// The number up to which at least this many members have stored the log, or 0.
    long storedBy(int quorum) {
        int sum = 0;
        for (Map.Entry<Long, Integer> each : counts.descendingMap().entrySet()) {
            sum += each.getValue();
            if (sum >= quorum) {
                return each.getKey();
            }
        }
        return 0;
    }
}
