package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The content of a [StateMap] at one moment.
public final class Snapshot {

    private final ProgressTable origins;
    private final long removedTimestamp;
    private final Entries entries;
    private final Deletions deletions;
    private final UnloggedChanges unlogged;
    private final RetiredOrigins retired;

    /// Null if the snapshot was loaded.
    private final ViewSummary view;

    /// The last applied record that has changed a key, or null. It often saves a search of all entries.
    private final StateRecordId lastChange;

    Snapshot(
            ProgressTable origins,
            long removedTimestamp,
            Entries entries,
            Deletions deletions,
            UnloggedChanges unlogged,
            ViewSummary view,
            StateRecordId lastChange,
            RetiredOrigins retired) {
        this.retired = retired;
        this.origins = origins;
        this.removedTimestamp = removedTimestamp;
        this.entries = entries;
        this.deletions = deletions;
        this.unlogged = unlogged;
        this.view = view;
        this.lastChange = lastChange;
    }

    UnloggedChanges unlogged() {
        return unlogged;
    }

    private ViewSummary view() {
        return view == null ? new StateMap(this).snapshot().view : view;
    }

    public MapProgress progress() {
        return new MapProgress(
                origins.toMap(), removedTimestamp, origins.forgotten(), unlogged.lost, deletions.horizon());
    }

    public long removedTimestamp() {
        return removedTimestamp;
    }

    public Entries entries() {
        return entries;
    }

    public Deletions deletions() {
        return deletions;
    }

    // --- reading, on any thread

    /// See [StateMap#get].
    public KeyEntry get(String key) {
        KeyEntry entry = entries.get(key);
        return entry != null && entry.isForClients() ? entry : null;
    }

    /// Equal for two snapshots in which clients see the same writes.
    public long visibleHash() {
        ViewSummary summary = view();
        return summary.permanentHash() + summary.temporaryHash();
    }

    /// See [StateMap#stream].
    public Stream<KeyEntry> stream(String prefix) {
        return entries.stream(prefix).filter(KeyEntry::isForClients);
    }

    /// Like [#stream(String)], but skips the keys before `from` without visiting them.
    public Stream<KeyEntry> stream(String prefix, String from) {
        return entries.stream(prefix, from).filter(KeyEntry::isForClients);
    }

    /// The position of a watcher that has received all values of this snapshot.
    public Map<Origin, Long> cursor() {
        return position(Collections.emptySet()).cursor();
    }

    /// @param staged see [StagedValues#marks]
    WatchPosition position(Set<Long> staged) {
        return new WatchPosition(origins, retired, unlogged, view(), staged);
    }

    /// Empty if the map lacks a list of removed origins that the cursor names.
    private Optional<Cursor> decode(Map<Origin, Long> cursor) {
        return retired.expand(cursor).map(Cursor::decode);
    }

    /// The records that a map must apply to contain all changes of this cursor, as far as this map knows them.
    /// After that, it can know more of them.
    public Map<Origin, Long> recordsOf(Map<Origin, Long> cursor) {
        return decode(cursor).map(this::recordsOf).orElse(cursor);
    }

    private Map<Origin, Long> recordsOf(Cursor cursor) {
        return cursor.view() != null && cursor.view().hasSameValues(view()) ? cursor.vector() : cursor.reach();
    }

    /// Whether the map had all changes up to this cursor or version vector.
    public boolean contains(Map<Origin, Long> cursor) {
        return decode(cursor).filter(this::contains).isPresent();
    }

    /// Whether the cursor has records, but only of origins that this map has never seen. A restored map knows the
    /// origins of its backup. They can be in a [RetiredList] that is newer than the backup, so such a cursor proves
    /// nothing.
    public boolean isUnrelatedTo(Map<Origin, Long> cursor) {
        Map<Origin, Long> numbers = new TreeMap<>(retired.expand(cursor).orElse(Collections.emptyMap()));
        numbers.values().removeIf(number -> number == 0);
        return !numbers.isEmpty()
                && numbers.keySet().stream().allMatch(each -> origins.of(each).number() == 0);
    }

    private boolean contains(Cursor cursor) {
        return recordsOf(cursor).entrySet().stream()
                .allMatch(each -> origins.of(each.getKey()).number() >= each.getValue());
    }

    /// Whether a watcher at this cursor has exactly the values of this snapshot after [#changesSince]. Otherwise it
    /// needs a reset and [#stream].
    public boolean canResume(Map<Origin, Long> cursor) {
        return decode(cursor).filter(this::canResume).isPresent();
    }

    private boolean canResume(Cursor cursor) {
        return contains(cursor)
                && hasForgottenTheSame(cursor)
                && origins.toMap().entrySet().stream()
                        .allMatch(each ->
                                cursor.number(each.getKey()) >= each.getValue().removed())
                && unlogged.areKnownSince(cursor, view())
                && !unlogged.mayHaveCrossedFork(cursor, origins)
                && !precedesRepair(cursor)
                && !differsWithoutChange(cursor);
    }

    private boolean precedesRepair(Cursor cursor) {
        KeyEntry notice = entries.get(StateMap.REPAIR_NOTICE);
        return notice != null
                && !includes(cursor, notice)
                && (cursor.view() == null || !cursor.view().hasSameValues(view()));
    }

    /// Otherwise, one side can lack deletions of an origin that the other side does not name any more.
    private boolean hasForgottenTheSame(Cursor cursor) {
        return cursor.forgotten() == origins.forgotten().hash();
    }

    /// Selects the records whose changes a watcher at this cursor has received.
    public Predicate<StateRecordId> receivedAt(Map<Origin, Long> cursor) {
        Optional<Cursor> decoded = decode(cursor);
        return id -> decoded.isPresent() && decoded.get().includes(id);
    }

    private boolean includes(Cursor cursor, KeyEntry entry) {
        return cursor.includes(entry.id())
                || hasForgottenTheSame(cursor) && origins.forgotten().covers(entry.version());
    }

    /// Two maps with the same records differ if one of them has given up lost records, until a comparison repairs
    /// it.
    private boolean differsWithoutChange(Cursor cursor) {
        return cursor.view() != null
                && cursor.view().permanentHash() != view().permanentHash()
                && (lastChange == null || cursor.includes(lastChange))
                && entries.stream("").allMatch(entry -> includes(cursor, entry));
    }

    /// The entries that may have changed after this cursor: those that were written later or repaired, and all with
    /// a lifetime, which can have ended. An entry that is not visible is a deleted key.
    public List<KeyEntry> changesSince(Map<Origin, Long> cursor, String prefix) {
        Cursor decoded = decode(cursor).orElseGet(() -> Cursor.decode(cursor));
        return entries.stream(prefix)
                .filter(entry -> !SystemKeys.contains(entry.key()))
                .filter(entry -> !includes(decoded, entry)
                        || decoded.isAffectedByLifetime(entry)
                        || unlogged.isRepaired(entry.key()))
                .toList();
    }
}
