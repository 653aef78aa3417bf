package dev.rumor.host.records;

import dev.rumor.host.records.ReaderPosition.Unread;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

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

    /// All heads, and those that are in memory. A head leaves these sets while its clock changes.
    private final TreeSet<Head> order = new TreeSet<>(Head.ORDER);

    private final TreeSet<Head> inMemory = new TreeSet<>(Head.ORDER);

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
            Optional<Unread> headless = findHeadless();
            if (headless.isPresent()) {
                return headless;
            }
            Head first = order.first();
            if (position.unread(first.origin) == null) {
                remove(first.origin); // a gap has covered the rest of its log
            } else if (first.isInMemory()) {
                passFirstRun(first, batch);
            } else {
                return Optional.of(new Unread(first.origin, first.passed, first.last));
            }
        }
        return Optional.empty();
    }

    /// Finds an origin whose next clock is unknown. It visits only the origins that have changed.
    private Optional<Unread> findHeadless() {
        for (Origin origin = position.firstUnchecked(); origin != null; origin = position.firstUnchecked()) {
            Unread unread = position.unread(origin);
            Head head = heads.get(origin);
            // After a gap, the reader has passed more than the head.
            if (unread != null && (head == null || head.passed != unread.after())) {
                return Optional.of(unread);
            }
            position.setChecked(origin);
        }
        return Optional.empty();
    }

    private void passFirstRun(Head head, BatchBuilder batch) {
        remove(head.origin);
        head.addFirstRunTo(batch);
        position.advance(head.origin, head.passed);
        if (head.passed < head.last) {
            put(head);
        }
    }

    private void put(Head head) {
        heads.put(head.origin, head);
        order.add(head);
        inMemory.add(head);
        bytes += head.bytes;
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
        put(head);
        while (bytes > maxBytes && inMemory.last().bytes < bytes) {
            unload(inMemory.last());
        }
    }

    /// Removes records from memory until the limit is met, even if none remain. Called before the reader
    /// processes a batch, because this can take a long time.
    void reduceMemory(long maxBytes) {
        while (bytes > maxBytes) {
            unload(inMemory.last());
        }
    }

    private void unload(Head head) {
        bytes -= head.bytes;
        head.bytes = 0;
        head.runs.clear();
        inMemory.remove(head);
    }

    /// Discards the records of this origin that are in memory. They are read again when they are needed.
    void remove(Origin origin) {
        Head head = heads.remove(origin);
        if (head != null) {
            order.remove(head);
            inMemory.remove(head);
            bytes -= head.bytes;
        }
    }
}
