package dev.rumor.protocol.origins;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Positions;
import dev.rumor.protocol.log.Run;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The logs of all origins.
///
/// A log stores its runs strictly in the order in which the origin wrote them. One position therefore describes
/// all records that a node has of an origin, and a run that arrives too early waits in memory.
public final class Logs {

    // The numbers of steps in a full log, see hasGrownOneStep.
    private static final int SMALL_STEPS_PER_LOG = 32;
    private static final int LARGE_STEPS_PER_LOG = 8;

    /// A version vector of this length fits into a frame of 9 MiB, even if all names are long.
    public static final int MAX_ORIGINS = 65_536;

    /// Early runs use at most this much memory. Further ones are discarded and requested again later.
    private static final long MAX_EARLY_BYTES = 4 << 20;

    /// If the store has this much to write, received runs are discarded and requested again later.
    private static final long MAX_UNWRITTEN_BYTES = 32 << 20;

    /// The same for small runs, which need much more memory than they cost.
    private static final int MAX_UNWRITTEN_RUNS = 65_536;

    /// The hash of the version vector can exclude records that were stored within this time.
    private static final long RECENT_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int MAX_RECENT = 1_024;

    public enum Outcome {
        /// The run continues the log.
        APPENDED,
        /// The run replaces damaged records.
        REPAIRED,
        /// The records are stored already.
        KNOWN,
        /// The runs before it are missing.
        EARLY,
        /// There is no room for it.
        DISCARDED,
        /// The run belongs to another continuation of this log.
        DIVERGED
    }

    /// A run that the store has got but not yet written.
    private record Unwritten(Origin origin, Position end, long clock, long cost) {}

    /// A run that was stored recently, and how it has changed the hash of the version vector.
    private record Recent(long clock, long storedAt, long hashChange) {}

    private final Context context;
    private final Settings settings;
    private final HybridClock clock = new HybridClock();
    private final Map<Origin, OriginLog> logs = new LinkedHashMap<>();
    private final Set<Branch> branches = new LinkedHashSet<>();
    private final Map<Origin, Branch> branchesByTarget = new LinkedHashMap<>();
    private final Set<Origin> reserved = new LinkedHashSet<>();
    private final ArrayDeque<Unwritten> unwritten = new ArrayDeque<>();
    private final ArrayDeque<Recent> recent = new ArrayDeque<>();
    private final Set<OriginLog> changed = new LinkedHashSet<>();
    private long unwrittenBytes;
    private long earlyBytes;
    private long bytes;
    private long writtenBytes;
    private long vectorHash;

    /// See [#allowOverflow].
    private Predicate<Origin> mayOverflow = any -> false;

    public Logs(Context context, Settings settings) {
        this.context = context;
        this.settings = settings;
    }

    public void start(Event.Started started) {
        bytes = started.bytes();
        clock.advance(started.lastClock(), context.wallMillis());
        for (Event.StoredLog each : started.logs()) {
            Positions positions = new Positions(each.begin());
            each.runEnds().forEach(positions::add);
            OriginLog log = new OriginLog(each.origin(), positions, positions.last());
            log.deliveredUpTo(positions.last().number());
            each.damaged().forEach(log::addDamaged);
            each.skipped().forEach(log::addSkipped);
            log.memberGaps()
                    .addOwn(0, each.begin().number()); // the store does not remember the gaps that it has trimmed
            logs.put(log.origin(), log);
            updateHash(log);
        }
    }

    /// Returns null if there are too many logs, or if the origin is [reserved][#reserve].
    public OriginLog getOrCreate(Origin origin) {
        return logs.size() < MAX_ORIGINS && !isReserved(origin)
                ? logs.computeIfAbsent(origin, Logs::emptyLog)
                : logs.get(origin);
    }

    private static OriginLog emptyLog(Origin origin) {
        return new OriginLog(origin, new Positions(Position.START), Position.START);
    }

    // --- records of other nodes

    /// Stores a run that a peer has sent, unless it is known already.
    ///
    /// @param run see [#resolve]
    /// @param isRequested whether this node has requested it
    /// @param isRepair see `Fetcher.canRepair`
    public Outcome receive(Run run, boolean isRequested, boolean isRepair) {
        OriginLog log = getOrCreate(run.origin());
        if (log == null) {
            return Outcome.DISCARDED;
        }
        if (log.isRepairedBy(run, isRepair)) {
            context.add(new Effect.Append(run));
            log.repairing(run);
            return Outcome.REPAIRED;
        }
        Position last = log.received();
        if (run.previous().number() > last.number()) {
            return hold(log, run);
        }
        if (run.end().number() <= last.number() && !log.contradicts(run.end())) {
            return Outcome.KNOWN;
        }
        if (!run.previous().equals(last)) {
            return Outcome.DIVERGED;
        }
        boolean hasRoom = isRequested ? hasReserve(log.origin()) : !hasReachedLimit();
        if (log.hasOwnWrites() || !hasRoom || isStoreBehind()) {
            return Outcome.DISCARDED;
        }
        append(log, run);
        appendEarly(log);
        return Outcome.APPENDED;
    }

    private void appendEarly(OriginLog log) {
        for (Run next = log.takeEarly(); next != null; next = log.takeEarly()) {
            earlyBytes -= next.cost();
            assert earlyBytes >= 0 : "each early run is taken once";
            if (next.previous().equals(log.received())) {
                append(log, next);
            }
        }
    }

    private Outcome hold(OriginLog log, Run run) {
        if (earlyBytes + run.cost() > MAX_EARLY_BYTES) {
            return Outcome.DISCARDED;
        }
        earlyBytes += log.addEarly(run) ? run.cost() : 0;
        return Outcome.EARLY;
    }

    private void append(OriginLog log, Run run) {
        context.add(new Effect.Append(run));
        log.append(run.end());
        clock.advance(run.clock(), context.wallMillis());
        write(run.origin(), run.end(), run.clock(), run.cost());
        deliver(log, run.end());
    }

    private void write(Origin origin, Position end, long runClock, long cost) {
        unwritten.add(new Unwritten(origin, end, runClock, cost));
        unwrittenBytes += cost;
        bytes += cost;
    }

    private void deliver(OriginLog log, Position upTo) {
        if (upTo.number() > log.delivered()) {
            context.add(new Effect.Deliver(log.origin(), log.delivered(), upTo.number()));
            log.deliveredUpTo(upTo.number());
        }
    }

    // --- space

    /// Whether the store has runs that are not durable yet.
    public boolean isWriting() {
        return !unwritten.isEmpty();
    }

    /// When its origin wrote the first run that waits for the store. Requires [#isWriting].
    public long firstUnwrittenMillis() {
        return unwritten.element().clock() >>> Run.CLOCK_COUNTER_BITS;
    }

    /// Whether this node discards all further runs until the store has written some.
    public boolean isStoreBehind() {
        return unwrittenBytes > MAX_UNWRITTEN_BYTES || unwritten.size() > MAX_UNWRITTEN_RUNS;
    }

    /// Whether there is room for new records of this node that cost this much. The rest of the space is reserved
    /// for the records that other members write at the same time.
    public boolean hasRoom(long cost) {
        Settings.Retention limits = settings.retention();
        return bytes + cost <= limits.maxBytes() - (limits.maxBytes() - limits.bytes()) / 4;
    }

    /// Whether there is room for records that this node requests. They can exceed the limit: otherwise, members
    /// that are full of different records could never exchange them, and no record would become removable.
    ///
    /// The last part of the reserve is for records that let a log be trimmed.
    public boolean hasReserve(Origin origin) {
        long maxBytes = settings.retention().maxBytes();
        return bytes < 2 * maxBytes
                || bytes < 3 * maxBytes && (isNeededForCommit(origin) || isFirstUncommitted(origin))
                || mayOverflow.test(origin);
    }

    /// Partitions can fill a reserve of any size. The requested records of these origins are stored anyway.
    public void allowOverflow(Predicate<Origin> origins) {
        mayOverflow = origins;
    }

    /// Whether this node stores only the records that it requests.
    public boolean hasReachedLimit() {
        return bytes >= settings.retention().maxBytes();
    }

    public boolean isFull() {
        return bytes > settings.retention().fullBytes();
    }

    /// If the records were committed before this node joined, it needs all of them before it can trim the log.
    /// A collector also needs the records of a receipt before it can count the receipt.
    private boolean isNeededForCommit(Origin origin) {
        OriginLog log = logs.get(origin);
        return log != null
                && (log.commits().awaitsCommittedRecords()
                        || log.stored().number() > log.commits().upTo()
                                && log.demand().newestReceipt() > log.received().number());
    }

    /// Members can fill their reserves with the records of different origins. All of them then complete the same
    /// log, trim it, and continue with the next one.
    private boolean isFirstUncommitted(Origin origin) {
        return logs.values().stream()
                .noneMatch(log -> log.origin().compareTo(origin) < 0
                        && log.received().number() > log.commits().upTo());
    }

    public boolean isAlmostFull() {
        return bytes > settings.retention().almostFullBytes();
    }

    /// The size of all runs that the store has written since the start, including trimmed ones.
    public long writtenBytes() {
        return writtenBytes;
    }

    /// Whether the logs have grown by more than one step since this value of [#writtenBytes]. At each hop, receipts
    /// and commits wait for one step at most. Members trim only committed records, so in a flood their logs would
    /// be full before the usual delays end. A full log may not grow any more, so it never waits for a step.
    ///
    /// @param isForwarding a tree needs small steps, because it has several hops
    public boolean hasGrownOneStep(long earlierBytes, boolean isForwarding) {
        int steps = isForwarding || isAlmostFull() ? SMALL_STEPS_PER_LOG : LARGE_STEPS_PER_LOG;
        return isFull() || writtenBytes - earlierBytes > settings.retention().maxBytes() / steps;
    }

    // --- records of this node

    /// Lets the host encode and store new records of this node. They become part of the log when they are
    /// durable.
    public void appendOwn(Origin own, long first, int count, long cost, List<Run.Draft> drafts) {
        OriginLog log = logs.computeIfAbsent(own, Logs::emptyLog);
        long lastClock = clock.next(count, context.wallMillis());
        context.add(new Effect.AppendOwn(own, log.received(), first, lastClock, drafts, context.hasSecurity()));
        log.ownWriteStarted();
        write(own, new Position(first + count - 1, 0), lastClock, cost);
    }

    // --- results of the store

    /// Returns the log to which the runs belong, or null if it does not exist any more.
    public OriginLog stored(Event.Stored event) {
        OriginLog log = findWritten(event.origin(), event.upTo());
        if (log == null) {
            finishWrites(event);
            return null;
        }
        log.rewritten(event.after(), event.upTo());
        OriginLog former = logs.get(event.origin());
        if (former != log && former != null && former.contains(event.after())) {
            former.rewritten(event.after(), log.begin()); // only the last runs were moved to a branch
            updateHash(former);
        }
        finishWrites(event);
        updateHash(log);
        return log;
    }

    /// A run can move to a branch during its write, and then arrive again after a gap in its former log. Both logs
    /// contain it then, and the first write belongs to the branch.
    private OriginLog findWritten(Origin origin, Position end) {
        for (Branch branch : branches) {
            OriginLog target = branch.origin().equals(origin) ? logs.get(branch.target()) : null;
            if (target != null
                    && end.number() >= branch.first().number()
                    && end.number() > target.stored().number()
                    && target.contains(end)
                    && isWrittenTwice(origin, end)) {
                return target;
            }
        }
        return find(origin, end);
    }

    private boolean isWrittenTwice(Origin origin, Position end) {
        int writes = 0;
        for (Unwritten each : unwritten) {
            writes += each.origin().equals(origin) && each.end().equals(end) ? 1 : 0;
        }
        return writes > 1;
    }

    private void finishWrites(Event.Stored event) {
        Unwritten next = unwritten.peek();
        while (next != null
                && next.origin().equals(event.origin())
                && next.end().number() <= event.upTo().number()) {
            // The runs after the last one can have lower numbers, if it was moved to another origin.
            boolean isLast = next.end().number() == event.upTo().number();
            Position end = isLast ? event.upTo() : next.end();
            OriginLog log = findWritten(event.origin(), end);
            unwritten.remove();
            unwrittenBytes -= next.cost();
            writtenBytes += next.cost();
            assert unwrittenBytes >= 0 : "each write finishes once";
            if (log != null) {
                written(log, end, next.clock());
            }
            next = isLast ? null : unwritten.peek();
        }
    }

    private void written(OriginLog log, Position end, long runClock) {
        if (end.number() > log.received().number()) {
            log.ownWriteFinished(end);
            deliver(log, end);
        }
        log.written(end);
        long change = updateHash(log);
        long now = context.now();
        recent.add(new Recent(runClock, now, change));
        while (recent.size() > MAX_RECENT || recent.peek().storedAt() < now - RECENT_NANOS) {
            recent.remove();
        }
    }

    public void pending(Event.ChangesPending event) {
        OriginLog log = logs.get(event.origin());
        if (log != null) {
            log.changesPending(event.applied(), event.upTo());
        }
    }

    public void applied(Event.ChangesApplied event) {
        OriginLog log = logs.get(event.origin());
        if (log != null && log.advanceApplied(event.upTo())) {
            changed.add(log);
        }
    }

    /// Whether the positions of the logs say more than this node would confirm in its receipts.
    /// A commit that does not include this node does not include its gaps either.
    public boolean hasUnconfirmedRecords(int activeHash) {
        return logs.values().stream()
                .anyMatch(log -> log.isPending()
                        || log.memberGaps().own().upTo() > log.commits().upToFor(activeHash) && log.isInVector());
    }

    /// The store cannot read these records any more.
    public void damaged(Origin origin, Gap gap) {
        OriginLog log = find(origin, gap.upTo());
        if (log != null && gap.upTo().number() > log.begin().number()) {
            log.addDamaged(gap);
            updateHash(log);
            changed.add(log);
        }
    }

    public void trimmed(Event.Trimmed event) {
        bytes -= event.bytes();
        for (Event.LogBegin each : event.logs()) {
            OriginLog log = find(each.origin(), each.begin());
            if (log != null) {
                OriginLog former = logs.get(each.origin());
                Position branchBegin = log.begin();
                if (former != null && former != log && former.contains(branchBegin)) {
                    former.trimmed(branchBegin); // the records were removed before the log was divided
                    updateHash(former);
                }
                log.trimmed(each.begin());
                updateHash(log);
            }
        }
    }

    // --- gaps

    /// Gives up records that no member has any more. They follow the end of the log, or are damaged.
    public void skip(Origin origin, Gap gap) {
        OriginLog log = getOrCreate(origin);
        if (log == null) {
            return;
        }
        context.add(new Effect.Skip(origin, gap));
        log.skip(gap);
        updateHash(log);
        deliver(log, log.received());
        appendEarly(log);
    }

    /// The origin of this log was removed, and all members have stored its records up to this number. They do
    /// not compare the log any more, unless another member returns with later records. The log itself remains,
    /// so that readers do not get its records again from a member that still has them.
    public void close(OriginLog log, long upTo) {
        log.commits().closed(upTo);
        updateHash(log);
    }

    /// The origin is a member again.
    public void reopen(Origin origin) {
        OriginLog log = logs.get(origin);
        if (log != null) {
            close(log, 0);
        }
    }

    /// Removes a log without records.
    public void forget(OriginLog log) {
        vectorHash -= log.hashInVector();
        changed.remove(log);
        logs.remove(log.origin());
        context.add(new Effect.Forget(log.origin()));
    }

    // --- branches

    /// This node will move records to this origin, so it stores no others there.
    public void reserve(Origin target) {
        reserved.add(target);
    }

    /// The records can move on to the branches of the target, which have the same name.
    private boolean isReserved(Origin origin) {
        return !reserved.isEmpty()
                && reserved.stream().anyMatch(each -> each.name().equals(origin.name()));
    }

    /// Moves the records of one continuation to another origin. Returns their new log, or null if this node does
    /// not have them.
    public OriginLog move(Branch branch) {
        branches.add(branch);
        branchesByTarget.put(branch.target(), branch);
        reserved.remove(branch.target());
        OriginLog log = logs.get(branch.origin());
        earlyBytes -= log == null ? 0 : log.removeEarly(); // some of them may belong to the branch
        boolean isAffected = log != null
                && branch.first().number() > 0
                && log.contains(branch.first())
                && log.begin().number() <= branch.first().number()
                && received(branch.target()).equals(Position.START);
        if (!isAffected) {
            return null;
        }
        OriginLog empty = logs.get(branch.target()); // exists if receipts have arrived before the branch
        earlyBytes -= empty == null ? 0 : empty.removeEarly();
        Position after = log.atOrBefore(branch.first().number() - 1);
        context.add(new Effect.MoveRecords(branch.origin(), after, branch.target()));
        OriginLog moved = log.split(after, branch.target());
        logs.put(moved.origin(), moved);
        updateHash(log);
        updateHash(moved);
        changed.add(moved);
        if (after.equals(branch.first())) {
            forget(log); // all its records have belonged to the branch, so this node needs those of the other members
        }
        return moved;
    }

    /// Returns the run with the origin to which its records were moved. The peer may not know the branch yet.
    public Run resolve(Run run) {
        Run resolved = run;
        for (int depth = 0; depth < branches.size(); depth++) { // a branch can have branches of its own
            Run moved = resolveOnce(resolved);
            if (moved == resolved) {
                break;
            }
            resolved = moved;
        }
        return resolved;
    }

    private Run resolveOnce(Run run) {
        OriginLog log = logs.get(run.origin());
        for (Branch branch : branches) {
            if (branch.origin().equals(run.origin())) {
                OriginLog target = logs.get(branch.target());
                boolean isFirst = run.end().equals(branch.first());
                if (isFirst
                        || target != null
                                && run.previous().number() >= branch.first().number()
                                && target.contains(run.previous())
                                && (log == null || !log.contains(run.previous()))) {
                    return run.withOrigin(branch.target());
                }
            }
        }
        return run;
    }

    /// Whether the records that end at this position were moved to another origin.
    public boolean isMoved(Origin origin, Position position) {
        return find(origin, position) != logs.get(origin) || isFirstOfBranch(origin, position);
    }

    public boolean isFirstOfBranch(Origin origin, Position position) {
        return branches.stream()
                .anyMatch(branch ->
                        branch.origin().equals(origin) && branch.first().equals(position));
    }

    /// Returns the log that contains this position, after its records may have been moved.
    private OriginLog find(Origin origin, Position position) {
        OriginLog log = logs.get(origin);
        for (Branch branch : branches) {
            OriginLog target = descendsFrom(branch, origin) ? logs.get(branch.target()) : null;
            boolean isMoved =
                    target != null && position.number() >= branch.first().number() && target.contains(position);
            if (isMoved && (log == null || !log.contains(position))) {
                return target;
            }
        }
        return log;
    }

    /// Whether the branch was moved from this origin, directly or through other branches.
    private boolean descendsFrom(Branch branch, Origin origin) {
        Branch each = branch.origin().name().equals(origin.name()) ? branch : null;
        for (int depth = 0; each != null && depth < branches.size(); depth++) {
            if (each.origin().equals(origin)) {
                return true;
            }
            each = branchesByTarget.get(each.origin());
        }
        return false;
    }

    // --- version vector

    /// The logs of which this node has stored more, or can read less, since the last call.
    public List<OriginLog> takeChanged() {
        if (changed.isEmpty()) {
            return List.of();
        }
        List<OriginLog> taken = List.copyOf(changed);
        changed.clear();
        return taken;
    }

    /// Called when [OriginLog#stored] may have changed. Returns the change of the hash.
    private long updateHash(OriginLog log) {
        long change = log.updateHash();
        if (change != 0) {
            changed.add(log);
        }
        vectorHash += change;

        return change;
    }

    /// A hash of the version vector without records that have a newer hybrid clock than `cutoff`. Members that
    /// have stored the same records have the same hash.
    public long vectorHash(long cutoff) {
        long hash = vectorHash;
        for (Recent each : recent) {
            // If the clock of an origin is ahead, its records remain newer than the cutoff for a long time.
            boolean isNew = each.clock() > cutoff && each.storedAt() >= context.now() - RECENT_NANOS;
            hash -= isNew ? each.hashChange() : 0;
        }
        return hash;
    }

    /// A hash of the positions up to which the logs are committed, and of whether the current active members have
    /// stored these records.
    public long commitHash(int activeHash) {
        long hash = 1;
        for (OriginLog log : logs.values()) {
            hash += log.commitHash(activeHash);
        }
        return hash;
    }

    // --- queries

    public Collection<OriginLog> all() {
        return Collections.unmodifiableCollection(logs.values());
    }

    /// Returns null if this node has no record of this origin.
    public OriginLog get(Origin origin) {
        return logs.get(origin);
    }

    /// The end of the last run of this origin that the store has got.
    public Position received(Origin origin) {
        OriginLog log = logs.get(origin);
        return log == null ? Position.START : log.received();
    }

    /// Whether this node has stored all records of the origin up to this position.
    public boolean contains(Origin origin, Position position) {
        OriginLog log = logs.get(origin);
        return log == null
                ? position.equals(Position.START)
                : position.number() <= log.begin().number() || log.contains(position);
    }

    public long bytes() {
        return bytes;
    }
}
