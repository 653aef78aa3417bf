package dev.rumor.protocol;

import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Positions;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The log of one origin: what this node has stored of it, and what other members have stored. [Logs] adds and
/// removes records, and [ReceiptCollector] determines which ones are committed.
final class OriginLog {

    /// If there are more damaged ranges, they are merged, and the intact records between them are requested
    /// again.
    private static final int MAX_GAPS = 256;

    /// Longer than most clients wait. Later receipts still reach them, with the next checkpoint.
    private static final long URGENT_NANOS = Duration.ofSeconds(10).toNanos();

    final Origin origin;

    /// The ends of all runs that the store has got.
    final Positions positions;

    final long originHash;

    /// The value of [#vectorHash] that [Logs] has added to the hash of the version vector.
    long hashInVector;

    private Position written;

    /// The last record that readers can see.
    long delivered;

    /// All active members have stored the records up to this number. It can be higher than what this node has
    /// stored.
    long committed;

    /// The position of the last commit. The log does not contain it any more after its records were removed.
    private Position lastCommit = Position.START;

    /// The [Membership#activeVersion] when [#committed] was determined. Members that have become active later
    /// may lack committed records.
    int committedVersion;

    /// The number of members that have stored the records up to [#committed].
    int committedMembers;

    /// The [Membership#activeHash] of these members.
    int committedHash;

    /// The member of this origin was removed, and all members have stored its records up to this number, see
    /// [Logs#close]; 0 if the log is in use.
    long closedAt;

    /// A majority of the active members has stored the records up to this number.
    long majority;

    /// The number of members that have stored the records up to [#majority].
    int majorityMembers;

    /// The newest commit [without the members that are too small][Message.Commit#excludesSmall], or null.
    Message.Commit withoutSmall;

    /// The highest number in a receipt that this node has collected.
    long newestReceipt;

    /// The last stored record when the collector last checked for lost receipts.
    long expected;

    /// When the members last got a reason to send receipts, such as new records or another route.
    long receiptsExpectedSince;

    /// The oldest and newest announcements of the collector about records that this node has not received yet.
    List<Message.Commit> announcements = List.of();

    /// A client waits for the receipts of the records up to this number; 0 if there is no such client.
    long urgentUpTo;

    /// When [#urgentUpTo] was set.
    private long urgentSince;

    /// The link on which the last records or receipts of the origin have arrived, or null.
    Link linkToOrigin;

    /// The number of clients that wait until other members have stored records of this log.
    int waits;

    /// The number of runs that this node has written to its own log and that are not durable yet.
    int ownWrites;

    /// The last record before the last gap that this process has skipped, or 0. If this is a log of this node, a
    /// copy of its directory has written the records after the gap. Members that have stored those can lack the
    /// records before the gap.
    long lastBeforeGap;

    final MemberGaps memberGaps = new MemberGaps();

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

    /// The end of the last run that the store has got.
    Position received() {
        return positions.last();
    }

    /// The store has written all runs up to this position. Some of them may be damaged.
    Position written() {
        return written;
    }

    /// This node has all records up to this position on its disk. Damaged records do not count.
    Position stored() {
        boolean hasDamage = !damaged.isEmpty() && damaged.getFirst().after().number() < written.number();
        return hasDamage ? damaged.getFirst().after() : written;
    }

    /// The position for receipts. A client that has waited for this member must be able to read its keys here.
    Position confirmed() {
        Position stored = stored();
        return isPending() && applied < stored.number() ? positionAt(applied) : stored;
    }

    boolean isPending() {
        return applied < pending;
    }

    /// See [Event.ChangesPending].
    void setPending(long appliedUpTo, long pendingUpTo) {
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
    boolean contradicts(Position position) {
        boolean isInRange = positions.begin().number() <= position.number()
                && position.number() <= received().number();
        return isInRange && !positions.contains(position) && skipped.stream().noneMatch(gap -> gap.hides(position));
    }

    /// The last position at or before this number, if this node still has it; otherwise the start.
    Position positionAt(long number) {
        return number < positions.begin().number() ? Position.START : positions.atOrBefore(number);
    }

    /// Whether a client still waits for receipts, as far as this node knows.
    boolean isReceiptUrgent() {
        return urgentUpTo > committed;
    }

    void markUrgent(long upTo, long now) {
        urgentUpTo = upTo;
        urgentSince = now;
    }

    /// While a member is absent, nothing is committed, and the other nodes never learn that the client has its answer.
    boolean isRecentlyUrgent(long now) {
        return isReceiptUrgent() && now - urgentSince < URGENT_NANOS;
    }

    /// Records that were committed with other active members cannot be trimmed until they are committed again.
    boolean needsReceipts(int activeHash) {
        return stored().number() > committed || isInVector() && committedHash != activeHash;
    }

    /// The contribution of this log to [Logs#commitHash].
    long commitHash(int activeHash) {
        long upTo = Math.min(committed, stored().number());
        return upTo == 0 || !isInVector() ? 0 : Hash.combine(originHash, committedHash == activeHash ? upTo : -upTo);
    }

    void commit(long upTo) {
        committed = upTo;
        lastCommit = positionAt(upTo);
    }

    /// Records that were committed with other active members can be missing on the current ones.
    long committedBy(int activeHash) {
        return committedHash == activeHash ? committed : closedAt;
    }

    /// All of these active members have stored the records up to this number, unless they were too small.
    long storedWithoutSmall(int activeHash) {
        return withoutSmall != null && withoutSmall.activeHash() == activeHash
                ? withoutSmall.upTo().number()
                : 0;
    }

    Position committedPosition() {
        return lastCommit.number() == committed ? lastCommit : positionAt(committed);
    }

    /// Whether the version vector contains this log. It does not contain empty and closed ones.
    boolean isInVector() {
        return stored().number() > 0 && !isClosed();
    }

    /// Whether all members have stored this log, which has no writer any more.
    boolean isClosed() {
        return closedAt > 0 && closedAt == stored().number();
    }

    /// The entry of this log in the version vector.
    Message.Stored toStored() {
        return new Message.Stored(
                origin,
                stored(),
                committedPosition(),
                committedMembers,
                committedHash,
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
    boolean isEmpty() {
        Position next = positions.begin();
        for (Gap gap : skipped) {
            next = gap.after().equals(next) ? gap.upTo() : next;
        }
        return next.equals(received());
    }

    // --- changes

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
    List<Gap> skipped() {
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
        rest.setPending(applied, pending);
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
        committed = Math.min(committed, after.number());
        majority = Math.min(majority, after.number());
        withoutSmall = null;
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
    List<Gap> damaged() {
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
    boolean isRepairing(Position after) {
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
    Position nextReadable(Position after) {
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

    boolean hasEarly(Position after) {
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
