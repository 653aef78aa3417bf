package dev.rumor.protocol.liveness;

import java.time.Duration;

/// All times of the failure detector in nanoseconds, as multiples of one setting. The comments give their defaults.
///
/// @param timeout a member that loses power is absent everywhere within this time
public record Timing(long timeout) {

    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(4);
    public static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);
    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(5);

    /// `--forget-after` begins after this time without contact.
    public static final long SILENCE_BEFORE_REMOVAL = Duration.ofSeconds(15).toNanos();

    static final long NEVER = Long.MAX_VALUE;

    private static final long MIN_RESTART = Duration.ofSeconds(15).toNanos();

    /// The time between two heartbeats: 0.67 s.
    long beat() {
        return timeout / 6;
    }

    /// A link without any data for this time has missed a heartbeat: 1 s.
    long overdue() {
        return timeout / 4;
    }

    /// A link without any data for this time is down: 2 s.
    long silence() {
        return timeout / 2;
    }

    /// The most silence that a late node excuses: 6 s. If it is always late, it would keep dead members present.
    long excuse() {
        return timeout * 3 / 2;
    }

    /// How long an unreachable member is only suspected: 1.75 s. The rest of the timeout is for the reports.
    long suspicion() {
        return timeout * 7 / 16;
    }

    /// The same, if more members are lost at once than one member has neighbours: 3.5 s.
    long suspicionOfMany() {
        return 2 * suspicion();
    }

    /// The same, if this node has lost most members at once, or the cluster is overloaded: 8.75 s.
    long suspicionInDoubt() {
        return 5 * suspicion();
    }

    /// The same, if the member has stopped cleanly or this process has never reached it: 15 s.
    public long restart() {
        return Math.max(MIN_RESTART, timeout * 15 / 4);
    }

    /// The delay that makes an alarm late, and the shortest time between two own reports: 0.25 s.
    long step() {
        return timeout / 16;
    }

    /// The same, if only a link has changed that no path needs at the moment: 1 s.
    long spareLink() {
        return timeout / 4;
    }

    /// A node that reaches most members waits this long for a failed neighbour before it tries another one: 6 s.
    long replacement() {
        return timeout * 3 / 2;
    }

    /// A pair that cannot connect for this time is reported: 10 s.
    long broken() {
        return timeout * 5 / 2;
    }

    /// The timeout in an overloaded cluster, see [Overload]: 32 s.
    long timeoutInOverload() {
        return 8 * timeout;
    }

    /// How long an overloaded cluster postpones a report that is not urgent: 8 s, or 40 s while it is incomplete.
    long postponement(boolean awaitsNeighbour) {
        return (awaitsNeighbour ? 10 : 2) * timeout;
    }

    /// The longest time for the first contact with a member, while this node or its cluster is slow: 2 min.
    long slowStart() {
        return 30 * timeout;
    }

    /// How long a member has to be reachable before it is present again: 0, 2, 4, 8, 16, and then 30 s.
    ///
    /// @param absences the number of its recent absences, including the current one
    long hold(int absences) {
        return absences < 2 ? 0 : Math.min(timeout * 15 / 2, timeout / 2 << Math.min(absences - 2, 4));
    }

    /// An absence is recent for this time: 5 min.
    long flapMemory() {
        return 75 * timeout;
    }
}
