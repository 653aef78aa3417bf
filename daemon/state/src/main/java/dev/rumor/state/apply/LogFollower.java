package dev.rumor.state.apply;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.state.apply.ReplicaEffect.Warn.Kind;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Applies the records of all logs to the map, in the order of each log.
///
/// A record that cannot be decoded never counts as applied, and its log stops there. Otherwise, a member that can
/// decode it would conclude from this map that its keys were deleted, see [StateMap#merge]. Only a record that no
/// release can decode is skipped.
///
/// A log also stops at a record for which the map has no memory, see [MemoryShortage].
///
/// The follower also reads the records that a copy has already covered. The other map can have given them up, or
/// can have followed another continuation of the log.
public final class LogFollower {
    private static final int MAX_GAPS = 64;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private static final class Log {
        /// The last record that can be read.
        private long available;

        /// The last record that was read or passed. A copy can advance the map beyond it.
        private long position;

        /// The log does not contain the next records up to this number. 0 if it contains them.
        private long missingUpTo;

        /// The timestamp of the last record that was read, unless the log has passed records since.
        private long timestamp = UNKNOWN;

        /// The number of the current read, or 0.
        private long read;

        /// The last record that could not be decoded, or 0.
        private long undecodable;

        private String problem = "";
        private boolean hasForgottenWrites;

        /// The records that the node had skipped before its start.
        private List<Gap> skipped = List.of();

        /// The records that it has skipped since then, unless the map has passed them.
        private final List<Gap> newlySkipped = new ArrayList<>();

        /// The last record at the start of the node.
        private long endAtStart;

        /// The memory that the next record needs in addition, if the log has stopped for that reason.
        private long missingMemory;
    }

    private final ReplicaContext context;
    private final StateMap map;
    private final Limits limits;
    private final Map<Origin, Long> unreadAtStart;
    private final Map<Origin, Log> logs = new LinkedHashMap<>();

    /// The logs of the current reads.
    private final TreeMap<Long, Origin> reads = new TreeMap<>();

    /// The logs with missing records.
    private final TreeSet<Origin> gaps = new TreeSet<>();

    /// The logs that have stopped for lack of memory.
    private final TreeSet<Origin> full = new TreeSet<>();

    /// Null until this node accepts records.
    private Origin own;

    /// The last record that the own log had at that time.
    private long ownAtStart;

    /// Whether a log has paused for the own one, see [#mustLeaveRoom].
    private boolean isOwnAwaited;

    private long lastRead;

    /// See [#copiedWithoutConfirmation].
    private Function<Origin, Deletions> unconfirmed = _ -> Deletions.NONE;

    /// @param unreadAtStart the result of [#unread] in the last commit
    public LogFollower(ReplicaContext context, Map<Origin, Long> unreadAtStart) {
        this.unreadAtStart = unreadAtStart;
        this.context = context;
        this.map = context.map();
        this.limits = context.limits();
    }

    private Log log(Origin origin) {
        return logs.computeIfAbsent(origin, any -> new Log());
    }

    public void setOwnOrigin(Origin origin) {
        own = origin;
        ownAtStart = available(origin);
        checkOwnLog();
    }

    /// The log lacks applied records of this node if its directory was restored from a backup.
    public void checkOwnLog() {
        if (own != null && map.applied(own) > available(own)) {
            context.post(new Event.ChangesApplied(own, map.applied(own)));
        }
    }

    /// Does not remove records that the map has not read yet, even if a copy covers them: its source can have given
    /// them up. The stopped log of a removed member is an exception, because it would fill the disk forever.
    public Effect.Trim limit(Effect.Trim trim) {
        return trim.limitedTo(origin -> isStopped(origin) && !isMember(origin) ? Long.MAX_VALUE : position(origin));
    }

    private boolean isMember(Origin origin) {
        return context.members().anyMatch(each -> each.origin().equals(origin));
    }

    /// The map is empty now.
    public void cleared() {
        reads.clear();
        gaps.clear();
        full.clear();
        for (Log log : logs.values()) {
            log.read = 0;
            log.missingUpTo = 0;
            log.undecodable = 0;
            log.timestamp = UNKNOWN;
        }
    }

    /// The map passes records of these origins on the word of one member. It cannot take the deletions of that member,
    /// but the passed records must not restore what they have deleted.
    public void copiedWithoutConfirmation(Set<Origin> origins, Deletions reported) {
        unconfirmed = origin -> origins.contains(origin) ? reported : Deletions.NONE;
    }

    /// Frees the memory of the unconfirmed deletions, unless passed records still need them.
    public void copyConfirmed() {
        unconfirmed = unread().isEmpty() ? _ -> Deletions.NONE : unconfirmed;
    }

    /// The emptied map has copied another one.
    public void continueAfterCopy() {
        logs.forEach((origin, log) -> log.position = Math.min(log.available, map.applied(origin)));
    }

    /// The next [#readNext] begins with this record at the latest.
    public void rewindTo(StateRecordId id) {
        Log log = logs.get(id.origin());
        if (log != null && id.number() <= position(id.origin())) {
            reads.remove(log.read);
            log.read = 0;
            log.missingUpTo = 0;
            log.position = Math.min(log.position, id.number() - 1);
        }
    }

    public boolean isBehind(Origin origin) {
        return position(origin) < available(origin);
    }

    /// The map has the changes of this log up to this number.
    public long position(Origin origin) {
        Log log = logs.get(origin);
        return log == null ? 0 : Math.min(Math.max(log.position, log.missingUpTo), map.applied(origin));
    }

    /// The [#position] in each log that a copy has passed. The next process must continue there, because only the
    /// records contain the history of the copied keys.
    public SortedMap<Origin, Long> unread() {
        SortedMap<Origin, Long> unread = new TreeMap<>();
        map.versionVector().forEach((origin, applied) -> {
            if (position(origin) < applied) {
                unread.put(origin, position(origin));
            }
        });
        return unread;
    }

    /// The memory that the map lacks for the next record of each stopped log; 0 if no log has stopped for that
    /// reason.
    public long missingMemory() {
        return full.isEmpty()
                ? 0
                : full.stream()
                        .mapToLong(origin -> logs.get(origin).missingMemory)
                        .sum();
    }

    /// The own log stops later than the others, so that the clients of this node can still delete keys.
    private long freeMemory(Origin origin) {
        return (origin.equals(own) ? limits.maxOwnMemory(map.entries().derivedMemory()) : maxMemory())
                - map.entries().memory();
    }

    private long maxMemory() {
        return limits.withDerived(map.entries().derivedMemory()).maxMemory();
    }

    private boolean hasMemoryFor(StateRecord record, Origin origin, Log log) {
        long growth = limits.maxMemory() == Limits.UNLIMITED ? 0 : Growth.memory(record, origin, map.entries(), limits);
        if (growth > 0 && growth > freeMemory(origin) && !fitsIntoReserve(record, growth)) {
            log.missingMemory = growth;
            full.add(origin);
            return false;
        }
        boolean waits = growth > 0 && !origin.equals(own) && mustLeaveRoom(growth);
        isOwnAwaited |= waits;
        return !waits;
    }

    /// After a restart, the other logs leave room for the own one. A node whose own log has stopped cannot delete
    /// keys.
    private boolean mustLeaveRoom(long growth) {
        return isLoadingOwnLog() && map.entries().memory() + growth > maxMemory() - limits.capacity();
    }

    private boolean isLoadingOwnLog() {
        return own == null || map.applied(own) < ownAtStart && isReading(own);
    }

    /// Whether a gap keeps the map from records that this node wrote before its start. A new write would replace their
    /// values without a conflict, and could get a lower timestamp.
    public boolean lacksEarlierOwnRecords() {
        return own != null && map.applied(own) < Math.min(ownAtStart, available(own)) && !isStopped(own);
    }

    private boolean fitsIntoReserve(StateRecord record, long growth) {
        long excess = map.entries().memory() + growth - maxMemory();
        return record.hasNoValues() && excess <= Limits.tombstoneReserve(maxMemory());
    }

    /// The records up to this number can be read, unless they were trimmed or lost.
    public void extended(Origin origin, long upTo) {
        Log log = log(origin);
        log.available = Math.max(log.available, upTo);
        readNext(origin, log);
    }

    /// Skips records without changes if the map has applied all records before them, and returns whether it did.
    public boolean skip(Origin origin, long after, long upTo) {
        Log log = logs.get(origin);
        if (log == null || log.available != after || position(origin) != after) {
            return false;
        }
        log.available = upTo;
        log.position = upTo;
        map.skip(origin, upTo);
        return true;
    }

    /// Continues to read all logs, and tries again to read damaged records.
    public void readNext() {
        new TreeMap<>(logs).forEach(this::readNext);
    }

    private void readNext(Origin origin, Log log) {
        if (!context.may(Phase.Action.APPLY)) {
            return;
        }
        if (log.missingMemory <= freeMemory(origin)) {
            full.remove(origin);
        }
        long after = position(origin);
        boolean hasNext = after < log.available && after >= log.missingUpTo;
        if (hasNext && log.read == 0 && !full.contains(origin) && !isStopped(origin)) {
            log.read = ++lastRead;
            reads.put(log.read, origin);
            context.request(new ReplicaEffect.Read(log.read, origin, after, log.available));
        }
    }

    /// @param upTo the last record that was read, even if it does not change the map
    public List<StateEvent> received(long read, long upTo, List<LoggedRecord> records) {
        List<StateEvent> events = new ArrayList<>();
        Origin origin = reads.remove(read);
        if (origin != null) {
            Log log = logs.get(origin);
            log.read = 0;
            for (LoggedRecord each : records) {
                if (!apply(new StateRecordId(origin, each.number()), each, log, events)) {
                    return events;
                }
                log.position = Math.max(log.position, each.number());
            }
            if (upTo > position(origin) || !records.isEmpty()) {
                log.position = Math.max(log.position, upTo);
                map.skip(origin, upTo);
                readNext(origin, log);
            }
            if (isOwnAwaited && !isLoadingOwnLog()) {
                isOwnAwaited = false;
                // Another read of the own log would make the others wait again.
                new TreeMap<>(logs).forEach((each, waiting) -> {
                    if (!each.equals(own)) {
                        readNext(each, waiting);
                    }
                });
            }
        }
        return events;
    }

    /// Returns false if the log stops at this record.
    private boolean apply(StateRecordId id, LoggedRecord logged, Log log, List<StateEvent> events) {
        boolean isCopied = id.number() <= map.applied(id.origin());
        try {
            StateRecord whole = logged.decode();
            StateRecord record = isCopied ? map.missingPart(id, whole, unconfirmed.apply(id.origin())) : whole;
            if (!hasMemoryFor(record, id.origin(), log)) {
                return false;
            }
            if (!isCopied && !log.hasForgottenWrites && map.isForgotten(new WriteVersion(record.timestamp(), id))) {
                log.hasForgottenWrites = true;
                context.warn("the cluster has forgotten the writer of " + id
                        + ", so this node skips its writes that are older than a forgotten deletion;"
                        + " set a key again if it is missing");
            }
            map.logContinues(id.origin(), log.timestamp, whole.timestamp());
            log.timestamp = whole.timestamp();
            context.history().applying(id, logged, whole);
            if (context.options().reportsRecords()) {
                context.emit(new ReplicaEffect.Applied(id, logged.topic(), whole));
            }
            events.addAll(isCopied ? map.repair(id, logged.clock(), record) : map.apply(id, logged.clock(), record));
            events.addAll(map.findHiddenConflicts(id, logged.clock(), whole));
            return true;
        } catch (InvalidStateException e) {
            log.timestamp = UNKNOWN;
            if (isCopied) {
                return true;
            }
            if (logged.isInvalidInAllReleases()) {
                context.warn(
                        Kind.UNDECODABLE,
                        "the record " + id + " is invalid, and no node applies it: " + e.getMessage());
                return true;
            }
            log.undecodable = id.number();
            log.problem = e.getMessage();
            report(id.origin(), log);
            return false;
        }
    }

    /// Whether the log has stopped at a record that cannot be decoded. A copy of another map can end this.
    public boolean isStopped(Origin origin) {
        Log log = logs.get(origin);
        return log != null && log.undecodable > map.applied(origin);
    }

    /// The origins whose next records are missing, or cannot be decoded.
    public List<Origin> stalled() {
        List<Origin> missing = gaps();
        return logs.keySet().stream()
                .filter(each -> missing.contains(each) || isStopped(each))
                .toList();
    }

    public void reportStoppedLogs() {
        logs.forEach((origin, log) -> {
            if (isStopped(origin)) {
                report(origin, log);
            }
        });
    }

    private void report(Origin origin, Log log) {
        context.warn(
                Kind.UNDECODABLE,
                "this node applies no more changes of keys by " + origin + ", because it cannot decode "
                        + origin.recordId(log.undecodable) + ": " + log.problem);
    }

    /// The log does not contain the next records up to this number.
    public void receivedGap(long read, long upTo) {
        Origin origin = reads.remove(read);
        if (origin != null) {
            Log log = logs.get(origin);
            log.read = 0;
            log.missingUpTo = upTo;
            log.timestamp = UNKNOWN;
            context.history().recordsMissed();
            if (map.precedesBranch(new StateRecordId(origin, upTo))) {
                map.skip(origin, upTo);
            }
            if (upTo > map.applied(origin)) {
                gaps.add(origin);
            } else {
                readNext(origin, log);
            }
        }
    }

    public void skipped(Origin origin, Gap gap) {
        List<Gap> skipped = log(origin).newlySkipped;
        skipped.removeIf(each -> each.upTo().number() <= map.applied(origin));
        // A map that has stopped must not collect gaps without a limit.
        boolean joinsLast = skipped.size() >= MAX_GAPS
                && skipped.getLast().upTo().number() < gap.upTo().number();
        skipped.add(joinsLast ? new Gap(skipped.removeLast().after(), gap.upTo()) : gap);
    }

    /// The last record that the log contains without a gap after this number.
    public long readableAfter(Origin origin, long number) {
        Log log = logs.get(origin);
        return log == null
                ? 0
                : Stream.concat(log.skipped.stream(), log.newlySkipped.stream())
                        .filter(gap -> gap.upTo().number() > number)
                        .mapToLong(gap -> gap.after().number())
                        .reduce(log.available, Math::min);
    }

    /// The last record of this log, or 0.
    public long available(Origin origin) {
        Log log = logs.get(origin);
        return log == null ? 0 : log.available;
    }

    public boolean isReading(Origin origin) {
        Log log = logs.get(origin);
        return log != null && log.read != 0;
    }

    /// Whether the map has advanced over missing records since the last call of [#hasGaps].
    public boolean hasPassedGap() {
        return gaps.stream().anyMatch(origin -> logs.get(origin).missingUpTo <= map.applied(origin));
    }

    public boolean hasGaps() {
        gaps.removeIf(origin -> logs.get(origin).missingUpTo <= map.applied(origin));
        return !gaps.isEmpty();
    }

    public List<Origin> gaps() {
        return hasGaps() ? List.copyOf(gaps) : List.of();
    }

    /// The last missing record of one of the [#gaps].
    public long gapEnd(Origin origin) {
        return logs.get(origin).missingUpTo;
    }

    /// No other member has the missing records.
    public void skipGaps() {
        for (Origin origin : gaps) {
            context.warn("changes of the keys by " + origin + " are lost, because no member has them any more");
            map.giveUp(origin, logs.get(origin).missingUpTo);
        }
        readNext();
    }

    /// Whether the map has applied all records that can be read and decoded.
    ///
    /// @param acceptsSkipped whether it is enough to reach skipped records that the node lacked at its start
    public boolean isCaughtUp(boolean acceptsSkipped) {
        // A starting node asks after each read, and would otherwise search thousands of logs each time.
        return reads.values().stream().allMatch(origin -> isCaughtUp(origin, acceptsSkipped))
                && logs.keySet().stream().allMatch(origin -> isCaughtUp(origin, acceptsSkipped));
    }

    private boolean isCaughtUp(Origin origin, boolean acceptsSkipped) {
        long applied = map.applied(origin);
        return applied >= available(origin)
                || isStopped(origin)
                || acceptsSkipped && isSkipped(logs.get(origin), applied + 1);
    }

    /// A new gap before the former end of the log replaces damaged records, whose values the node may have served.
    private static boolean isSkipped(Log log, long number) {
        return Stream.concat(log.skipped.stream(), number > log.endAtStart ? log.newlySkipped.stream() : Stream.empty())
                .anyMatch(gap -> gap.contains(number));
    }

    /// A node trims only changes that it has saved or never applied. Without a saved map, it may have lost the file.
    public void start(Event.StoredLog stored, boolean hasSavedMap) {
        List<Gap> skipped = new ArrayList<>(stored.skipped());
        if (hasSavedMap && stored.begin().number() > 0) {
            skipped.add(new Gap(Position.START, stored.begin()));
        }
        Position end =
                stored.runEnds().isEmpty() ? stored.begin() : stored.runEnds().getLast();
        Log log = logs.computeIfAbsent(stored.origin(), any -> new Log());
        log.skipped = skipped;
        log.endAtStart = end.number();
        log.position = startPosition(stored);
        extended(stored.origin(), end.number());
    }

    /// The saved map can have followed another continuation of the log: it can be older than the branch, or have its
    /// progress from a copy.
    private long startPosition(Event.StoredLog stored) {
        if (map.hasBranch(stored.origin())) {
            return 0;
        }
        long applied = map.applied(stored.origin());
        boolean isInLog = stored.runEnds().stream().anyMatch(each -> each.number() == applied);
        long read = isInLog ? unreadAtStart.getOrDefault(stored.origin(), applied) : 0;
        return Math.min(applied, Math.max(read, stored.begin().number()));
    }

    public void moved(Origin from, long after, Origin to) {
        Log log = logs.get(from);
        if (log != null) {
            long available = log.available;
            forgotten(from);
            log(from).position = Math.min(log.position, after);
            log(to).position = log.position;
            extended(from, Math.min(available, after));
            extended(to, available);
        }
    }

    public void forgotten(Origin origin) {
        Log log = logs.remove(origin);
        if (log != null) {
            reads.remove(log.read);
            gaps.remove(origin);
            full.remove(origin);
        }
    }
}
