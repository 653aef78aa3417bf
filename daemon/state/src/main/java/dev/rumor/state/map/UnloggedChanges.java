package dev.rumor.state.map;

import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a map knows about its changes that a version vector does not show: the end of a lifetime, the result of a
/// comparison, and a branch. It decides whether a watcher can resume.
///
/// A [StateMap] changes its instance, and each [Snapshot] has a [#copy] that never changes. The large
/// collections are replaced and not changed, so a copy is cheap.
@NullMarked
final class UnloggedChanges {

    /// The latest expiry of a value whose tombstone was removed, or 0.
    private long forgottenExpiry;

    /// Values with a timestamp up to this one can have ended at an unknown time, and have no tombstone here.
    private long forgottenTimestamp;

    /// The tags of the origins whose values can have ended with their removal, and have no tombstone here.
    private Set<Integer> forgottenWriters = new TreeSet<>();

    /// The entries that a comparison has changed, although the map had applied their records.
    private Entries repaired = Entries.EMPTY;

    /// The highest timestamp of the map at the last repair, and at the last one that [#repaired] lacks.
    private long lastRepair;

    private long forgottenRepair;

    LostRecords lost = LostRecords.NONE;

    LateWrites late = LateWrites.NONE;

    /// See [Cursor#ahead].
    final Map<Origin, Long> ahead = new TreeMap<>();

    List<Branch> branches = List.of();

    UnloggedChanges copy() {
        UnloggedChanges copy = new UnloggedChanges();
        copy.forgottenExpiry = forgottenExpiry;
        copy.forgottenTimestamp = forgottenTimestamp;
        copy.forgottenWriters = forgottenWriters;
        copy.repaired = repaired;
        copy.lost = lost;
        copy.late = late;
        copy.lastRepair = lastRepair;
        copy.forgottenRepair = forgottenRepair;
        copy.ahead.putAll(ahead);
        copy.branches = branches;
        return copy;
    }

    // --- lifetimes

    /// @param isWriterRemoved whether the origin of the tombstone is not a member any more
    void tombstoneRemoved(KeyEntry tombstone, long nowMillis, boolean isWriterRemoved) {
        Lifetime lifetime = tombstone.lifetime();
        if (lifetime.expiresMillis() <= nowMillis) {
            forgottenExpiry = Math.max(forgottenExpiry, lifetime.expiresMillis());
        } else if (lifetime.isWhileUp() && isWriterRemoved) {
            addWriters(List.of(tombstone.writer()));
        } else if (lifetime.expiresMillis() != Lifetime.NEVER) {
            forgottenTimestamp = Math.max(forgottenTimestamp, tombstone.timestamp());
        }
        if (isRepaired(tombstone.key())) {
            forgottenRepair = lastRepair;
            replaced(tombstone.key());
        }
    }

    /// Another map has removed tombstones of these origins that this map has never had.
    ///
    /// @param timestamp none of the tombstones had a higher one
    void tombstonesMissed(List<Origin> origins, long timestamp) {
        addWriters(origins);
        forgottenTimestamp = Math.max(forgottenTimestamp, timestamp);
    }

    private void addWriters(List<Origin> origins) {
        if (!origins.stream().allMatch(origin -> forgottenWriters.contains(CursorMarks.tag(origin)))) {
            forgottenWriters = new TreeSet<>(forgottenWriters);
            origins.forEach(origin -> forgottenWriters.add(CursorMarks.tag(origin)));
        }
    }

    /// No value of this origin has ended with its removal.
    void memberSeen(Origin origin) {
        if (forgottenWriters.contains(CursorMarks.tag(origin))) {
            forgottenWriters = new TreeSet<>(forgottenWriters);
            forgottenWriters.remove(CursorMarks.tag(origin));
        }
    }

    // --- comparisons

    /// @param timestamp the highest one of the map
    void repaired(KeyEntry entry, long timestamp) {
        repaired = repaired.with(entry);
        lastRepair = Math.max(lastRepair, timestamp);
    }

    /// The map has given up lost records. A watcher that has come from another node can have their values.
    ///
    /// @param timestamp the current time
    void recordsLost(long timestamp) {
        lastRepair = Math.max(lastRepair, timestamp);
        forgottenRepair = lastRepair;
    }

    /// See [Cursor#losses].
    long losses() {
        return lost.hash() + late.hash();
    }

    /// The key has another version now, or no entry.
    void replaced(String key) {
        repaired = repaired.without(key);
    }

    boolean isRepaired(String key) {
        return repaired.get(key) != null;
    }

    /// The map has a change of a record that it has not applied.
    void copiedAhead(StateRecordId id) {
        ahead.merge(id.origin(), id.number(), Math::max);
    }

    void applied(Origin origin, long upTo) {
        ahead.computeIfPresent(origin, (any, number) -> number > upTo ? number : null);
    }

    /// A copy does not contain the progress of forgotten origins, so no call of [#applied] follows their entries.
    void findAhead(Entries entries, ProgressTable progress) {
        if (!ahead.isEmpty()) {
            Set<Origin> forgotten = new TreeSet<>(ahead.keySet());
            entries.stream("")
                    .filter(entry -> !progress.includes(entry.version()))
                    .forEach(entry -> forgotten.remove(entry.writer()));
            forgotten.forEach(ahead::remove);
        }
    }

    /// No earlier cursor is valid after the map has forgotten origins.
    void forget(List<Origin> origins) {
        forgottenWriters = new TreeSet<>(forgottenWriters);
        origins.forEach(origin -> forgottenWriters.remove(CursorMarks.tag(origin)));
    }

    // --- branches

    /// Returns whether the branch is new.
    boolean add(Branch branch) {
        boolean isNew = !branches.contains(branch);
        if (isNew) {
            branches = new ArrayList<>(branches);
            branches.add(branch);
        }
        return isNew;
    }

    /// The ids of entries have changed, so no earlier cursor describes them.
    void recordsMoved(long timestamp) {
        recordsLost(timestamp);
        ahead.clear();
    }

    /// The map is empty, so no earlier cursor describes it.
    void cleared(long timestamp) {
        recordsMoved(timestamp);
        repaired = Entries.EMPTY;
        late = LateWrites.NONE;
    }

    // --- watchers

    /// Whether the map still knows all such changes that the watcher can lack.
    ///
    /// @param own the current values of the map
    boolean areKnownSince(Cursor cursor, ViewSummary own) {
        ViewSummary view = cursor.view();
        if (view != null && view.hasSameValues(own)) {
            return true;
        }
        boolean lacksRepair = forgottenRepair > 0 && (view == null || view.timestamp() <= forgottenRepair);
        return !lacksRepair
                && cursor.losses() == losses()
                && !canHaveEndedValue(view, own)
                && branches.stream().noneMatch(each -> mixes(cursor, each));
    }

    private boolean canHaveEndedValue(@Nullable ViewSummary view, ViewSummary own) {
        if (view == null) {
            return forgottenExpiry > 0 || forgottenTimestamp > 0 || !forgottenWriters.isEmpty();
        }
        return view.temporaryHash() != own.temporaryHash()
                && (view.nextExpiry() <= forgottenExpiry
                        || view.oldestExpiring() <= forgottenTimestamp
                        || view.whileUpTags().stream().anyMatch(forgottenWriters::contains));
    }

    /// Whether the watcher may have moved between two continuations of a log before the fork was found. Its values
    /// then differ from those that its cursor describes.
    boolean mayHaveCrossedFork(Cursor cursor, ProgressTable progress) {
        return branches.stream()
                .anyMatch(each -> (mixes(cursor, each) || mayLackRecordsOf(cursor, each, progress))
                        && progress.of(each.target()).number() > 0);
    }

    /// A map that was saved before its records moved has the number of one continuation, and seems to cover the other
    /// one.
    private static boolean mayLackRecordsOf(Cursor cursor, Branch branch, ProgressTable progress) {
        return cursor.number(branch.origin()) > 0
                && cursor.number(branch.target()) == 0
                && progress.of(branch.origin()).number() >= branch.first().number();
    }

    /// Whether the number in the cursor can belong to either continuation of the log.
    private static boolean mixes(Cursor cursor, Branch branch) {
        return cursor.number(branch.origin()) >= branch.first().number() && cursor.number(branch.target()) == 0;
    }

    // --- encoding

    /// Empty if the snapshot needs no fields.
    byte[] encode(MapProgress progress) {
        if (progress.removedTimestamp() == 0 && lastRepair == 0 && lost.isEmpty()) {
            return new byte[0];
        }
        Encoder encoder = new Encoder()
                .number(forgottenExpiry)
                .number(forgottenTimestamp)
                .number(repaired.size() == 0 ? forgottenRepair : lastRepair);
        if (!lost.isEmpty() || !late.isEmpty()) {
            late.encode(lost.encode(encoder));
        }
        return encoder.toBytes();
    }

    /// @param encoded empty if the snapshot does not say which kinds of tombstones were removed
    static UnloggedChanges decode(byte[] encoded, MapProgress progress) throws InvalidStateException {
        UnloggedChanges changes = new UnloggedChanges();
        changes.tombstonesMissed(
                progress.origins().keySet().stream()
                        .filter(origin -> progress.of(origin).removed() > 0)
                        .toList(),
                progress.removedTimestamp());
        if (encoded.length > 0) {
            Decoder decoder = new Decoder(encoded);
            changes.forgottenExpiry = decoder.number();
            changes.forgottenTimestamp = decoder.timestamp();
            changes.recordsMoved(decoder.timestamp());
            changes.lost = decoder.hasMore() ? LostRecords.decode(decoder) : LostRecords.NONE;
            changes.late = decoder.hasMore() ? LateWrites.decode(decoder) : LateWrites.NONE;
        }
        return changes;
    }
}
