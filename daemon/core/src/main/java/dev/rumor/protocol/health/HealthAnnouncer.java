package dev.rumor.protocol.health;

import dev.rumor.protocol.health.HealthNotice.Item;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// Decides which states belong into the [HealthNotice] of this member. All times are monotonic nanoseconds.
///
/// It observes only whether the map has a state, so the cause of a delay does not matter. A member that stores its
/// changes in time has an empty notice.
public final class HealthAnnouncer {

    /// A state enters the notice if the map lacks it for this time.
    public static final Duration DELAY = Duration.ofMillis(500);

    /// Reports overtake records, so a state remains in the notice for this time after it was stored.
    private static final long OVERLAP_NANOS = Duration.ofSeconds(30).toNanos();

    public static final long NEVER = Long.MAX_VALUE;

    /// The item is in the notice between these times.
    ///
    /// @param isDeleted whether the map has deleted its check or instance
    private record Tracked(Item item, long from, long until, boolean isDeleted) {}

    private final Map<Long, Tracked> tracked = new LinkedHashMap<>();
    private boolean isUnchecked;
    private boolean hasAllChecks;

    /// @param first applies until the states of this process replace it
    public HealthAnnouncer(HealthNotice first, long now) {
        isUnchecked = first.isUnchecked();
        first.items().forEach(item -> tracked.put(item.key(), new Tracked(item, now, now, false)));
    }

    /// The member may have checks that it cannot read. Until [#allChecksRun], only the announced results count.
    public void mayLackChecks() {
        isUnchecked = true;
        hasAllChecks = false;
    }

    /// Call this after [#set] has received the state of each check in a complete map.
    public void allChecksRun(long now) {
        isUnchecked = false;
        hasAllChecks = true;
        tracked.replaceAll((_, each) ->
                new Tracked(each.item, each.from, Math.max(each.until, now + OVERLAP_NANOS), each.isDeleted));
    }

    /// Notes the current state, and returns whether the [#notice] changes at once.
    ///
    /// @param isStored whether the map of this node has this state
    public boolean set(Item item, boolean isStored, long now) {
        Tracked known = tracked.get(item.key());
        long from = isUnchecked ? now : known == null ? now + DELAY.toNanos() : known.from;
        if (isStored && from > now) {
            tracked.remove(item.key());
        } else {
            tracked.put(
                    item.key(),
                    new Tracked(
                            item,
                            from,
                            isStored ? now + OVERLAP_NANOS : NEVER,
                            isStored && item.state() == HealthNotice.State.REMOVED));
        }
        return from <= now && (known == null || !known.item.equals(item));
    }

    /// The map no longer has this check.
    public void remove(long key, long now) {
        tracked.computeIfPresent(
                key,
                (_, known) -> known.from > now ? null : new Tracked(known.item, known.from, now + OVERLAP_NANOS, true));
    }

    public boolean tracks(long key) {
        return tracked.containsKey(key);
    }

    /// Ends the [#DELAY] of all states.
    public void announceAll(long now) {
        tracked.replaceAll((_, each) -> new Tracked(each.item, now, each.until, each.isDeleted));
    }

    /// Forgets the items that have ended, and returns the notice of this moment.
    public HealthNotice notice(long now) {
        tracked.values().removeIf(each -> end(each) <= now);
        return HealthNotice.limited(
                isUnchecked,
                tracked.values().stream()
                        .filter(each -> each.from <= now)
                        .map(Tracked::item)
                        .toList());
    }

    private long end(Tracked item) {
        return hasAllChecks || item.isDeleted ? item.until : NEVER;
    }

    /// When the [#notice] of this time changes by itself, or [#NEVER].
    public long alarm(long now) {
        return tracked.values().stream()
                .mapToLong(each -> each.from > now ? each.from : end(each))
                .min()
                .orElse(NEVER);
    }
}
