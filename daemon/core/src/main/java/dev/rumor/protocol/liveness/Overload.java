package dev.rumor.protocol.liveness;

import java.util.Collection;

/// Knows whether this node is late, and whether its cluster is overloaded.
///
/// Each report causes work at all members. If most of them are slow, this work delays heartbeats, and the lost watches
/// cause further reports. To prevent this, the detector waits longer and postpones work that is not urgent.
///
/// One slow member causes few reports, and must not change the behaviour of the others. A node therefore counts
/// itself and the peers of its watches, and considers the cluster overloaded only if most of them are slow.
final class Overload {

    /// The reports of so few members cannot overload them.
    private static final int SMALL_CLUSTER = 16;

    private final Clock clock;
    private final Timing timing;
    private final Roster roster;

    /// The longest recent delay of this node, and until when it counts.
    private long lateNanos;

    private long lateUntil = Long.MIN_VALUE;
    private boolean wasLastRoundLate;
    private long slowUntil = Long.MIN_VALUE;
    private boolean isOverloaded;
    private boolean hasSlowPeer;

    Overload(Clock clock, Timing timing, Roster roster) {
        this.clock = clock;
        this.timing = timing;
        this.roster = roster;
    }

    /// @param nanos the whole delay that has just ended
    void wasLate(long nanos) {
        lateNanos = clock.now() - nanos < lateUntil ? Math.max(lateNanos, nanos) : nanos;
        lateUntil = clock.now() + timing.broken();
    }

    /// Call this at the first alarm after each time for heartbeats. A single pause delays only one of them.
    void roundBegan(long delayNanos) {
        boolean isLate = delayNanos > 2 * timing.step();
        slowUntil = isLate && wasLastRoundLate ? clock.now() + timing.broken() : slowUntil;
        wasLastRoundLate = isLate;
    }

    /// Whether this node has recently been late twice in a row.
    boolean isSlow() {
        return clock.now() < slowUntil;
    }

    void update(Collection<Watch> watches) {
        int balance = isSlow() ? 1 : -1;
        for (Watch watch : watches) {
            balance += watch.isSilent() ? 0 : watch.isPeerSlow() ? 1 : -1;
        }
        boolean isLarge = roster.memberCount() > SMALL_CLUSTER;
        isOverloaded = isLarge && balance > 0;
        hasSlowPeer = isLarge && watches.stream().anyMatch(each -> !each.isSilent() && each.isPeerSlow());
    }

    /// Whether a lack of CPU time can delay the first reports on their way to this node. It has few watches while it
    /// starts, so one slow peer is enough.
    boolean delaysStart() {
        return isSlow() || hasSlowPeer;
    }

    boolean isOverloaded() {
        return isOverloaded;
    }

    /// The timeout that this node announces. A node that was late will probably be late again.
    long timeout() {
        if (isOverloaded) {
            return timing.timeoutInOverload();
        }
        return timing.timeout() + (clock.now() < lateUntil ? Math.min(4 * lateNanos, 2 * timing.timeout()) : 0);
    }
}
