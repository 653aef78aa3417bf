package dev.rumor.simulation.scenario;

/// The fault of one host in a [SingleFaultRun].
enum SingleFault {
    NONE,
    /// The host starts from an older snapshot of its disk.
    RESTORE,
    /// The same, and a client writes as soon as the host accepts it.
    RESTORE_AND_WRITE,
    /// The same, before the host has its network.
    RESTORE_OFFLINE,
    CLONE,
    /// The clone writes before it has its network.
    CLONE_OFFLINE,
    EMPTY_DISK,
    STOPPED,
    STOPPED_AND_REMOVED,
    CUT_OFF,
    CUT_OFF_AND_REMOVED,
    CLOCK_AHEAD,
    CLOCK_BEHIND,
    SMALL_HEAP;

    boolean removesHost() {
        return this == STOPPED_AND_REMOVED || this == CUT_OFF_AND_REMOVED;
    }
}
