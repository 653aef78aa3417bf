package dev.rumor.state.cluster;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Decides when a tombstone becomes a [dev.rumor.state.deletions.Deletion]. That still wins against older writes, so
/// no node waits for another one. But only a tombstone has the name of its key, which a watcher needs to resume.
@NullMarked
public record TombstoneRetention(ReplicaContext context, MemoryShortage shortage) implements TombstoneRemoval {

    /// The newest tombstones remain while there is room.
    public static final int KEPT = 10_000;

    /// How long the others remain, so that a watcher that reconnects gets the deletion and no reset.
    private static final long RESUME_NANOS = Duration.ofMinutes(1).toNanos();

    @Override
    public void update(Status status, Origin own, long update) {
        remove(_ -> true, Long.MAX_VALUE);
    }

    @Override
    public void makeRoom(Origin own) {
        if (!context.phase().isUnloaded()) {
            context.map().removeTombstones(0, 0, 0, _ -> true, Long.MAX_VALUE);
        }
    }

    /// Call this after the map has applied records. A node that reads many old deletions fills its memory faster than
    /// [#update] frees it, and must not count as too small for that.
    public void recordsApplied(LogFollower follower) {
        int before = context.map().entries().tombstones();
        boolean isCrowded = before > StateMap.MAX_REMOVALS + KEPT && !usesLessThan(2);
        if ((isCrowded || follower.missingMemory() > 0 && before > 0) && !AnnouncedRemoval.isUsedAt(context.status())) {
            context.map().removeTombstones(0, 0, 0, tombstone -> !mayBeUndone(tombstone), Long.MAX_VALUE);
            if (context.map().entries().tombstones() < before) {
                follower.readNext();
            }
        }
    }

    /// @param keepFrom the tombstones from this timestamp on remain
    void remove(Predicate<KeyEntry> condition, long keepFrom) {
        StateMap map = context.map();
        Predicate<KeyEntry> isRemovable = condition.and(tombstone -> !mayBeUndone(tombstone));
        boolean hasRoom = usesLessThan(2);
        if (!hasRoom) {

            map.removeTombstones(context.nanos(), 0, 0, isRemovable.and(map::hasPredecessorsOf), keepFrom);
        }
        map.removeTombstones(context.nanos(), RESUME_NANOS, hasRoom ? KEPT : 0, isRemovable, keepFrom);
    }

    /// A late abort restores a key that its rollout has deleted. Only the tombstone shows that no client has
    /// deleted the key again. The limit for ended rollouts also limits these tombstones.
    private boolean mayBeUndone(KeyEntry tombstone) {
        Rank rank = tombstone.attributes().rank();
        return rank != null && context.map().entries().getVisible(RolloutKeys.definition(rank.rollout())) != null;
    }

    /// Whether the map is smaller than all limits, divided by this number.
    boolean usesLessThan(int divisor) {
        Entries entries = context.map().entries();
        return entries.size() < context.limits().maxKeys() / divisor
                && entries.cost() < context.limits().maxBytes() / divisor
                && shortage.hasRoomFor(divisor);
    }
}
