package dev.rumor.state.cluster;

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
public record TombstoneRetention(ReplicaContext context, MemoryShortage shortage) {

    /// The newest tombstones remain while there is room.
    public static final int KEPT = 10_000;

    /// How long the others remain, so that a watcher that reconnects gets the deletion and no reset.
    private static final long RESUME_NANOS = Duration.ofMinutes(1).toNanos();

    /// Call this every few seconds while the map is complete.
    public void update() {
        StateMap map = context.map();
        Predicate<KeyEntry> isRemovable = tombstone -> !mayBeUndone(tombstone);
        boolean hasRoom = hasRoom();
        if (!hasRoom) {
            map.removeTombstones(context.nanos(), 0, 0, isRemovable.and(map::hasPredecessorsOf));
        }
        map.removeTombstones(context.nanos(), RESUME_NANOS, hasRoom ? KEPT : 0, isRemovable);
    }

    /// Replaces [#update] while this node is too small for its keys.
    public void makeRoom() {
        if (!context.phase().isUnloaded()) {
            context.map().removeTombstones(_ -> true);
        }
    }

    /// Call this after the map has applied records. A node that reads many old deletions fills its memory faster than
    /// [#update] frees it, and must not count as too small for that.
    public void recordsApplied(LogFollower follower) {
        int before = context.map().entries().tombstones();
        boolean isCrowded = before > StateMap.MAX_REMOVALS + KEPT && !hasRoom();
        if (isCrowded || follower.missingMemory() > 0 && before > 0) {
            context.map().removeTombstones(tombstone -> !mayBeUndone(tombstone));
            if (context.map().entries().tombstones() < before) {
                follower.readNext();
            }
        }
    }

    /// A late abort restores a key that its rollout has deleted. Only the tombstone shows that no client has
    /// deleted the key again. The limit for ended rollouts also limits these tombstones.
    private boolean mayBeUndone(KeyEntry tombstone) {
        Rank rank = tombstone.attributes().rank();
        return rank != null && context.map().entries().getVisible(RolloutKeys.definition(rank.rollout())) != null;
    }

    /// Whether the map uses less than half of each limit.
    private boolean hasRoom() {
        Entries entries = context.map().entries();
        return entries.size() < context.limits().maxKeys() / 2
                && entries.cost() < context.limits().maxBytes() / 2
                && shortage.hasRoomFor(2);
    }
}
