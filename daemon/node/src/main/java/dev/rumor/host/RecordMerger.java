package dev.rumor.host;

import dev.rumor.host.ReaderPosition.Unread;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/// Merges the runs of all origins, sorted by their hybrid logical clock, and by origin if two clocks are
/// equal. The records of one origin always keep their order, even if its clock went back.
///
/// The next record depends only on the reader's position. Therefore the order is the same on every node, and a
/// reader can stop after any record and continue at any node from its cursor.
///
/// This is a k-way merge: the next records of each origin are in memory, and the others stay in the log. If the
/// records in memory exceed the limit, those with the latest clocks are removed from memory, and are read again
/// when the reader reaches them.
final class RecordMerger {

    /// The next records of one origin.
    private static final class Head {
        private static final Comparator<Head> ORDER = (one, other) -> {
            int byClock = Long.compareUnsigned(one.clock, other.clock);
            return byClock != 0 ? byClock : one.origin.compareTo(other.origin);
        };

        private final Origin origin;
        private final Deque<Run> runs;

        /// Number of the last record that was read from the log.
        private final long last;

        /// Number of the last record that was passed to the reader, or skipped.
        private long passed;

        private long clock;
        private long bytes;

        /// @param runs at least one
        Head(Origin origin, long passed, List<Run> runs) {
            this.origin = origin;
            this.runs = new ArrayDeque<>(runs);
            this.last = runs.getLast().end().number();
            this.passed = passed;
            this.clock = runs.getFirst().clock();
            runs.forEach(run -> bytes += run.cost());
        }

        boolean isInMemory() {
            return !runs.isEmpty();
        }

        void addFirstRunTo(BatchBuilder batch) {
            passed = batch.add(runs.peek(), passed);
            if (passed == runs.peek().end().number()) {
                runs.remove();
                clock = isInMemory() ? runs.peek().clock() : clock;
            }
        }
    }

    private final ReaderPosition position;
    private final Map<Origin, Head> heads = new HashMap<>();
    private long bytes;

    RecordMerger(ReaderPosition position) {
        this.position = position;
    }

    /// Moves records to the batch until the batch is full or there are no more records.
    ///
    /// @return the records that have to be read from the log before this method can continue; empty if the batch
    ///     is full or there are no more records
    Optional<Unread> fill(BatchBuilder batch) {
        while (!batch.isFull() && !position.isDone()) {
            Collection<Unread> unread = position.unread();
            PriorityQueue<Head> order = new PriorityQueue<>(unread.size(), Head.ORDER);
            for (Unread each : unread) {
                Head head = heads.get(each.origin());
                // After a gap, the reader has passed more than the head.
                if (head == null || head.passed != each.after()) {
                    return Optional.of(each);
                }
                order.add(head);
            }
            Head first = order.peek();
            if (!first.isInMemory()) {
                return Optional.of(new Unread(first.origin, first.passed, first.last));
            }
            merge(order, batch);
        }
        return Optional.empty();
    }

    /// Stops when the next record of an origin is not in memory.
    private void merge(PriorityQueue<Head> order, BatchBuilder batch) {
        while (!order.isEmpty() && order.peek().isInMemory() && !batch.isFull()) {
            Head head = order.remove();
            head.addFirstRunTo(batch);
            position.advance(head.origin, head.passed);
            if (head.passed < head.last) {
                order.add(head);
            } else {
                remove(head.origin);
                if (position.hasUnread(head.origin)) {
                    return;
                }
            }
        }
    }

    /// How many bytes to read from one origin at a time.
    ///
    /// @param maxBytes the memory limit for all origins
    int readSize(long maxBytes) {
        return (int) Math.min(BatchBuilder.MAX_BYTES, maxBytes / position.unreadLogs());
    }

    /// Adds the records that were read for the result of [#fill].
    ///
    /// @param runs at least one; the first one can contain records that the reader has received already
    /// @param maxBytes the memory limit for all origins; a single larger run is allowed
    void add(Unread unread, List<Run> runs, long maxBytes) {
        Head head = new Head(unread.origin(), unread.after(), runs);
        remove(head.origin);
        heads.put(head.origin, head);
        bytes += head.bytes;
        while (bytes > maxBytes && latest().bytes < bytes) {
            unload(latest());
        }
    }

    /// Removes records from memory until the limit is met, even if none remain. Called before the reader
    /// processes a batch, because this can take a long time.
    void reduceMemory(long maxBytes) {
        while (bytes > maxBytes) {
            unload(latest());
        }
    }

    private Head latest() {
        return heads.values().stream().filter(Head::isInMemory).max(Head.ORDER).orElseThrow();
    }

    private void unload(Head head) {
        bytes -= head.bytes;
        head.bytes = 0;
        head.runs.clear();
    }

    /// Discards the records of this origin that are in memory. They are read again when they are needed.
    void remove(Origin origin) {
        Head head = heads.remove(origin);
        bytes -= head == null ? 0 : head.bytes;
    }
}
