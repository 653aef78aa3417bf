package dev.rumor.broadcasts.consumers;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/// How long the oldest record of a consumer has waited on this node. It counts records, so it needs no clock of a
/// sender.
final class WaitingTime {

    /// Later records share the newest mark, so they can seem older than they are.
    private static final int MAX_MARKS = 256;

    /// At this time, the node had this number of records for the consumer, including the acknowledged ones.
    private record Mark(long millis, long total) {}

    private final Deque<Mark> marks = new ArrayDeque<>();

    void update(long millis, long acknowledged, long waiting) {
        while (!marks.isEmpty() && (waiting == 0 || marks.getFirst().total() <= acknowledged)) {
            marks.removeFirst();
        }
        long total = acknowledged + waiting;
        if (waiting > 0 && (marks.isEmpty() || marks.getLast().total() < total)) {
            marks.add(new Mark(
                    marks.size() < MAX_MARKS ? millis : marks.removeLast().millis(), total));
        }
    }

    /// Empty if no record waits.
    OptionalLong sinceMillis() {
        return marks.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(marks.getFirst().millis());
    }
}
