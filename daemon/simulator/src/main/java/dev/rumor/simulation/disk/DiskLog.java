package dev.rumor.simulation.disk;

import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The durable log of one origin on a disk: a chain of runs and skipped gaps. A large simulation has millions of
/// these objects.
final class DiskLog {

    private static final class Damage {
        /// The ends of the damaged runs that no read has found yet.
        private final Set<Position> undetected = new HashSet<>();

        /// The ends of the damaged runs that were reported.
        private final Set<Position> detected = new HashSet<>();
    }

    private Position begin;

    /// The end of the last run or skipped gap.
    private Position end;

    /// All runs in the order of the chain, including damaged ones.
    private final List<Run> runs = new ArrayList<>(1);

    /// Ordered by number; null if there are none.
    private List<Gap> skipped;

    /// Null if no run was ever damaged.
    private Damage damage;

    DiskLog(Position begin) {
        this.begin = begin;
        this.end = begin;
    }

    Position begin() {
        return begin;
    }

    Position end() {
        return end;
    }

    List<Run> runs() {
        return Collections.unmodifiableList(runs);
    }

    List<Gap> skipped() {
        return skipped == null ? List.of() : skipped;
    }

    /// The ends of all runs and skipped gaps.
    List<Position> positions() {
        List<Position> ends = new ArrayList<>(runs.size() + skipped().size());
        int nextGap = 0;
        for (Run run : runs) {
            while (nextGap < skipped().size() && isBefore(skipped.get(nextGap), run)) {
                ends.add(skipped.get(nextGap++).upTo());
            }
            ends.add(run.end());
        }
        while (nextGap < skipped().size()) {
            ends.add(skipped.get(nextGap++).upTo());
        }
        return ends;
    }

    /// Whether the log contains or contained a run with this end, or has skipped it.
    boolean contains(Position runEnd) {
        return runEnd.number() <= begin.number()
                || indexOf(runEnd) >= 0
                || skipped().stream().anyMatch(gap -> gap.contains(runEnd.number()));
    }

    /// Returns the index of the run with this end, or -1.
    private int indexOf(Position runEnd) {
        int index = firstEndingAfter(runEnd.number() - 1);
        return index < runs.size() && runs.get(index).end().equals(runEnd) ? index : -1;
    }

    private int firstEndingAfter(long number) {
        int low = 0;
        int high = runs.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (runs.get(middle).end().number() > number) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /// Returns the run that follows this position, or null.
    Run runAfter(Position after) {
        Run run = runAfter(after.number());
        return run != null && run.previous().equals(after) ? run : null;
    }

    /// Returns the first run with a record after this number, or null.
    Run runAfter(long number) {
        int index = firstEndingAfter(number);
        return index < runs.size() ? runs.get(index) : null;
    }

    // --- changes

    /// Adds the run to the end, or replaces the run with the same end, which can be damaged.
    ///
    /// @return whether the run was added to the end
    boolean append(Run run) {
        if (run.previous().equals(end)) {
            runs.add(run);
            end = run.end();
            return true;
        }
        if (run.end().number() > begin.number()) {
            int index = indexOf(run.end());
            if (index < 0) {
                throw new IllegalStateException(run + " follows " + run.previous() + ", but the log ends at " + end);
            }
            runs.set(index, run);
            removeDamage(run.end());
        }
        // Otherwise, the damaged run was trimmed in the meantime.
        return false;
    }

    /// Replaces the runs inside the gap, if there are any.
    ///
    /// @return the cost of the removed runs
    long skip(Gap gap) {
        if (gap.upTo().number() <= begin.number()) {
            return 0;
        }
        List<Run> inside = runs.subList(
                firstEndingAfter(gap.after().number()),
                firstEndingAfter(gap.upTo().number()));
        long freed = 0;
        for (Run run : inside) {
            removeDamage(run.end());
            freed += run.cost();
        }
        inside.clear();
        // A gap ends inside a run only if the run was damaged before. A backup with the gap has this damage too.
        int next = firstEndingAfter(gap.upTo().number());
        if (next < runs.size()
                && runs.get(next).previous().number() < gap.upTo().number()) {
            corrupt(runs.get(next));
            detectDamage(runs.get(next));
        }
        if (skipped == null) {
            skipped = new ArrayList<>(1);
        }
        skipped.removeIf(each -> gap.contains(each.upTo().number()));
        int index = 0;
        while (index < skipped.size()
                && skipped.get(index).upTo().number() < gap.upTo().number()) {
            index++;
        }
        skipped.add(index, gap);
        end = gap.upTo().number() > end.number() ? gap.upTo() : end;
        return freed;
    }

    /// Removes this run if it is the oldest one, and the damaged runs that follow it.
    ///
    /// @param maxNumber the last record that can be removed
    /// @return the cost of the removed runs
    long removeFirst(Run run, long maxNumber) {
        if (runs.isEmpty() || !runs.getFirst().end().equals(run.end())) {
            return 0;
        }
        long freed = 0;
        do {
            freed += runs.getFirst().cost();
            begin = runs.removeFirst().end();
            removeDamage(begin);
            removeSkippedPrefix();
        } while (!runs.isEmpty()
                && damage != null
                && damage.detected.contains(runs.getFirst().end())
                && runs.getFirst().end().number() <= maxNumber);
        return freed;
    }

    private void removeSkippedPrefix() {
        while (!skipped().isEmpty() && (runs.isEmpty() || isBefore(skipped.getFirst(), runs.getFirst()))) {
            Position skippedTo = skipped.removeFirst().upTo();
            begin = skippedTo.number() > begin.number() ? skippedTo : begin;
            skipped = skipped.isEmpty() ? null : skipped;
        }
    }

    private static boolean isBefore(Gap gap, Run run) {
        return gap.upTo().number() < run.end().number();
    }

    /// Removes everything that follows this position, and returns it as the log of another origin.
    DiskLog split(Position after, Origin to) {
        DiskLog moved = new DiskLog(after);
        if (after.number() >= end.number()) {
            return moved;
        }
        List<Run> rest = runs.subList(firstEndingAfter(after.number()), runs.size());
        for (Run run : rest) {
            moved.runs.add(run.withOrigin(to));
        }
        rest.clear();
        for (Gap gap : List.copyOf(skipped())) {
            if (gap.upTo().number() > after.number()) {
                skipped.remove(gap);
                moved.skipped = moved.skipped == null ? new ArrayList<>(1) : moved.skipped;
                moved.skipped.add(gap);
            }
        }
        moved.damage = damage;
        moved.end = end;
        end = after;
        if (begin.number() > after.number()) {
            moved.begin = begin; // the first records of the new log were removed already
            begin = after;
        }
        return moved;
    }

    // --- damage

    boolean isReadable(Run run) {
        return damage == null || !damage.undetected.contains(run.end()) && !damage.detected.contains(run.end());
    }

    void corrupt(Run run) {
        if (indexOf(run.end()) >= 0 && isReadable(run)) {
            damage = damage == null ? new Damage() : damage;
            damage.undetected.add(run.end());
        }
    }

    /// @return whether the run is damaged and no read has found this before
    boolean detectDamage(Run run) {
        if (damage == null || !damage.undetected.remove(run.end())) {
            return false;
        }
        damage.detected.add(run.end());
        return true;
    }

    private void removeDamage(Position runEnd) {
        if (damage != null) {
            damage.undetected.remove(runEnd);
            damage.detected.remove(runEnd);
        }
    }

    /// The detected damage, as few gaps as possible.
    List<Gap> damaged() {
        if (damage == null || damage.detected.isEmpty()) {
            return List.of();
        }
        List<Gap> gaps = new ArrayList<>();
        for (Run run : runs) {
            if (damage.detected.contains(run.end())) {
                boolean isAdjacent = !gaps.isEmpty() && gaps.getLast().upTo().equals(run.previous());
                Position after = isAdjacent ? gaps.removeLast().after() : run.previous();
                gaps.add(new Gap(after, run.end()));
            }
        }
        return gaps;
    }
}
