package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Deletion;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the writes that have lost against a concurrent one.
///
/// The entry of another map names all writes that were merged into it, also those that its writer has not seen. If
/// such an entry arrives before the records, it hides their conflict. This class therefore keeps the earlier entry of
/// the key, and compares the records with that one when they arrive.
@NullMarked
final class Conflicts {

    /// The records may never arrive, so the oldest earlier entries are forgotten above this limit.
    static final long MAX_MEMORY = 4 << 20;

    /// @param entry the entry that the records alone have produced, or null if they have not written the key
    /// @param reported the lost writes that the map has reported since the copy
    private record Earlier(String key, @Nullable KeyEntry entry, Writes reported) {

        long memory() {
            return entry == null ? KeyEntry.memory(key, null, Attributes.NONE) : entry.memory();
        }
    }

    /// The log of an origin has no record with these timestamps, although a copy has contained some.
    private record Bypassed(long after, long upTo) {}

    private final Map<Origin, Bypassed> bypassed = new LinkedHashMap<>();
    private final LifetimeRules lifetimes;
    private final SequencedMap<String, Earlier> earlier = new LinkedHashMap<>();
    private long memory;
    private boolean keepsEarlierEntries;

    Conflicts(LifetimeRules lifetimes) {
        this.lifetimes = lifetimes;
    }

    /// Call this when the map is complete. The conflicts in the first copy of a new member precede its watchers.
    void keepEarlierEntries() {
        keepsEarlierEntries = true;
    }

    /// The map has lost its entries, or their ids have changed.
    void reset() {
        earlier.clear();
        bypassed.clear();
        memory = 0;
        keepsEarlierEntries = false;
    }

    /// The map merges these two entries of a key.
    void merging(KeyEntry known, KeyEntry written, List<StateEvent> events) {
        StateEvent.Conflict conflict = find(known, written);
        if (conflict == null) {
            return;
        }
        events.add(conflict);
        Earlier kept = earlier.get(known.key());
        if (kept != null) {
            WriteVersion lost = conflict.lost().version();
            put(new Earlier(kept.key(), kept.entry(), kept.reported().with(lost)));
        }
    }

    /// A deletion has won against a write that its map had not applied. Both were concurrent, unless the
    /// tombstone had to leave the map before the writes that it had replaced.
    static void deleted(@Nullable KeyEntry known, KeyEntry lost, Deletion deletion, List<StateEvent> events) {
        boolean wasSeen = known != null && names(known, lost);
        boolean hasEnded = deletion.isTiedWith(lost) && !lost.lifetime().isPermanent();
        if (!wasSeen && !hasEnded) {
            events.add(new StateEvent.Conflict(lost, deletion.describe(lost.key())));
        }
    }

    /// The time in a [copied deletion][KeyEntry#isCopiedDeletion] covers all older writes, also those that nobody has
    /// seen. Only the progress of its source shows the difference.
    static void copyingDeletion(@Nullable KeyEntry own, KeyEntry copied, MapProgress source, List<StateEvent> events) {
        if (own != null
                && !own.isTombstone()
                && copied.isCopiedDeletion()
                && copied.compareOrder(own) > 0
                && !source.hasSeen(own.version())
                && !copied.conflictsWith(own)
                && !names(copied, own)) {
            events.add(new StateEvent.Conflict(own, copied));
        }
    }

    private static boolean names(KeyEntry entry, KeyEntry write) {
        return new Writes(0, entry.writes().newest()).covers(write.version());
    }

    void forget(List<Origin> origins) {
        origins.forEach(bypassed::remove);
    }

    void bypassed(Origin origin, long after, long upTo) {
        bypassed.put(origin, new Bypassed(after, upTo));
    }

    /// A write counts as having seen all earlier ones of its origin. This is wrong for those of another continuation,
    /// and if no log has that continuation, no branch gives them another origin.
    void replacing(Entries entries, KeyEntry written, Writes seen, List<StateEvent> events) {
        Bypassed range = bypassed.get(written.writer());
        if (range == null) {
            return;
        }
        KeyEntry known = entries.get(written.key());
        if (known != null
                && known.writer().equals(written.writer())
                && range.after() < known.timestamp()
                && known.timestamp() <= range.upTo()
                && written.compareOrder(known) > 0
                && written.with(seen).conflictsWith(known)) {
            events.add(new StateEvent.Conflict(known, written));
        }
    }

    /// The map is about to copy an entry that names records which it has not applied.
    void copyingAhead(@Nullable KeyEntry known, KeyEntry copied) {
        boolean hasSeveralWriters = copied.writes().newest().size() > 1;
        if (keepsEarlierEntries && hasSeveralWriters && !earlier.containsKey(copied.key())) {
            put(new Earlier(copied.key(), known, Writes.NONE));
        }
    }

    boolean awaitsRecords(String key) {
        return earlier.containsKey(key);
    }

    /// The map has read this write from the log.
    ///
    /// @param current the entry of the key in the map
    void read(KeyEntry written, @Nullable KeyEntry current, List<StateEvent> events) {
        Earlier kept = earlier.get(written.key());
        if (kept == null || SystemKeys.hasWrongWriter(written)) {
            return;
        }
        KeyEntry merged = written;
        if (kept.entry() != null) {
            KeyEntry known = lifetimes.apply(kept.entry());
            StateEvent.Conflict conflict = find(known, written);
            if (conflict != null && !kept.reported().covers(conflict.lost().version())) {
                events.add(conflict);
            }
            merged = known.merge(written);
        }
        if (current == null || current.writes().newest().stream().allMatch(merged.writes()::covers)) {
            remove(kept);
        } else {
            put(new Earlier(kept.key(), merged, kept.reported()));
        }
    }

    /// A copy can name a write of a branch under its former id too. That id seems to follow this write.
    void readFromDividedLog(KeyEntry written, @Nullable KeyEntry current, List<StateEvent> events) {
        if (current == null || current.version().isSameWrite(written.version())) {
            return;
        }
        Writes moved = current.writes().withoutFormerId(written.writer());
        if (!moved.equals(current.writes())
                && current.compareOrder(written) > 0
                && current.with(moved).conflictsWith(written)) {
            events.add(new StateEvent.Conflict(written, current));
        }
    }

    private static StateEvent.@Nullable Conflict find(KeyEntry known, KeyEntry written) {
        boolean isWinner = written.compareOrder(known) > 0;
        KeyEntry winner = isWinner ? written : known;
        KeyEntry loser = isWinner ? known : written;
        return winner.conflictsWith(loser) ? new StateEvent.Conflict(loser, winner) : null;
    }

    private void put(Earlier next) {
        Earlier previous = earlier.put(next.key(), next);
        memory += next.memory() - (previous == null ? 0 : previous.memory());
        while (memory > MAX_MEMORY) {
            remove(earlier.firstEntry().getValue());
        }
    }

    private void remove(Earlier kept) {
        earlier.remove(kept.key());
        memory -= kept.memory();
    }
}
