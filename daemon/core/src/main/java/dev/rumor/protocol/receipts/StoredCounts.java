package dev.rumor.protocol.receipts;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// How many members have stored a log up to each number.
@NullMarked
final class StoredCounts {

    private final TreeMap<Long, Integer> counts = new TreeMap<>();

    /// The part of [#counts] that belongs to the extra origins of hosts with several origins.
    private final TreeMap<Long, Integer> repeated = new TreeMap<>();

    private int members;

    /// @param count negative to take members back
    void add(long upTo, int count) {
        counts.merge(upTo, count, Integer::sum);
        members += count;
    }

    /// Marks a member that was added with this number as an extra origin. Another origin of its host has at least as
    /// much.
    void markRepeated(long upTo) {
        repeated.merge(upTo, 1, Integer::sum);
    }

    int members() {
        return members;
    }

    /// The number up to which at least this many members have stored the log, or 0.
    long storedBy(int quorum) {
        return storedBy(quorum, Collections.emptyMap());
    }

    /// Like [#storedBy(int)], but a host with several origins counts once.
    long storedByHosts(int quorum) {
        return storedBy(quorum, repeated);
    }

    private long storedBy(int quorum, Map<Long, Integer> excluded) {
        int sum = 0;
        for (Map.Entry<Long, Integer> each : counts.descendingMap().entrySet()) {
            sum += each.getValue() - excluded.getOrDefault(each.getKey(), 0);
            if (sum >= quorum) {
                return each.getKey();
            }
        }
        return 0;
    }
}
