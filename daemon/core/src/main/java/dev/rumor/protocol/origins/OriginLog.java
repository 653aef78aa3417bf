package dev.rumor.protocol.origins;

import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Positions;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The log of one origin: what this node has stored of it, and what other members have stored. [Logs] adds and
/// removes records, and `ReceiptCollector` determines which ones are committed.
///
/// No record is [written][#written()] or [delivered][#delivered()] before it is [received][#received].
public final class OriginLog {

    /// If there are more damaged ranges, they are merged, and the intact records between them are requested
    /// again.
    private static final int MAX_GAPS = 256;

    private final Origin origin;

    /// The ends of all runs that the store has got.
    private final Positions positions;

    private final long originHash;

    /// The value of [#vectorHash] that [Logs] has added to the hash of the version vector.
    private long hashInVector;

    private Position written;

    /// The last record that readers can see.
    private long delivered;

    private final CommitState commits = new CommitState();
    private final ReceiptDemand demand = new ReceiptDemand(commits);

    /// The number of runs that this node has written to its own log and that are not durable yet.
    private int ownWrites;

    /// The last record before the last gap that this process has skipped, or 0. If this is a log of this node, a
    /// copy of its directory has written the records after the gap. Members that have stored those can lack the
    /// records before the gap.
    private long lastBeforeGap;

    private final MemberGaps memberGaps = new MemberGaps();

    /// While the map lacks stored changes: it has those up to [#applied], and needs those up to [#pending].
    private long applied;

    private long pending;

    private List<Gap> damaged = List.of();
    private List<Gap> skipped = List.of();

    /// For each damaged range that is being repaired, by its start: the end of the last run that the store has
    /// got.
    private final Map<Position, Position> repairs = new LinkedHashMap<>(0);

    /// Runs that arrived before the runs that precede them, by the number that precedes them; null if there are
    /// none.
    private TreeMap<Long, Run> early;

    OriginLog(Origin origin, Positions positions, Position written) {
        this.origin = origin;
        this.originHash = Hash.of(origin);
        this.positions = positions;
        this.written = written;
    }

    public Origin origin() {
        return origin;
    }

    public long originHash() {
        return originHash;
    }

    public CommitState commits() {
        return commits;
    }

    public ReceiptDemand demand() {
        return demand;
    }

    public MemberGaps memberGaps() {
        return memberGaps;
    }

    public long hashInVector() {
        return hashInVector;
    }

    long delivered() {
        return delivered;
    }

    public long lastBeforeGap() {
        return lastBeforeGap;
    }

    /// Whether this node has written a run to this log that is not durable yet.
    public boolean hasOwnWrites() {
        return ownWrites > 0;
    }

    // --- positions

    /// The log begins after this position.
    public Position begin() {
        return positions.begin();
    }

    /// Whether the log begins here, or one of its runs ends here.
    public boolean contains(Position position) {
        return positions.contains(position);
    }

    /// The first position after this number, or null.
    public Position after(long number) {
        return positions.after(number);
    }

    /// The last position at or before this number, or the begin.
    public Position atOrBefore(long number) {
        return positions.atOrBefore(number);
    }

    /// The last positions, in order.
    public List<Position> newest(int limit) {
        return positions.newest(limit);
    }

    /// The end of the last run that the store has got.
    public Position received() {
        return positions.last();
    }

    /// The store has written all runs up to this position. Some of them may be damaged.
    public Position written() {
        return written;
    }

    /// This node has all records up to this position on its disk. Damaged records do not count.
    public Position stored() {
        boolean hasDamage = !damaged.isEmpty() && damaged.getFirst().after().number() < written.number();
        return hasDamage ? damaged.getFirst().after() : written;
    }

    /// The position for receipts. A client that has waited for this member must be able to read its keys here.
    public Position confirmed() {
        Position stored = stored();
        return isPending() && applied < stored.number() ? positionAt(applied) : stored;
    }

    public boolean isPending() {
        return applied < pending;
    }

    /// See `Event.ChangesPending`.
    void changesPending(long appliedUpTo, long pendingUpTo) {
        applied = appliedUpTo;
        pending = pendingUpTo;
    }

    /// Returns whether [#confirmed] may have changed.
    boolean advanceApplied(long upTo) {
        boolean hasChanged = isPending() && upTo > applied;
        applied = Math.max(applied, upTo);
        return hasChanged;
    }

    /// Whether a log that contains this position has other records than this one.
    public boolean contradicts(Position position) {
        boolean isInRange = positions.begin().number() <= position.number()
                && position.number() <= received().number();
        return isInRange && !positions.contains(position) && skipped.stream().noneMatch(gap -> gap.hides(position));
    }

    /// The last position at or before this number, if this node still has it; otherwise the start.
    public Position positionAt(long number) {
        return number < positions.begin().number() ? Position.START : positions.atOrBefore(number);
    }

    /// Records that were committed with other active members cannot be trimmed until they are committed again.
    public boolean needsReceipts(int activeHash) {
        return stored().number() > commits.upTo() || isInVector() && commits.activeHash() != activeHash;
    }

    /// The contribution of this log to [Logs#commitHash].
    long commitHash(int activeHash) {
        long upTo = Math.min(commits.upTo(), stored().number());
        return upTo == 0 || !isInVector()
                ? 0
                : Hash.combine(originHash, commits.activeHash() == activeHash ? upTo : -upTo);
    }

    public Position committedPosition() {
        return commits.lastPosition().number() == commits.upTo() ? commits.lastPosition() : positionAt(commits.upTo());
    }

    /// Whether the version vector contains this log. It does not contain empty and closed ones.
    public boolean isInVector() {
        return stored().number() > 0 && !isClosed();
    }

    /// Whether all members have stored this log, which has no writer any more.
    public boolean isClosed() {
        return commits.closedAt() > 0 && commits.closedAt() == stored().number();
    }

    /// The entry of this log in the version vector.
    public Message.Stored toStored() {
        return new Message.Stored(
                origin,
                stored(),
                committedPosition(),
                commits.members(),
                commits.activeHash(),
                confirmed(),
                memberGaps.own(),
                memberGaps.skippedByAny());
    }

    /// The contribution of this log to the hash of the version vector.
    long vectorHash() {
        Position upTo = stored();
        return isInVector() ? Hash.combine(originHash + upTo.number(), upTo.hash()) : 0;
    }

    /// Whether all records of this log were trimmed or lost.
    public boolean isEmpty() {
        Position next = positions.begin();
        for (Gap gap : skipped) {
            next = gap.after().equals(next) ? gap.upTo() : next;
        }
        return next.equals(received());
    }

    // --- changes

    void ownWriteStarted() {
        ownWrites++;
    }

    /// A run of this node becomes part of the log only when it is durable.
    void ownWriteFinished(Position end) {
        assert ownWrites > 0 : "the store has written an unknown run of " + this;
        ownWrites--;
        append(end);
    }

    void deliveredUpTo(long number) {
        assert number >= delivered : "readers get each record once";
        delivered = number;
    }

    /// Call this after each change of the log. Returns the change of [#hashInVector].
    long updateHash() {
        assert written.number() <= received().number() : "written " + written + " is beyond " + this;
        assert delivered <= received().number() : "delivered " + delivered + " is beyond " + this;
        long change = vectorHash() - hashInVector;
        hashInVector += change;
        return change;
    }

    void append(Position end) {
        positions.add(end);
    }

    void written(Position upTo) {
        written = upTo;
        for (Gap gap : skipped) {
            written = gap.after().equals(written) ? gap.upTo() : written;
        }
    }

    void trimmed(Position begin) {
        positions.removeUpTo(begin);
        damaged = select(damaged, gap -> gap.upTo().number() > begin.number());
        skipped = select(skipped, gap -> gap.upTo().number() > begin.number());
        written = written.number() < begin.number() ? begin : written;
    }

    private static List<Gap> select(List<Gap> gaps, Predicate<Gap> condition) {
        return gaps.isEmpty() ? gaps : gaps.stream().filter(condition).toList();
    }

    /// Continues the log after records that are lost.
    void skip(Gap gap) {
        if (gap.after().equals(received())) {
            positions.add(gap.upTo());
        } else {
            removeDamaged(gap.after(), gap.upTo());
            positions.insert(gap.upTo());
        }
        addSkipped(gap);
        lastBeforeGap = Math.max(lastBeforeGap, gap.after().number());
        written(written);
    }

    /// The records that this log does not contain because no member had them any more.
    public List<Gap> skipped() {
        return skipped;
    }

    void addSkipped(Gap gap) {
        skipped = new ArrayList<>(skipped);
        skipped.add(gap);
        memberGaps.addOwn(gap.after().number(), gap.upTo().number());
    }

    /// Moves the records after this position to another log.
    OriginLog split(Position after, Origin target) {
        boolean isWritten = written.number() >= after.number();
        OriginLog rest = new OriginLog(target, positions.split(after), isWritten ? written : Position.START);
        rest.delivered = Math.max(delivered, after.number());
        rest.damaged = gapsAfter(after, damaged);
        rest.skipped = gapsAfter(after, skipped);
        rest.lastBeforeGap = lastBeforeGap;
        memberGaps.copyTo(rest.memberGaps);
        rest.changesPending(applied, pending);
        pending = Math.min(pending, after.number());
        damaged = gapsBefore(after, damaged);
        skipped = gapsBefore(after, skipped);
        repairs.forEach((begin, end) -> {
            if (begin.number() >= after.number()) {
                rest.repairs.put(begin, end);
            }
        });
        repairs.values().removeIf(end -> end.number() > after.number());
        written = isWritten ? after : written;
        delivered = Math.min(delivered, after.number());
        commits.truncated(after.number());
        return rest;
    }

    private static List<Gap> gapsBefore(Position end, List<Gap> gaps) {
        return gaps.stream()
                .filter(gap -> gap.after().number() < end.number())
                .map(gap -> gap.contains(end.number()) ? new Gap(gap.after(), end) : gap)
                .toList();
    }

    private static List<Gap> gapsAfter(Position begin, List<Gap> gaps) {
        return gaps.stream()
                .filter(gap -> gap.upTo().number() > begin.number())
                .map(gap -> gap.contains(begin.number()) ? new Gap(begin, gap.upTo()) : gap)
                .toList();
    }

    // --- damage

    /// The records that the store cannot read, in order.
    public List<Gap> damaged() {
        return damaged;
    }

    void addDamaged(Gap gap) {
        List<Gap> gaps = new ArrayList<>(damaged);
        gaps.add(gap);
        gaps.sort(Comparator.comparingLong(each -> each.after().number()));
        List<Gap> merged = new ArrayList<>();
        for (Gap each : gaps) {
            Gap last = merged.isEmpty() ? null : merged.getLast();
            if (last != null && (last.upTo().number() > each.after().number() || merged.size() == MAX_GAPS)) {
                Position end = last.upTo().number() > each.upTo().number() ? last.upTo() : each.upTo();
                merged.set(merged.size() - 1, new Gap(last.after(), end));
            } else {
                merged.add(each);
            }
        }
        damaged = merged;
        repairs.keySet()
                .removeIf(
                        after -> damaged.stream().noneMatch(each -> each.after().equals(after)));
    }

    private Gap damagedAround(Run run) {
        for (Gap gap : damaged) {
            if (gap.after().number() <= run.previous().number()
                    && run.end().number() <= gap.upTo().number()) {
                return gap;
            }
        }
        return null;
    }

    /// Whether the run replaces the next records of a damaged range, and does not belong to another continuation
    /// of this log. The ends of the damaged runs can be unknown.
    ///
    /// @param isRepair whether the log of the sender contains the end of the range
    boolean isRepairedBy(Run run, boolean isRepair) {
        Gap gap = damaged.isEmpty() ? null : damagedAround(run);
        return gap != null
                && run.previous().equals(repairs.getOrDefault(gap.after(), gap.after()))
                && (positions.contains(run.end()) || isRepair && endsBeforeNextKnownRun(run));
    }

    private boolean endsBeforeNextKnownRun(Run run) {
        return run.end().number() < positions.after(run.previous().number()).number();
    }

    /// Whether the store is writing runs that replace the damaged records after this position.
    public boolean isRepairing(Position after) {
        return repairs.containsKey(after)
                && damaged.stream().anyMatch(gap -> gap.after().equals(after));
    }

    void repairing(Run run) {
        repairs.put(damagedAround(run).after(), run.end());
        positions.insert(run.end());
    }

    /// The store has written the runs in this range. Some of them may replace damaged records.
    void rewritten(Position after, Position upTo) {
        for (Gap gap : List.copyOf(damaged)) {
            Position repaired = repairs.get(gap.after());
            boolean isInRange =
                    after.number() <= gap.after().number() && gap.after().number() < upTo.number();
            if (repaired == null || !isInRange) {
                continue;
            }
            repairs.remove(gap.after());
            if (upTo.number() < repaired.number()) {
                repairs.put(upTo, repaired);
            }
            removeDamaged(gap.after(), repaired.number() < upTo.number() ? repaired : upTo);
        }
    }

    private void removeDamaged(Position after, Position upTo) {
        List<Gap> rest = new ArrayList<>();
        for (Gap gap : damaged) {
            boolean isRemoved =
                    gap.after().number() >= after.number() && gap.after().number() < upTo.number();
            if (!isRemoved) {
                rest.add(gap);
            } else if (upTo.number() < gap.upTo().number()) {
                rest.add(new Gap(upTo, gap.upTo()));
            }
        }
        damaged = rest;
    }

    /// If the records after this position cannot be read here, returns the next position after which there are
    /// readable records. Otherwise returns null.
    public Position nextReadable(Position after) {
        if (after.number() < positions.begin().number()) {
            return positions.begin();
        }
        for (List<Gap> gaps : List.of(damaged, skipped)) {
            for (Gap gap : gaps) {
                if (gap.contains(after.number() + 1)) {
                    return gap.upTo();
                }
            }
        }
        return null;
    }

    // --- early runs

    /// Returns false if the run is known already.
    boolean addEarly(Run run) {
        early = early == null ? new TreeMap<>() : early;
        return early.putIfAbsent(run.previous().number(), run) == null;
    }

    public boolean hasEarly(Position after) {
        Run run = early == null ? null : early.get(after.number());
        return run != null
                && run.previous().equals(after)
                && after.number() > received().number();
    }

    /// Removes all early runs, and returns their size.
    long removeEarly() {
        long bytes =
                early == null ? 0 : early.values().stream().mapToLong(Run::cost).sum();
        early = null;
        return bytes;
    }

    /// Removes and returns the first early run if the runs before it have arrived. Otherwise returns null. The
    /// log can contain this run already, if it has also arrived in order.
    Run takeEarly() {
        if (early == null || early.firstKey() > received().number()) {
            return null;
        }
        Run run = early.pollFirstEntry().getValue();
        early = early.isEmpty() ? null : early;
        return run;
    }

    @Override
    public String toString() {
        return origin + " " + positions.begin() + ".." + received();
    }
}
