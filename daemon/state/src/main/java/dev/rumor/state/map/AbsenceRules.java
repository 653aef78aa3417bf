package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Deletion;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.WriteVersion;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides whether a map lacks a write because it has missed it, or because the key was deleted. After the horizon, the
/// deletions answer this. Before it, the map has to guess from its progress.
@NullMarked
record AbsenceRules(StateMap map, ProgressTable progress, LifetimeRules lifetimes, UnloggedChanges unlogged) {

    /// Whether the map should merge this entry of another map.
    boolean needsCopy(@Nullable KeyEntry own, KeyEntry entry, MapProgress other) {
        // A tombstone whose record is lost would otherwise return to each map that has removed it.
        boolean isNew =
                !progress.includes(entry.version()) && (!entry.isTombstone() || other.includes(entry.version()));
        return isNew || !isAtMostOlderTombstone(own, entry) || !mayHaveForgotten(entry) && deletionOf(entry) == null;
    }

    /// Whether the map has missed this write, although its record counts as applied.
    boolean lacks(KeyEntry written) {
        WriteVersion write = written.version();
        @Nullable KeyEntry known = map.find(written.key());
        if (decidingDeletion(known, written) != null) {
            return known != null && !known.isTombstone() && written.compareOrder(known) > 0;
        }
        if (known == null || isAtMostOlderTombstone(known, written)) {
            return !mayHaveForgotten(written) || lifetimes.isReturning(written) || isAfterProgress(written);
        }
        if (known.version().isSameWrite(write)) {
            return known.isTombstone() && lifetimes.isReturning(written);
        }
        return written.compareOrder(known) > 0 || known.writes().lacks(write);
    }

    /// The timestamps of an origin rise. If the applied number covers a write with a higher one, that number comes
    /// from another continuation of the log, even if no member has that continuation any more.
    private boolean isAfterProgress(KeyEntry written) {
        OriginProgress applied = progress.of(written.writer());
        return written.id().number() <= applied.number()
                && applied.timestamp() > 0
                && written.timestamp() > applied.timestamp();
    }

    /// A comparison deletes a value under its own version. Such a tombstone does not show that a newer write is
    /// missing, because the real deletion can follow both.
    private static boolean isAtMostOlderTombstone(@Nullable KeyEntry known, KeyEntry other) {
        return known == null || known.isTombstone() && known.timestamp() < other.timestamp();
    }

    /// The known deletion that wins against this entry, or null.
    @Nullable
    Deletion deletionOf(KeyEntry entry) {
        Deletion deletion = map.deletions().covering(entry);
        boolean survives = deletion != null
                && deletion.isTiedWith(entry)
                && (lifetimes.isReturning(entry) || winsTie(entry.writer(), deletion));
        return survives ? null : deletion;
    }

    /// Like [#deletionOf], but a newer entry that has not seen the write decides an ordinary conflict with it.
    @Nullable
    Deletion decidingDeletion(@Nullable KeyEntry known, KeyEntry written) {
        Deletion deletion = deletionOf(written);
        boolean isOrdinary = deletion != null
                && known != null
                && known.compareOrder(written) > 0
                && known.writes().lacks(written.version());
        return isOrdinary ? null : deletion;
    }

    /// The higher origin wins, as against a tombstone. In a divided log, two origins can name the same write.
    private boolean winsTie(Origin writer, Deletion deletion) {
        return !deletion.mayBeWrittenBy(writer)
                && map.possibleWriters()
                        .filter(deletion::mayBeWrittenBy)
                        .anyMatch(other -> writer.compareTo(other) > 0
                                && !(other.name().equals(writer.name())
                                        && map.dividedOrigins().contains(other)));
    }

    /// Whether a forgotten deletion can be the reason why the map lacks this entry of an applied record.
    private boolean mayHaveForgotten(KeyEntry entry) {
        return entry.timestamp() <= map.deletions().horizon().any()
                && (entry.isTombstone() || !unlogged.lost.contains(entry.id()));
    }

    /// Whether the write becomes the value of its key, although the map may have forgotten a newer deletion.
    boolean isLate(@Nullable KeyEntry known, KeyEntry written) {
        return !written.isTombstone()
                && written.timestamp() <= map.deletions().horizon().any()
                && (known == null
                        || known.timestamp() < written.timestamp()
                                && (known.isTombstone() || unlogged.late.contains(known)));
    }

    /// Whether the write may undo a forgotten deletion. An ended value counts too, because it can have replaced a
    /// tombstone.
    boolean mayRestoreKey(@Nullable KeyEntry known, KeyEntry written) {
        return (isLate(known, written) || known == null && repeatsLateWrite(written))
                && lifetimes.apply(written).isForClients();
    }

    /// A repeated write is as old as its original, unless the map knows that only the removal of its writer has ended
    /// it.
    private boolean repeatsLateWrite(KeyEntry written) {
        Rank rank = written.attributes().rank();
        return rank != null
                && rank.step() == 0
                && rank.timestamp() <= map.deletions().horizon().deleted()
                && map.deletions().timestampOf(written.key()) < rank.timestamp();
    }

    /// A late write has found its key absent, although the map had applied this newer write. Both are deleted.
    boolean isDeletedBeforeLateWrite(@Nullable KeyEntry known, KeyEntry newer) {
        return known != null
                && unlogged.late.contains(known)
                && isLate(known, newer)
                && progress.includes(newer.version())
                && mayHaveForgotten(newer)
                && !lifetimes.isReturning(newer);
    }
}
