package dev.rumor.protocol.liveness;

/// Decides when this node publishes its next report. Each report causes work at all members, so changes share one.
///
/// In an overloaded cluster, the node postpones some changes. A member that starts with the whole fleet then sends
/// one report instead of one for each neighbour.
final class ReportSchedule {

    /// What the other nodes would believe without the change, from the least harmful on.
    enum Need {
        /// They reach the same members.
        SPARE,
        /// They may not reach a member that has just started.
        NEW_PATH,
        /// They reach a dead member, or suspect a living one.
        CORRECTION
    }

    private final Clock clock;
    private final Timing timing;
    private final Overload overload;
    private final Watches watches;
    private final long start;

    private long last = Long.MIN_VALUE;
    private long next = Timing.NEVER;
    private Need need = Need.SPARE;

    ReportSchedule(Clock clock, Timing timing, Overload overload, Watches watches) {
        this.clock = clock;
        this.timing = timing;
        this.overload = overload;
        this.watches = watches;
        this.start = clock.now();
    }

    /// @param distance the shortest time since the last report
    void request(long distance, Need ofChange) {
        // Spare links change in groups: when a neighbour returns, its substitute ends with the next heartbeat.
        long earliest = clock.now() + (ofChange == Need.SPARE ? timing.spareLink() : 0);
        next = Math.min(next, Math.max(earliest, last + distance));
        need = ofChange.compareTo(need) > 0 ? ofChange : need;
    }

    /// A postponed watch can be the only remaining path to the lost members.
    void membersWereLost() {
        need = next == Timing.NEVER ? need : Need.CORRECTION;
    }

    void published() {
        last = clock.now();
        next = Timing.NEVER;
        need = Need.SPARE;
    }

    long alarm() {
        if (next == Timing.NEVER || !overload.isOverloaded() || isUrgent()) {
            return next;
        }
        return Math.max(next, Math.max(start, last) + timing.postponement(watches.awaitsNeighbour()));
    }

    /// If only a few members start, their reports cost little, and the others would soon consider them absent.
    private boolean isUrgent() {
        return need == Need.CORRECTION || need == Need.NEW_PATH && watches.reachesNearlyAll();
    }
}
