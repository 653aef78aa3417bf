package dev.rumor.state.map;

import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.deletions.Deletion;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The replicated map. Nodes that have applied the same records have the same values, in whatever order the
/// records of different origins have arrived.
///
/// All methods belong to one thread, except for [#get], [#find], [#stream] and [#entries], which any thread
/// can call at the same time. Each of these calls sees all changes of a record or none of them.
public final class StateMap implements CopyTarget {

    /// A system key that a node writes after a comparison has brought it a value whose record counted as applied.
    ///
    /// The earlier cursors of that node cover the value, although their watchers lack it. These watchers can have
    /// moved to any member, so all members reset the watchers that precede the notice.
    public static final String REPAIR_NOTICE = SystemKeys.of("repaired");

    /// Limits the time for which a removal of tombstones occupies the event loop.
    public static final int MAX_REMOVALS = 20_000;

    private final AtomicReference<Entries> entries = new AtomicReference<>(Entries.EMPTY);
    /// What remains of the removed tombstones.
    private Deletions deletions = Deletions.NONE;

    /// The origins of the map whose deletions were merged last. A copy brings their progress only at its end.
    private Set<Origin> copiedOrigins = new TreeSet<>();

    private EntryIndex index = new EntryIndex();
    private final ProgressTable progress = new ProgressTable(new TreeMap<>(), ForgottenOrigins.NONE);
    private final LifetimeRules lifetimes = new LifetimeRules();
    private final Conflicts conflicts = new Conflicts(lifetimes);

    private final UnloggedChanges unlogged;
    private final AbsenceRules absences;

    private RetiredOrigins retired = RetiredOrigins.NONE;

    /// The last applied record that has changed a key, or null.
    private StateRecordId lastChange;

    /// The highest timestamp of all applied records and copied entries.
    private long latestTimestamp;

    /// The highest timestamp of a tombstone that was removed, or 0.
    private long removedTimestamp;

    /// Whether a comparison has deleted a value since the last [#advance(MapProgress)]. Its tombstone has the id of
    /// the value, and not that of the deletion.
    private boolean hasCopiedDeletion;

    private UnsavedKeys unsaved = new UnsavedKeys();

    /// See [#takeMissedValue].
    private boolean hasMissedValue;

    private boolean hasPassedDeletions;

    /// See [#takeLateWrites].
    private List<KeyEntry> lateWrites = new ArrayList<>();

    public StateMap() {
        unlogged = new UnloggedChanges();
        absences = new AbsenceRules(this, progress, lifetimes, unlogged);
    }

    /// @param saved the state before a restart
    public StateMap(Snapshot saved) {
        entries.set(saved.entries());
        unlogged = saved.unlogged().copy();
        absences = new AbsenceRules(this, progress, lifetimes, unlogged);
        MapProgress applied = saved.progress();
        for (KeyEntry entry : saved.entries().list("")) {
            index.replace(null, entry);
            if (entry.isHidden() && !entry.lifetime().isWhileUp()) { // by the time of the previous process
                index.replace(entry, entry.withHidden(false));
                entries.set(entries.get().with(entry.withHidden(false)));
            }
            if (!applied.includes(entry.version())) {
                unlogged.copiedAhead(entry.id());
            }
            latestTimestamp = Math.max(latestTimestamp, entry.timestamp());
        }
        applied.origins().forEach(this::advance);
        progress.merge(applied.forgotten());
        deletions = saved.deletions();
        removedTimestamp = Math.max(applied.removedTimestamp(), deletions.newest());
    }

    // --- for all threads

    /// Returns null if the key does not exist.
    public KeyEntry get(String key) {
        KeyEntry entry = find(key);
        return entry != null && entry.isForClients() ? entry : null;
    }

    /// Like [#get], but also returns hidden values, [SystemKeys], and tombstones that still exist.
    public KeyEntry find(String key) {
        return entries.get().get(key);
    }

    /// The visible values of the [SystemKeys] whose names have this prefix, sorted by key.
    public List<KeyEntry> listSystem(String prefix) {
        return entries.get().list(SystemKeys.of(prefix)).stream()
                .filter(KeyEntry::isVisible)
                .toList();
    }

    /// All values whose keys have this prefix, sorted by key. The stream contains the values of this moment, however
    /// slowly it is read.
    public Stream<KeyEntry> stream(String prefix) {
        return entries.get().stream(prefix).filter(KeyEntry::isForClients);
    }

    // --- records

    /// Applies a record. A record that was applied before has no effect.
    ///
    /// The records of an origin must arrive in order and without gaps.
    ///
    /// @param clock the clock of the record, see [Run#clock]
    public List<StateEvent> apply(StateRecordId id, long clock, StateRecord record) {
        if (id.number() <= applied(id.origin())) {
            return List.of();
        }
        Update update = new Update();
        if (isForgotten(new WriteVersion(record.timestamp(), id))) {
            missingPart(id, record).changes().forEach(change -> update.copy(entry(id, clock, record, change)));
        } else {
            for (Change change : record.changes()) {
                KeyEntry written = entry(id, clock, record, change);
                conflicts.replacing(entries.get(), written, change.seen(), update.events);
                update.write(written);
            }
        }
        lastChange = record.changes().isEmpty() ? lastChange : id;
        advance(id.origin(), new OriginProgress(id.number(), record.timestamp(), 0));
        return update.publish();
    }

    private static KeyEntry entry(StateRecordId id, long clock, StateRecord record, Change change) {
        WriteVersion version = new WriteVersion(record.timestamp(), id);
        return new KeyEntry(
                change.key(),
                version,
                clock >>> Run.CLOCK_COUNTER_BITS,
                change.value(),
                change.lifetime(),
                false,
                change.seen().with(version),
                record.attributes().with(change.attributes()));
    }

    /// The changes that the map lacks, although their record counts as applied.
    public StateRecord missingPart(StateRecordId id, StateRecord record) {
        return missingPart(id, record, Deletions.NONE);
    }

    /// @param further deletions that count for this record, although the map does not have them
    public StateRecord missingPart(StateRecordId id, StateRecord record, Deletions further) {
        List<Change> missing = record.changes().stream()
                .filter(change -> absences.lacks(entry(id, 0, record, change)))
                .filter(change -> change.value() == null || !further.covers(entry(id, 0, record, change)))
                .toList();
        return new StateRecord(record.timestamp(), missing, record.attributes());
    }

    /// Applies the result of [#missingPart].
    public List<StateEvent> repair(StateRecordId id, long clock, StateRecord missing) {
        // A copy often covers the last records of a busy log before the map has read them. This needs no notice.
        // In a divided log, however, the copied number can belong to the other continuation.
        boolean hadMissedValue = hasMissedValue;
        List<StateEvent> events = write(missing.changes().stream()
                .map(change -> entry(id, clock, missing, change))
                .toList());
        hasMissedValue = hadMissedValue || hasMissedValue && hasBranch(id.origin());
        return events;
    }

    /// The log has no record of keys between these two timestamps. Call this before [#apply].
    public void logContinues(Origin origin, long previous, long next) {
        long applied = timestamp(origin);
        if (previous < applied && applied < next) {
            conflicts.bypassed(origin, previous, applied);
        }
    }

    /// The conflicts that a copy has hidden. Call this for each record of the log, after [#apply] or [#repair].
    public List<StateEvent> findHiddenConflicts(StateRecordId id, long clock, StateRecord record) {
        List<StateEvent> events = new ArrayList<>();
        boolean isDivided = hasBranch(id.origin());
        for (Change change : record.changes()) {
            if (isDivided) {
                conflicts.readFromDividedLog(entry(id, clock, record, change), find(change.key()), events);
            }
            if (conflicts.awaitsRecords(change.key())) {
                conflicts.read(entry(id, clock, record, change), find(change.key()), events);
            }
        }
        return events;
    }

    /// Whether this node has to write the [#REPAIR_NOTICE].
    public boolean takeMissedValue() {
        boolean taken = hasMissedValue;
        hasMissedValue = false;
        return taken;
    }

    /// Whether a copy has passed the records of deleted and forgotten keys since the last call. No event shows them.
    public boolean takePassedDeletions() {
        boolean taken = hasPassedDeletions;
        hasPassedDeletions = false;
        return taken;
    }

    /// The writes since the last call that may have restored a deleted key, because they precede the horizon.
    public List<KeyEntry> takeLateWrites() {
        if (lateWrites.isEmpty()) {
            return List.of();
        }
        List<KeyEntry> taken = lateWrites;
        lateWrites = new ArrayList<>();
        return taken;
    }

    public UnsavedKeys unsavedKeys() {
        return unsaved;
    }

    /// Call this when a commit begins.
    public UnsavedKeys takeUnsavedKeys() {
        UnsavedKeys taken = unsaved;
        unsaved = new UnsavedKeys();
        return taken;
    }

    /// The records of this origin up to this number contain no changes of the map.
    public void skip(Origin origin, long upTo) {
        advance(origin, new OriginProgress(upTo, 0, 0));
    }

    /// No member has the next records of this origin up to this number any more.
    public void giveUp(Origin origin, long upTo) {
        unlogged.lost = unlogged.lost.with(origin, applied(origin), upTo);
        skip(origin, upTo);
        recordsMayBeLost();
    }

    /// The map has passed records that the log lacks. The member from which it has copied may have given them up.
    public void recordsMayBeLost() {
        long now = Math.clamp(lifetimes.time().nowMillis(), 0, StateRecord.MAX_TIMESTAMP >> Run.CLOCK_COUNTER_BITS)
                << Run.CLOCK_COUNTER_BITS;
        unlogged.recordsLost(Math.max(latestTimestamp(), now));
    }

    public void advance(Origin origin, OriginProgress applied) {
        unlogged.applied(origin, progress.merge(origin, applied).number());
        latestTimestamp = Math.max(latestTimestamp, applied.timestamp());
    }

    /// The number of the last applied record of this origin, or 0.
    @Override
    public long applied(Origin origin) {
        return progress.of(origin).number();
    }

    /// The highest timestamp of the applied records of this origin, or 0.
    public long timestamp(Origin origin) {
        return progress.of(origin).timestamp();
    }

    /// The last applied record of each origin.
    public SortedMap<Origin, Long> versionVector() {
        return new TreeMap<>(progress.numbers());
    }

    /// The highest timestamp of a tombstone that this map or one of its sources has removed, or 0.
    public long removedTimestamp() {
        return removedTimestamp;
    }

    /// A new record needs a higher timestamp than this one.
    public long latestTimestamp() {
        return Math.max(
                Math.max(latestTimestamp, removedTimestamp),
                progress.forgotten().timestamp());
    }

    @Override
    public Entries entries() {
        return entries.get();
    }

    @Override
    public Deletions deletions() {
        return deletions;
    }

    private void setDeletions(Deletions next) {
        unsaved.addBuckets(next.differencesFrom(deletions));
        deletions = next;
        removedTimestamp = Math.max(removedTimestamp, next.newest());
    }

    /// Collects the changes of several entries, and makes them visible at the same time.
    private final class Update {

        private final List<StateEvent> events = new ArrayList<>();
        private Entries changed = entries.get();

        /// Applies another write of this key.
        void write(KeyEntry written) {
            if (SystemKeys.hasWrongWriter(written)) {
                return;
            }
            latestTimestamp = Math.max(latestTimestamp, written.timestamp());
            KeyEntry known = changed.get(written.key());
            Deletion deletion = written.isTombstone() ? null : absences.decidingDeletion(known, written);
            if (deletion != null) {
                if (!progress.includes(written.version())) {
                    Conflicts.deleted(known, written, deletion, events);
                }
                if (known != null) {
                    replace(known, known.merge(deletion.applyTo(written)));
                }
                return;
            }
            if (absences.isLate(known, written)) {
                unlogged.late = unlogged.late.with(written);
            }
            if (absences.mayRestoreKey(known, written)) {
                lateWrites.add(written);
            }
            if (known == null) {
                replace(null, written);
                return;
            }
            if ((lifetimes.isKept(known) || lifetimes.isKept(written))
                    && known.version().isSameWrite(written.version())) {
                replace(known, known.mergeKeepingValue(written));
                return;
            }
            conflicts.merging(known, written, events);
            replace(known, known.merge(written));
        }

        /// Applies an entry of another map.
        void copy(KeyEntry copied) {
            if (SystemKeys.hasWrongWriter(copied)) {
                return;
            }
            KeyEntry before = changed.get(copied.key());
            if (!hasApplied(copied.writes())) {
                conflicts.copyingAhead(before, copied);
            }
            write(absences.isDeletedBeforeLateWrite(before, copied) ? copied.toTombstone() : copied);
            KeyEntry after = changed.get(copied.key());
            if (after == null) {
                return;
            }
            boolean isNew = (before == null || before.isTombstone()) && !after.isTombstone()
                    || before != null && !before.version().equals(after.version());
            if (!progress.includes(after.version())) {
                unlogged.copiedAhead(after.id());
            } else if (isNew) {
                unlogged.repaired(after, latestTimestamp());
                hasMissedValue |= after.isForClients() && after.lifetime().isPermanent();
            }
        }

        void deleteMissing(KeyEntry own) {
            if (!lifetimes.isReturning(own)) {
                replace(own, own.deletedAt(own.timestamp()));
            }
        }

        /// Replaces an entry, unless its lifetime has ended.
        void replace(KeyEntry before, KeyEntry after) {
            KeyEntry valid = lifetimes.apply(after);
            boolean wasVisible = before != null && before.isVisible();
            boolean isSame = wasVisible == valid.isVisible()
                    && (!wasVisible || before.version().equals(valid.version()));
            if (!isSame) {
                events.add(new StateEvent.Changed(before, valid));
                if (valid.key().equals(REPAIR_NOTICE)) {
                    events.add(new StateEvent.Reset());
                }
            }
            if (before != null && !before.version().equals(valid.version())) {
                unlogged.replaced(valid.key());
            } else if (wasVisible && valid.isTombstone() && before.lifetime().isPermanent()) {
                hasCopiedDeletion = true;
                unlogged.repaired(valid, latestTimestamp());
            }
            store(before, valid);
        }

        void store(KeyEntry before, KeyEntry after) {
            if (before != after) {
                unsaved.add(after.key(), Math.max(after.memory(), before == null ? 0 : before.memory()));
            }
            index.replace(before, after);
            changed = changed.with(after);
        }

        void remove(KeyEntry entry) {
            if (entry.isVisible()) {
                events.add(new StateEvent.Changed(entry, entry.toTombstone()));
            }
            unsaved.add(entry.key(), entry.memory());
            index.replace(entry, null);
            changed = changed.without(entry.key());
        }

        List<StateEvent> publish() {
            entries.set(changed);
            return events;
        }
    }

    // --- lifetimes

    public LifetimeRules lifetimes() {
        return lifetimes;
    }

    /// The values that exist only while this writer is a member.
    public List<KeyEntry> whileUpValues(Origin writer) {
        return index.whileUp(writer).stream().map(this::find).toList();
    }

    private List<StateEvent> applyLifetimes(List<String> keys) {
        Update update = new Update();
        for (String key : keys) {
            KeyEntry entry = update.changed.get(key);
            update.replace(entry, entry);
        }
        return update.publish();
    }

    /// Deletes or hides all values that have expired. Call this at [#nextExpiry].
    public List<StateEvent> expire(ExpiryTime next) {
        List<String> keys = index.affectedBy(lifetimes.time(), next);
        lifetimes.setTime(next);
        return applyLifetimes(keys);
    }

    /// When the next value expires, in milliseconds since 1970, or [Lifetime#NEVER].
    public long nextExpiry() {
        return index.nextExpiryAfter(lifetimes.time().nowMillis());
    }

    /// Call this for each member, including this node, and for each removed member: after the start, and when
    /// something has changed.
    public List<StateEvent> setPresence(Origin origin, WriterState presence) {
        lifetimes.setPresence(origin, presence);
        if (!lifetimes.isRemoved(origin)) {
            unlogged.memberSeen(origin);
        }
        return applyLifetimes(index.whileUp(origin));
    }

    /// Only the ids in entries remain of these removed origins, see [ForgottenOrigins].
    public void forget(List<Origin> origins) {
        progress.forget(origins);
        lifetimes.forget(origins);
        unlogged.forget(origins);
        conflicts.forget(origins);
    }

    public boolean isForgotten(WriteVersion write) {
        return progress.forgotten().covers(write);
    }

    public RetiredOrigins retiredOrigins() {
        retired = retired.in(entries.get());
        return retired;
    }

    // --- tombstones

    /// Another member has removed its tombstones up to this timestamp, and each comparison differs until this map does
    /// the same. This needs no confirmation, because the deletions remain.
    public void followRemovals(long timestamp) {
        removedTimestamp = Math.max(removedTimestamp, Math.min(timestamp, latestTimestamp));
    }

    /// Like [#removeTombstones(long, long, int, Predicate)], without a delay.
    public void removeTombstones(Predicate<KeyEntry> isRemovable) {
        removeTombstones(0, 0, 0, isRemovable);
    }

    /// Replaces up to [#MAX_REMOVALS] tombstones with [Deletions], the oldest first.
    ///
    /// @param nanos monotonic time
    /// @param keepNanos how long a tombstone remains after a call has found that it is not needed
    /// @param keepCount how many of the newest tombstones remain even after that time
    /// @param isRemovable a further condition
    public void removeTombstones(long nanos, long keepNanos, int keepCount, Predicate<KeyEntry> isRemovable) {
        // If another member has removed newer tombstones, the older ones would make each comparison differ.
        long before = Math.max(index.beforeNewestTombstones(keepCount), removedTimestamp) + 1;
        Update update = new Update();
        List<KeyEntry> certain = new ArrayList<>();
        List<KeyEntry> removable = index.removableTombstones(before, nanos, keepNanos)
                .filter(isRemovable)
                .limit(MAX_REMOVALS)
                .toList();
        for (KeyEntry tombstone : removable) {
            if (!isForgotten(tombstone.version())) {
                progress.merge(
                        tombstone.writer(),
                        new OriginProgress(0, 0, tombstone.id().number()));
            }
            removedTimestamp = Math.max(removedTimestamp, tombstone.timestamp());
            unlogged.tombstoneRemoved(tombstone, lifetimes.time().nowMillis(), lifetimes.isRemoved(tombstone.writer()));
            update.remove(tombstone);
            // Before the horizon, a comparison only guesses a deletion, and a later one can correct this.
            if (!tombstone.isCopiedDeletion()
                    || tombstone.timestamp() > deletions.horizon().any()) {
                certain.add(tombstone);
            }
        }
        setDeletions(deletions.withTombstones(certain));
        update.publish();
    }

    /// The writes of a key that this node has received. A removed tombstone counts for all older writes of its key.
    ///
    /// @param entry the stored entry of the key, or null if the key has no entry
    public Writes received(String key, KeyEntry entry) {
        long deleted = deletions.timestampOf(key);
        Writes removed = new Writes(Math.max(deleted, deletions.horizon().deleted()), List.of());
        return entry == null ? removed : entry.writes().merge(removed);
    }

    // --- copies

    /// The current state. It does not change when the map changes, so another thread can encode it.
    public Snapshot snapshot() {
        return new Snapshot(
                progress.copy(),
                removedTimestamp,
                entries.get(),
                deletions,
                unlogged.copy(),
                index.summary(latestTimestamp()),
                lastChange,
                retiredOrigins());
    }

    public MapProgress progress() {
        return new MapProgress(
                progress.toMap(), removedTimestamp, progress.forgotten(), unlogged.lost, deletions.horizon());
    }

    /// Merges a range of another map, see [MapSync].
    ///
    /// After the horizon, only a tombstone or a [Deletion] deletes a key. Before it, the progress has to show
    /// whether an entry that exists in only one map was deleted in the other one, or has not arrived there yet.
    ///
    /// @param other what the other map had applied before it sent this range
    @Override
    public List<StateEvent> merge(String from, String to, List<KeyEntry> content, MapProgress other) {
        Set<String> theirs = new TreeSet<>();
        content.forEach(entry -> theirs.add(entry.key()));
        Update update = new Update();
        for (KeyEntry own : update.changed.list(from, to)) {
            if (!theirs.contains(own.key()) && other.mayHaveForgotten(own.version())) {
                update.deleteMissing(own);
            }
        }
        for (KeyEntry entry : content) {
            KeyEntry own = update.changed.get(entry.key());
            if (absences.needsCopy(own, entry, other)) {
                Conflicts.copyingDeletion(own, entry, other, update.events);
                update.copy(entry);
            }
        }
        return update.publish();
    }

    @Override
    public List<StateEvent> mergeDeletions(
            Map<Integer, Bucket> buckets, Collection<String> doubted, MapProgress other) {
        setDeletions(deletions.union(Deletions.NONE.replacing(buckets)));
        copiedOrigins = other.origins().keySet();
        Update update = new Update();
        for (String key : doubted) {
            KeyEntry own = update.changed.get(key);
            Deletion deletion = own == null || own.isTombstone() ? null : absences.deletionOf(own);
            if (deletion != null) {
                if (!other.hasSeen(own.version())) {
                    Conflicts.deleted(null, own, deletion, update.events);
                }
                update.replace(own, deletion.applyTo(own));
            }
        }
        return update.publish();
    }

    /// The origins that can have written a deletion of this map.
    Stream<Origin> possibleWriters() {
        return Stream.concat(progress.numbers().keySet().stream(), copiedOrigins.stream());
    }

    /// Deletes the values that two other maps have applied and lack, see [MapAgreement].
    public List<StateEvent> deleteMissing(List<KeyEntry> missing) {
        Update update = new Update();
        missing.forEach(each -> update.deleteMissing(update.changed.get(each.key())));
        return update.publish();
    }

    public void comparisonStarted() {
        unlogged.late = unlogged.late.afterComparison();
        conflicts.keepEarlierEntries();
    }

    /// Applies the entries that a [MapAgreement] has accepted.
    public List<StateEvent> write(List<KeyEntry> accepted) {
        Update update = new Update();
        accepted.forEach(update::copy);
        return update.publish();
    }

    /// This map contains everything that another one had applied.
    ///
    /// If this map has applied a deletion itself, watchers can resume until it removes its own tombstone.
    @Override
    public void advance(MapProgress other) {
        unlogged.lost = unlogged.lost.withoutApplied(other).with(other.lost(), this::applied);
        List<Origin> missed = other.origins().keySet().stream()
                .filter(origin -> other.of(origin).removed() > applied(origin))
                .toList();
        hasPassedDeletions |= !missed.isEmpty()
                || other.removedTimestamp() > removedTimestamp
                        && other.origins().keySet().stream()
                                .anyMatch(origin -> other.of(origin).number() > applied(origin));
        unlogged.tombstonesMissed(
                missed,
                missed.stream()
                        .mapToLong(origin -> other.of(origin).timestamp())
                        .max()
                        .orElse(0));
        other.origins().forEach((origin, each) -> {
            boolean lacksTombstones = hasCopiedDeletion || each.removed() > applied(origin);
            advance(origin, lacksTombstones ? each : new OriginProgress(each.number(), each.timestamp(), 0));
        });
        if (!other.forgotten().isEmpty()) {
            progress.merge(other.forgotten());
            unlogged.findAhead(entries.get(), progress);
        }
        hasCopiedDeletion = false;
        removedTimestamp = Math.max(removedTimestamp, other.removedTimestamp());
        setDeletions(deletions.with(other.horizon()));
    }

    /// The log of an origin has two continuations. A watcher that has come from another node can have the values of
    /// the other one.
    public List<StateEvent> branchFound(Branch branch) {
        boolean isAffected = unlogged.add(branch)
                && applied(branch.origin()) >= branch.first().number();
        return isAffected ? List.of(new StateEvent.Reset()) : List.of();
    }

    public boolean hasBranch(Origin origin) {
        return unlogged.branches.stream().anyMatch(each -> each.origin().equals(origin));
    }

    /// The origins of both continuations of each divided log.
    public Set<Origin> dividedOrigins() {
        return unlogged.branches.stream()
                .flatMap(each -> Stream.of(each.origin(), each.target()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Whether the origin is a branch that begins later. The earlier records remain in the log that was divided.
    public boolean precedesBranch(StateRecordId id) {
        return unlogged.branches.stream()
                .anyMatch(each -> each.target().equals(id.origin())
                        && id.number() < each.first().number());
    }

    public boolean hasApplied(WriteVersion write) {
        return progress.includes(write);
    }

    public boolean hasApplied(Writes writes) {
        return writes.newest().stream().allMatch(progress::includes);
    }

    /// Whether no write that this tombstone has replaced can still arrive. Without the tombstone, such a write would
    /// look like a concurrent one.
    public boolean hasPredecessorsOf(KeyEntry tombstone) {
        long upTo = tombstone.writes().upTo();
        return hasApplied(tombstone.writes())
                && (upTo <= deletions.horizon().deleted()
                        || tombstone.isCopiedDeletion()
                        || upTo <= deletions.timestampOf(tombstone.key()));
    }

    public boolean hasLostRecords() {
        return !unlogged.lost.isEmpty();
    }

    /// Forgets all entries and all applied records, so that another map can be copied into the free memory. The
    /// timestamps remain, because later writes need higher ones.
    public void clear() {
        unsaved.cleared(entries.get().memory());
        entries.set(Entries.EMPTY);
        index = new EntryIndex();
        progress.clear();
        conflicts.reset();
        lastChange = null;
        unlogged.cleared(latestTimestamp());
    }

    /// The log of an origin had two continuations, and one of them now belongs to another origin.
    ///
    /// @param after number of the last record that was not moved
    public List<StateEvent> moveRecords(Origin from, long after, Origin to) {
        OriginProgress moved = progress.of(from);
        if (moved.number() <= after) {
            return List.of();
        }
        progress.put(to, moved);
        progress.put(from, new OriginProgress(after, 0, Math.min(after, moved.removed())));
        lastChange = null;
        unlogged.recordsMoved(latestTimestamp());
        conflicts.reset();
        Update update = new Update();
        for (KeyEntry entry : update.changed.list("")) {
            KeyEntry renamed = entry.rename(
                    id -> id.origin().equals(from) && id.number() > after ? new StateRecordId(to, id.number()) : id);
            update.store(entry, renamed.hasSameContent(entry) ? entry : renamed);
            if (!progress.includes(renamed.version())) {
                unlogged.copiedAhead(renamed.id());
            }
        }
        update.publish();
        return List.of(new StateEvent.Reset());
    }
}
