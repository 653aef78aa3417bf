package dev.rumor.protocol.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The positions in the stored log of an origin: its begin, and the end of each run. They take 16 bytes per run.
public final class Positions {

    private long[] numbers = new long[4];
    private long[] hashes = new long[4];
    private int size;

    /// The last position as an object, which the caller of [#add] often shares with others.
    private Position last;

    public Positions(Position begin) {
        add(begin);
    }

    public void add(Position end) {
        if (size > 0 && end.number() <= last.number()) {
            throw new IllegalArgumentException(end + " does not follow " + last);
        }
        put(size, end);
        last = end;
    }

    private void put(int index, Position end) {
        if (size == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * size);
            hashes = Arrays.copyOf(hashes, 2 * size);
        }
        System.arraycopy(numbers, index, numbers, index + 1, size - index);
        System.arraycopy(hashes, index, hashes, index + 1, size - index);
        numbers[index] = end.number();
        hashes[index] = end.hash();
        size++;
    }

    /// Adds the end of a run that replaces damaged records, unless it is known.
    public void insert(Position end) {
        int before = find(end.number());
        if (numbers[before] != end.number()) {
            put(before + 1, end);
            last = before + 2 == size ? end : last;
        }
    }

    public Position begin() {
        return at(0);
    }

    public Position last() {
        return last;
    }

    private Position at(int index) {
        return index == size - 1 ? last : new Position(numbers[index], hashes[index]);
    }

    /// The index of the last position at or before this number, or -1.
    private int find(long number) {
        if (number >= numbers[size - 1]) {
            return size - 1;
        }
        int index = Arrays.binarySearch(numbers, 0, size, number);
        return index >= 0 ? index : -index - 2;
    }

    public boolean contains(Position position) {
        if (position.number() == last.number()) {
            return position.hash() == last.hash(); // a checkpoint asks this for all logs, and needs no array then
        }
        int index = find(position.number());
        return index >= 0 && numbers[index] == position.number() && hashes[index] == position.hash();
    }

    /// The last position at or before this number, or the begin.
    public Position atOrBefore(long number) {
        return at(Math.max(0, find(number)));
    }

    /// The first position after this number, or null.
    public Position after(long number) {
        int index = find(number) + 1;
        return index < size ? at(index) : null;
    }

    /// Makes the log begin at this position.
    public void removeUpTo(Position begin) {
        int index = find(begin.number());
        if (index == size - 1 && numbers[index] != begin.number()) {
            size = 0;
            add(begin);
            return;
        }
        int removed = Math.max(0, index);
        // Shrink the arrays only now and then, so that regular trimming does not copy them each time.
        size -= removed;
        int capacity = size < numbers.length / 4 ? Math.max(4, 2 * size) : numbers.length;
        long[] oldNumbers = numbers;
        long[] oldHashes = hashes;
        numbers = capacity == oldNumbers.length ? oldNumbers : new long[capacity];
        hashes = capacity == oldHashes.length ? oldHashes : new long[capacity];
        System.arraycopy(oldNumbers, removed, numbers, 0, size);
        System.arraycopy(oldHashes, removed, hashes, 0, size);
    }

    /// Removes all positions after this one, which must exist, and returns them as the positions of another log.
    public Positions split(Position position) {
        Positions rest = new Positions(position);
        int index = find(position.number());
        for (int k = index + 1; k < size; k++) {
            rest.add(at(k));
        }
        size = index + 1;
        last = position;
        return rest;
    }

    /// The last positions, at most `limit`, in order.
    public List<Position> newest(int limit) {
        List<Position> newest = new ArrayList<>();
        for (int k = Math.max(0, size - limit); k < size; k++) {
            newest.add(at(k));
        }
        return newest;
    }
}
