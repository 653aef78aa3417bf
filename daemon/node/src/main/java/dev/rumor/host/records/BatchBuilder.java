package dev.rumor.host.records;

import dev.rumor.api.RecordBatch;
import dev.rumor.client.RecordRange;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.records.RecordScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Selects records up to the maximum size of a batch.
final class BatchBuilder {
    /// Maximum size of the records in a batch for a client. A single larger record is allowed.
    static final int MAX_BYTES = 256 << 10;

    private final Supplier<String> cursor;
    private final RecordFilter filter;
    private final long maxRecords;
    private final long maxBytes;
    private final List<EncodedRecords.Range> ranges = new ArrayList<>(1);
    private String startCursor;
    private Optional<RecordRange> gap = Optional.empty();
    private int size;
    private long bytes;

    /// The size of the runs that this batch keeps in memory. They can contain many records of other topics.
    private long runBytes;

    private boolean full;

    /// @param cursor returns the reader's position; called before the first record is added
    BatchBuilder(Supplier<String> cursor, RecordFilter filter, long maxRecords, long maxBytes) {
        this.cursor = cursor;
        this.filter = filter;
        this.maxRecords = maxRecords;
        this.maxBytes = maxBytes;
    }

    /// Adds the records of a run that follow this number, while there is space for them.
    ///
    /// @return the number of the last record that was added or skipped
    long add(Run run, long after) {
        if (filter.isOld().test(run)) {
            return run.end().number();
        }
        int sizeBefore = size;
        long passed = run.end().number();
        long first = 0;
        long last = after;
        RecordScanner scanner = new RecordScanner(run);
        while (scanner.moveAfter(after)) {
            if (!filter.topics().test(scanner.topic())) {
                addRange(run, first, last);
                first = 0;
            } else if (reserve(scanner.size())) {
                if (scanner.number() != last + 1) { // writes of keys lie between
                    addRange(run, first, last);
                    first = 0;
                }
                last = scanner.number();
                first = first == 0 ? last : first;
            } else {
                passed = last;
                break;
            }
        }
        addRange(run, first, last);
        runBytes += size > sizeBefore ? run.cost() : 0;
        full |= runBytes > maxBytes;
        return passed;
    }

    /// Counts a record if there is space for it.
    private boolean reserve(int recordBytes) {
        bytes += Run.RECORD_OVERHEAD_BYTES + recordBytes;
        if (full || size > 0 && bytes > maxBytes) {
            full = true;
            return false;
        }
        full = ++size == maxRecords;
        return true;
    }

    /// @param first 0 if the range is empty
    private void addRange(Run run, long first, long last) {
        if (first > 0) {
            saveStartCursor();
            ranges.add(new EncodedRecords.Range(run, first, last));
        }
    }

    /// Adds a gap, which ends the batch.
    void addGap(RecordRange missing) {
        saveStartCursor();
        gap = Optional.of(missing);
        full = true;
    }

    /// Later records need another batch, because the cursor of this one is outdated.
    void end() {
        full |= !isEmpty();
    }

    private void saveStartCursor() {
        startCursor = startCursor == null ? cursor.get() : startCursor;
    }

    boolean isFull() {
        return full;
    }

    boolean isEmpty() {
        return size == 0 && gap.isEmpty();
    }

    int size() {
        return size;
    }

    RecordBatch build(boolean isLast) {
        saveStartCursor();
        return new RecordBatch(startCursor, new EncodedRecords(ranges, size), gap, isLast);
    }
}
