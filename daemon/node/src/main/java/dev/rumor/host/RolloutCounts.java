package dev.rumor.host;

import org.jspecify.annotations.NullMarked;

/// The figures about rollouts for the metrics of a node.
///
/// @param lastFailureMillis the end of the last failed rollout, in milliseconds since 1970; 0 if there is none
@NullMarked
public record RolloutCounts(long running, long paused, long lastFailureMillis, int stagedKeys) {}
