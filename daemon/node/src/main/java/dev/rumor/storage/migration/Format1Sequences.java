package dev.rumor.storage.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// A set of the sequences of one stream of format 1. It needs memory for each range, not for each sequence.
@NullMarked
final class Format1Sequences {

    /// Includes both ends.
    record Range(long first, long last) {
        long count() {
            return last - first + 1;
        }

        @Override
        public String toString() {
            return first == last ? String.valueOf(first) : first + "-" + last;
        }
    }

    /// The last sequence of each range, by the first one. The ranges do not touch each other.
    private final TreeMap<Long, Long> ranges = new TreeMap<>();

    void add(Range range) {
        Map.Entry<Long, Long> before = ranges.floorEntry(range.first);
        long first = before != null && before.getValue() + 1 >= range.first ? before.getKey() : range.first;
        long last = range.last;
        for (Map.Entry<Long, Long> next = ranges.ceilingEntry(first);
                next != null && next.getKey() <= last + 1;
                next = ranges.ceilingEntry(first)) {
            last = Math.max(last, next.getValue());
            ranges.remove(next.getKey());
        }
        ranges.put(first, last);
    }

    /// Returns false if the set contains the sequence already.
    boolean add(long sequence) {
        Map.Entry<Long, Long> before = ranges.floorEntry(sequence);
        boolean isNew = before == null || before.getValue() < sequence;
        if (isNew) {
            add(new Range(sequence, sequence));
        }
        return isNew;
    }

    /// The highest sequence, or 0.
    long last() {
        return ranges.isEmpty() ? 0 : ranges.lastEntry().getValue();
    }

    List<Range> ranges() {
        return ranges.entrySet().stream()
                .map(each -> new Range(each.getKey(), each.getValue()))
                .toList();
    }

    /// The parts of these ranges that this set does not contain.
    List<Range> missingOf(List<Range> wanted) {
        List<Range> missing = new ArrayList<>();
        for (Range range : wanted) {
            Map.Entry<Long, Long> before = ranges.floorEntry(range.first);
            long next = before == null ? range.first : Math.max(range.first, before.getValue() + 1);
            for (Map.Entry<Long, Long> each :
                    ranges.subMap(range.first, false, range.last, true).entrySet()) {
                missing.add(new Range(next, each.getKey() - 1));
                next = each.getValue() + 1;
            }
            if (next <= range.last) {
                missing.add(new Range(next, range.last));
            }
        }
        return missing;
    }
}
