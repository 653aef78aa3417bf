package dev.rumor.storage.log;

import dev.rumor.protocol.log.Position;
import java.util.Arrays;

/// Consecutive runs and gaps in the log of one origin. Each of them is a row of 32 bytes, so that the index of a
/// million small runs fits in a small heap.
final class Extent {

    /// The location of records that cannot be read.
    static final long DAMAGED = -1;

    /// The location of records that were lost.
    static final long SKIPPED = -2;

    private static final int MAX_ROWS = 1_024;

    private static final int COLUMNS = 4;
    private static final int NUMBER = 0;
    private static final int HASH = 1;
    private static final int LOCATION = 2;
    private static final int RECORD_COUNT = 3;

    private final Position start;
    private long[] table = new long[COLUMNS];
    private int size;
    private long recordCount;

    /// @param start the end of the run or gap before this extent
    Extent(Position start) {
        this.start = start;
    }

    int size() {
        return size;
    }

    boolean isFull() {
        return size >= MAX_ROWS;
    }

    void add(Position end, long location, int records) {
        if (table.length == size * COLUMNS) {
            table = Arrays.copyOf(table, 2 * table.length);
        }
        int row = size++ * COLUMNS;
        table[row + NUMBER] = end.number();
        table[row + HASH] = end.hash();
        table[row + LOCATION] = location;
        table[row + RECORD_COUNT] = records;
        recordCount += records;
    }

    /// The end of the last row.
    Position end() {
        return size == 0 ? start : end(size - 1);
    }

    Position start(int row) {
        return row == 0 ? start : end(row - 1);
    }

    Position end(int row) {
        return new Position(table[row * COLUMNS + NUMBER], table[row * COLUMNS + HASH]);
    }

    /// The number of the last record in this row.
    long lastNumber(int row) {
        return table[row * COLUMNS + NUMBER];
    }

    /// Where the run is stored; negative for gaps.
    long location(int row) {
        return table[row * COLUMNS + LOCATION];
    }

    /// The number of readable records.
    long recordCount() {
        return recordCount;
    }

    /// Changes the location of a row without changing its records.
    void setLocation(int row, long location) {
        table[row * COLUMNS + LOCATION] = location;
    }

    void set(int row, long location, int records) {
        setLocation(row, location);
        recordCount += records - table[row * COLUMNS + RECORD_COUNT];
        table[row * COLUMNS + RECORD_COUNT] = records;
    }

    /// Returns the first row that ends after this number, or [#size] if all rows end before it.
    int findAfter(long number) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = low + high >>> 1;
            if (lastNumber(middle) > number) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /// Returns the row that ends at this position, or -1.
    int findEnd(Position end) {
        int row = findAfter(end.number() - 1);
        return row < size && end(row).equals(end) ? row : -1;
    }

    /// Removes everything after this position, and returns it as another extent. A gap that contains the
    /// position is divided. A run cannot be divided, so both parts become gaps.
    Extent split(Position at) {
        int row = findAfter(at.number());
        boolean isDivided = row < size && start(row).number() < at.number();
        if (isDivided) {
            set(row, Math.min(location(row), DAMAGED), 0);
        }
        Extent rest = new Extent(at);
        rest.table = Arrays.copyOfRange(table, row * COLUMNS, Math.max(row + 1, size) * COLUMNS);
        rest.size = size - row;
        for (int k = 0; k < rest.size; k++) {
            rest.recordCount += rest.table[k * COLUMNS + RECORD_COUNT];
        }
        recordCount -= rest.recordCount;
        size = row;
        if (isDivided) {
            add(at, rest.location(0), 0);
        }
        return rest;
    }
}
