package dev.rumor.protocol.leases;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// Measures for how long this node has had a majority without a member. Such a member has had no majority itself.
final class Silences {

    private static final long NEVER = Long.MAX_VALUE;

    /// Longer than the silence that the largest failure timeout needs.
    private static final long MEMORY_NANOS = Duration.ofHours(1).toNanos();

    private final long nanos;
    private final Map<Origin, Long> lastReached = new LinkedHashMap<>();
    private Set<Origin> reached = new LinkedHashSet<>();
    private long majoritySince = NEVER;
    private long halfSince = NEVER;
    private long halfLost = NEVER;
    private long margin = -1;

    /// @param nanos see [Leases#silenceMillis]
    Silences(long nanos) {
        this.nanos = nanos;
    }

    long nanos() {
        return nanos;
    }

    void update(Roll roll, long now) {
        Set<Origin> newest = new LinkedHashSet<>();
        roll.members().forEach(each -> newest.add(each.origin()));
        roll.unreachable().forEach(each -> newest.remove(each.origin()));
        reached.stream().filter(each -> !newest.contains(each)).forEach(each -> lastReached.put(each, now));
        lastReached.values().removeIf(time -> now - time > MEMORY_NANOS);
        reached = newest;
    }

    /// @param newMargin the [Electorate#margin] of the members that this node reaches
    void setMargin(long newMargin, long now) {
        halfLost = newMargin >= 0 ? NEVER : margin >= 0 ? now : halfLost;
        margin = newMargin;
        majoritySince = margin > 0 ? Math.min(majoritySince, now) : NEVER;
        halfSince = margin >= 0 ? Math.min(halfSince, now) : NEVER;
    }

    boolean reaches(Member member) {
        return reaches(member.origin());
    }

    boolean reaches(Origin origin) {
        return reached.contains(origin);
    }

    long margin() {
        return margin;
    }

    boolean hasMajority() {
        return margin > 0;
    }

    /// Whether this node has had its majority for so long that it cannot be mistaken about the beginning.
    boolean isSteady(long now) {
        return majoritySince <= now - nanos;
    }

    /// Half of the members are enough to show that the others have no majority.
    boolean hasHalfSince(long time) {
        return halfSince <= time;
    }

    /// When this node stopped reaching half of the members. Empty if it reaches them, or never has.
    OptionalLong halfLost() {
        return halfLost == NEVER ? OptionalLong.empty() : OptionalLong.of(halfLost);
    }

    boolean missesSince(Origin origin, long time) {
        return !reaches(origin) && lastReached.getOrDefault(origin, time) <= time;
    }
}
