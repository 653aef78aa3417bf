package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/// The log of one origin: a chain of runs, damaged gaps and skipped gaps. Each of them starts at the end of the
/// previous one.
final class OriginIndex {
    private Position begin;
    private Position end;

    /// The chain, divided into extents of limited size. The key is the number of the last record before the
    /// extent.
    private final TreeMap<Long, Extent> extents = new TreeMap<>();

    OriginIndex(Position begin) {
        this.begin = begin;
        this.end = begin;
    }

    Position begin() {
        return begin;
    }

    Position end() {
        return end;
    }

    long recordCount() {
        long count = 0;
        for (Extent extent : extents.values()) {
            count += extent.recordCount();
        }
        return count;
    }

    // --- changes

    /// Adds a run to the end, or replaces records that are damaged. Runs that were trimmed are ignored.
    void add(Run run, long location) {
        if (!run.previous().equals(end) && isContradictedBy(run)) {
            splitOff(run.previous());
        }
        replace(run.previous(), run.end(), location, run.count());
    }

    /// Whether another run follows the same position. This is only possible if the log was damaged before its
    /// records were moved to another origin.
    private boolean isContradictedBy(Run run) {
        List<StoredRun> next = find(run.previous().number(), Long.MAX_VALUE, 1);
        return !next.isEmpty() && !next.getFirst().end().equals(run.end());
    }

    void skip(Gap gap) {
        replace(gap.after(), gap.upTo(), Extent.SKIPPED, 0);
    }

    /// Replaces everything between these positions, or continues the chain.
    private void replace(Position after, Position upTo, long location, int records) {
        if (upTo.number() <= begin.number()) {
            return;
        }
        if (after.number() > end.number()) {
            addRow(end, after, Extent.DAMAGED, 0);
        }
        if (after.number() == end.number()) {
            addRow(end, upTo, location, records);
        } else if (!replaceRow(after, upTo, location, records)) {
            replaceRange(after.number() < begin.number() ? begin : after, upTo, location, records);
        }
    }

    /// Replaces a run or gap with these bounds.
    ///
    /// @return whether such a row exists
    private boolean replaceRow(Position after, Position upTo, long location, int records) {
        Extent extent = extents.lowerEntry(upTo.number()).getValue();
        int row = extent.findEnd(upTo);
        boolean isFound = row >= 0 && extent.start(row).equals(after);
        if (isFound) {
            extent.set(row, location, records);
        }
        return isFound;
    }

    private void replaceRange(Position after, Position upTo, long location, int records) {
        split(after);
        split(upTo);
        extents.subMap(after.number(), upTo.number()).clear();
        addRow(after, upTo, location, records);
    }

    /// Adds a run or gap after the extent that ends at `after`, or at the begin of the log.
    private void addRow(Position after, Position upTo, long location, int records) {
        Map.Entry<Long, Extent> before = extents.lowerEntry(after.number());
        boolean isNew = before == null || before.getValue().isFull();
        Extent extent = isNew ? new Extent(after) : before.getValue();
        extent.add(upTo, location, records);
        if (isNew) {
            extents.putIfAbsent(after.number(), extent);
        }
        end = upTo.number() > end.number() ? upTo : end;
    }

    /// Makes an extent start at this position, unless the chain ends before it.
    private void split(Position at) {
        Map.Entry<Long, Extent> entry = extents.lowerEntry(at.number());
        if (entry != null && entry.getValue().end().number() > at.number()) {
            extents.put(at.number(), entry.getValue().split(at));
        }
    }

    void removeUpTo(Position newBegin) {
        if (newBegin.number() <= begin.number()) {
            return;
        }
        split(newBegin);
        extents.headMap(newBegin.number()).clear();
        begin = newBegin;
        end = newBegin.number() > end.number() ? newBegin : end;
    }

    /// Removes all runs up to the last one whose location matches.
    ///
    /// @return whether there is such a run
    boolean removeLocations(LongPredicate isRemoved) {
        for (Extent extent : extents.descendingMap().values()) {
            for (int row = extent.size() - 1; row >= 0; row--) {
                if (extent.location(row) >= 0 && isRemoved.test(extent.location(row))) {
                    removeUpTo(extent.end(row));
                    return true;
                }
            }
        }
        return false;
    }

    /// Removes the runs and gaps that end at or before this number.
    ///
    /// @return whether there are any
    boolean removeRowsUpTo(long number) {
        for (Extent extent : extents.headMap(number, false).descendingMap().values()) {
            int rows = extent.findAfter(number);
            if (rows > 0) {
                removeUpTo(extent.end(rows - 1));
                return true;
            }
        }
        return false;
    }

    /// Removes gaps at the begin of the log.
    ///
    /// @param maxNumber the last damaged record that can be removed
    void removeFirstGaps(long maxNumber) {
        while (!extents.isEmpty()) {
            Extent first = extents.firstEntry().getValue();
            boolean isRemovable = first.location(0) == Extent.SKIPPED
                    || first.location(0) == Extent.DAMAGED && first.lastNumber(0) <= maxNumber;
            if (!isRemovable) {
                return;
            }
            removeUpTo(first.end(0));
        }
    }

    /// Removes everything after this position, and returns it as the log of another origin.
    OriginIndex splitOff(Position after) {
        OriginIndex rest = new OriginIndex(after);
        if (after.number() < end.number()) {
            split(after);
            SortedMap<Long, Extent> last = extents.tailMap(after.number());
            rest.extents.putAll(last);
            rest.end = end;
            last.clear();
            end = after;
        }
        if (begin.number() > after.number()) {
            rest.removeUpTo(begin); // the first records of the new log were removed already
            begin = after;
        }
        return rest;
    }

    /// Makes the log begin at this position, and end at `minEnd` or later. Missing records at the end are
    /// damaged.
    void setRange(Position newBegin, Position minEnd) {
        removeUpTo(newBegin);
        if (minEnd.number() > end.number()) {
            addRow(end, minEnd, Extent.DAMAGED, 0);
        }
    }

    /// Changes the location of a run, unless it was removed or replaced in the meantime.
    ///
    /// @return whether the run was at the old location
    boolean relocate(Position runEnd, long oldLocation, long newLocation) {
        Map.Entry<Long, Extent> entry = extents.lowerEntry(runEnd.number());
        Extent extent = entry == null ? null : entry.getValue();
        int row = extent == null ? -1 : extent.findEnd(runEnd);
        if (row < 0 || extent.location(row) != oldLocation) {
            return false;
        }
        if (newLocation < 0) {
            extent.set(row, newLocation, 0);
        } else {
            extent.setLocation(row, newLocation);
        }
        return true;
    }

    // --- queries

    /// Whether a run or gap ends at this position.
    boolean contains(Position position) {
        Map.Entry<Long, Extent> entry = extents.lowerEntry(position.number());
        return entry != null && entry.getValue().findEnd(position) >= 0;
    }

    /// Returns consecutive runs, starting with the one that contains the next record after `after`. The result
    /// ends at the first gap, or before the first run that ends after `upTo`.
    List<StoredRun> find(long after, long upTo, int maxRuns) {
        List<StoredRun> found = new ArrayList<>();
        for (Extent extent : after < begin.number() ? List.<Extent>of() : extentsAfter(after)) {
            for (int row = extent.findAfter(after); row < extent.size(); row++) {
                if (found.size() == maxRuns || extent.location(row) < 0 || extent.lastNumber(row) > upTo) {
                    return found;
                }
                found.add(new StoredRun(extent.start(row), extent.end(row), extent.location(row)));
            }
        }
        return found;
    }

    /// The extents that contain the records after this number.
    private Collection<Extent> extentsAfter(long number) {
        Long start = extents.floorKey(number);
        return (start == null ? extents : extents.tailMap(start)).values();
    }

    /// See [Store#nextReadable].
    long nextReadable(long after, long upTo) {
        for (Extent extent : extentsAfter(after)) {
            for (int row = extent.findAfter(after); row < extent.size(); row++) {
                long before = extent.start(row).number();
                if (before >= upTo) {
                    return upTo + 1;
                }
                if (extent.location(row) >= 0) {
                    return Math.max(before, after) + 1;
                }
            }
        }
        return upTo + 1;
    }

    interface RunVisitor {
        void visit(long lastNumber, long location);
    }

    /// Visits the runs that end after this number.
    void forEachRun(long after, RunVisitor visitor) {
        for (Extent extent : extentsAfter(after)) {
            for (int row = extent.findAfter(after); row < extent.size(); row++) {
                if (extent.location(row) >= 0) {
                    visitor.visit(extent.lastNumber(row), extent.location(row));
                }
            }
        }
    }

    /// Describes this log for [Event.Started]. Adjacent damage is one gap.
    Event.StoredLog describe(Origin origin) {
        List<Position> ends = new ArrayList<>();
        List<Gap> damaged = new ArrayList<>();
        List<Gap> skipped = new ArrayList<>();
        Position previous = begin;
        for (Extent extent : extents.values()) {
            for (int row = 0; row < extent.size(); row++) {
                Position rowEnd = extent.end(row);
                ends.add(rowEnd);
                if (extent.location(row) == Extent.SKIPPED) {
                    skipped.add(new Gap(previous, rowEnd));
                } else if (extent.location(row) == Extent.DAMAGED) {
                    boolean isAdjacent =
                            !damaged.isEmpty() && damaged.getLast().upTo().equals(previous);
                    damaged.add(new Gap(isAdjacent ? damaged.removeLast().after() : previous, rowEnd));
                }
                previous = rowEnd;
            }
        }
        return new Event.StoredLog(origin, begin, ends, damaged, skipped);
    }
}
