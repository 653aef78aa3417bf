package dev.rumor.simulation.invariant;

import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The log of one origin, as one process has written it.
final class ProcessLog {

    private Position begin;
    private Position end;
    private List<Gap> damaged;

    /// The number of the last record that was delivered to readers.
    private long delivered;

    ProcessLog(Position begin, Position end, List<Gap> damaged) {
        this.begin = begin;
        this.end = end;
        this.damaged = new ArrayList<>(damaged);
        this.delivered = end.number();
    }

    Position end() {
        return end;
    }

    boolean isEmpty() {
        return begin.equals(end);
    }

    /// Whether records between these two positions can be written: they are the next ones, or they replace
    /// damaged ones.
    boolean canWrite(Position after, Position upTo) {
        return after.equals(end) || isDamaged(after, upTo);
    }

    /// Whether all records between these two positions are damaged. Adjacent ranges can be listed separately.
    private boolean isDamaged(Position after, Position upTo) {
        long last = after.number();
        for (Gap gap : damaged.stream()
                .sorted(Comparator.comparingLong(each -> each.after().number()))
                .toList()) {
            if (gap.after().number() <= last && last < gap.upTo().number()) {
                last = gap.upTo().number();
            }
        }
        return last >= upTo.number();
    }

    void extend(Position newEnd) {
        if (newEnd.number() > end.number()) {
            end = newEnd;
        }
    }

    void trim(Position newBegin) {
        begin = newBegin;
        repair(Position.START, newBegin);
    }

    /// Removes the records after this position.
    ///
    /// @return the log that contains these records now
    ProcessLog split(Position after) {
        ProcessLog other = new ProcessLog(after, end, damaged);
        other.repair(Position.START, after);
        repair(after, end);
        end = after;
        delivered = Math.min(delivered, after.number());
        return other;
    }

    // --- damage

    void addDamage(Gap gap) {
        damaged.add(gap);
    }

    /// The records between these positions are not damaged any more.
    void repair(Position after, Position upTo) {
        if (damaged.isEmpty()) {
            return;
        }
        List<Gap> remaining = new ArrayList<>();
        for (Gap gap : damaged) {
            if (gap.after().number() < after.number()) {
                remaining.add(gap.upTo().number() <= after.number() ? gap : new Gap(gap.after(), after));
            }
            if (gap.upTo().number() > upTo.number()) {
                remaining.add(gap.after().number() >= upTo.number() ? gap : new Gap(upTo, gap.upTo()));
            }
        }
        damaged = remaining;
    }

    boolean isDamagedBefore(long number) {
        return damaged.stream().anyMatch(gap -> gap.after().number() < number);
    }

    // --- readers

    /// The first range of a log can begin with its first record or with the first one that this node has.
    boolean canDeliver(long after) {
        return after == delivered || after == begin.number() && after > delivered;
    }

    long delivered() {
        return delivered;
    }

    void setDelivered(long number) {
        delivered = number;
    }

    @Override
    public String toString() {
        return begin + ".." + end + (damaged.isEmpty() ? "" : " with the damaged records " + damaged);
    }
}
