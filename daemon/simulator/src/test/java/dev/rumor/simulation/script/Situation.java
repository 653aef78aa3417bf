package dev.rumor.simulation.script;

/// The cases that a cluster with [deployments][Verb#DEPLOYMENTS] checks. A script can ask for one of them.
public enum Situation {
    ONE_GROUP,
    SEVERAL_GROUPS,
    UNCHANGED_VALUE,
    UNDO,
    NO_CHANGE,
    FLAPPING_NON_USER,
    UNGATED_HOST,
    UNKNOWN_HOST,
    MAINTENANCE_HOST,
    BAD_VALUE,
    RETRY,
    RETRY_WHILE_DOWN,
    FIX,
    FIX_OF_A_NAMED_SERVICE,
    APPROVAL,
    DEADLINE_WITHOUT_APPROVAL,
    DEADLINE_WITHOUT_A_READ,
    UNTESTED_KEY_ALLOWED,
    READ_AFTER_A_RESTART,
    UNUSED_KEY,
    ABSENT_HOST,
    CANARY_LEAVES,
    HOST_LEAVES,
    RESTART,
    RESTART_WITH_STAGED_VALUES,
    /// Only a script reaches it. Few restarts meet the moment in which both ends of a link dial.
    REPEATED_RESTARTS,
    NON_USER_DIES
}
