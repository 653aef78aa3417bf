package dev.rumor.client.wire;

import org.jspecify.annotations.NullMarked;

/// The field `action` of a `RolloutRequest`.
@NullMarked
public enum RolloutVerb {
    START,
    LIST,
    STATUS,
    /// The status without the keys and values, which a client that follows a rollout needs only once.
    PROGRESS,
    ABORT,
    RESUME,
    PROMOTE,
    DEPLOY,
    DRY_RUN,
    APPROVE,
    UNDO;

    public boolean isWrite() {
        return this != LIST && this != STATUS && this != PROGRESS && this != DRY_RUN;
    }

    public boolean hasPlan() {
        return this == START || this == DEPLOY || this == DRY_RUN;
    }
}
