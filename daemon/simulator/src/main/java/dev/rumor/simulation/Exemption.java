package dev.rumor.simulation;

import org.jspecify.annotations.NullMarked;

/// The cases in which a check accepts a result that breaks a guarantee, because a fault explains it. The table in
/// docs/internals/testing.md describes each one.
@NullMarked
public enum Exemption {
    // --- records
    DESTROYED_RECORD,
    SKIPPED_RECORD,
    SKIP_BESIDE_COPY,
    SLOW_SKIP,
    READER_GAP,
    TRIM_WITHOUT_SMALL_MEMBER,
    QUORUM_WITHOUT_REMOVED_MEMBER,
    STOP_AFTER_REMOVAL_OR_COPY,
    ROUTE_AFTER_DAMAGE,

    // --- copied directories
    REUSED_NUMBER,
    REPEATED_RECORD,
    STATEMENT_OF_COPY,
    AMBIGUOUS_STATUS,
    UNDETECTED_FORK,
    WATCHER_AFTER_FORK,

    // --- keys
    DESTROYED_WRITE,
    CONFIRMED_VALUE_LOST,
    NOT_READY_ALONE,
    WHILE_UP_NOT_RESTORED,

    UNSAVED_DISAPPEARANCE,
    WRONG_CLOCK,

    // --- liveness and older releases
    PAUSE_WHILE_SUSPECTED,
    JUDGE_WAITS_FOR_DISK,
    DETECTOR_NOT_ACTIVE,
    OLDER_RELEASE,
}
