package dev.rumor.simulation;

import org.jspecify.annotations.NullMarked;

/// The cases in which a check accepts a result that breaks a guarantee, because a fault explains it.
///
/// A *fork* means that two copies of a directory have continued its log. The checks expect a node to remember only the
/// events since its disk was last replaced.
@NullMarked
public enum Exemption {
    // --- records
    /// An acknowledged record is lost after faults have destroyed it on all disks.
    DESTROYED_RECORD,
    /// A member lacks a record that a node has skipped while no member could provide it.
    SKIPPED_RECORD,
    /// A node skips a record that only a cloned or just restored host has.
    SKIP_BESIDE_COPY,
    /// The logs need 3 s longer to converge for each run without an intact copy.
    SLOW_SKIP,
    /// A reader gets a gap in a cluster that can trim or lose records.
    READER_GAP,
    /// A full log drops records that a member with too little memory lacks.
    TRIM_WITHOUT_SMALL_MEMBER,
    /// A commit or a confirmation omits a member that any node has removed.
    QUORUM_WITHOUT_REMOVED_MEMBER,
    /// A node stops by itself in a cluster with removals or copied disks.
    STOP_AFTER_REMOVAL_OR_COPY,
    /// Copies or receipts of a record deviate from the routes after a disk was damaged.
    ROUTE_AFTER_DAMAGE,

    // --- copied directories
    /// Two copies of a directory use the same record number.
    REUSED_NUMBER,
    /// A reader gets a record again after it has moved to another origin.
    REPEATED_RECORD,
    /// A node passes on a receipt or a member entry of another copy.
    STATEMENT_OF_COPY,
    /// A status is wrong for an id after a fork.
    AMBIGUOUS_STATUS,
    /// Members keep different records, or do not report a conflict between both sides, because records around a fork
    /// are trimmed or lost. The later write must still win.
    UNDETECTED_FORK,
    /// A watcher keeps or lacks a write after one side of a fork was destroyed.
    WATCHER_AFTER_FORK,

    // --- keys
    /// A write, or the plan of a rollout, is lost after faults have destroyed it on all disks. Neither a clone counts,
    /// nor a small member that has trimmed it while another disk had saved it.
    DESTROYED_WRITE,
    /// A member lacks a value that was confirmed for `all`, after its own disk was damaged or copied.
    CONFIRMED_VALUE_LOST,
    /// A member is not ready alone after its own disk was damaged, or could not save the keys.
    NOT_READY_ALONE,
    /// A `--while-up` value does not return after its writer has lost the disk or the record, or a clone has written it
    /// again.
    WHILE_UP_NOT_RESTORED,

    /// A hidden or expired value returns after a crash during the commit.
    UNSAVED_DISAPPEARANCE,
    /// A value with a TTL ends early or returns, after a wrong clock has passed its expiry or has gone back.
    WRONG_CLOCK,

    // --- liveness
    /// A member with mostly bad connections turns absent after a short pause.
    PAUSE_WHILE_SUSPECTED,
    /// A node notices an absence late while it waits to store its origin.
    JUDGE_WAITS_FOR_DISK,
}
