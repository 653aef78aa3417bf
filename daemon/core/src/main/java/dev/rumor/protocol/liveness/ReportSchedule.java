package dev.rumor.protocol.liveness;

/// Decides when this node publishes its next report. Each report causes work at all members, so changes share one.
///
/// In an overloaded cluster, new and unneeded watches wait for each other. A member that starts with the whole fleet
/// then sends one report instead of one for each neighbour.
final class ReportSchedule {

    private final Clock clock;
    private final Timing timing;
    private final Overload overload;
    private final Watches watches;
    private final long start;

    private long last = Long.MIN_VALUE;
    private long next = Timing.NEVER;
    private boolean isUrgent;

    ReportSchedule(Clock clock, Timing timing, Overload overload, Watches watches) {
        this.clock = clock;
        this.timing = timing;
        this.overload = overload;
        this.watches = watches;
        this.start = clock.now();
    }

    /// @param distance the shortest time since the last report
    /// @param correctsOthers whether other nodes have a wrong report, and not only an incomplete one
    void request(long distance, boolean correctsOthers) {
        next = Math.min(next, Math.max(clock.now(), last + distance));
        isUrgent |= correctsOthers;
    }

    void published() {
        last = clock.now();
        next = Timing.NEVER;
        isUrgent = false;
    }

    long alarm() {
        if (next == Timing.NEVER || isUrgent || !overload.isOverloaded()) {
            return next;
        }
        return Math.max(next, Math.max(start, last) + timing.postponement(watches.awaitsNeighbour()));
    }
}
