package dev.rumor.host;

import dev.rumor.client.RolloutReport.State;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The figures about rollouts for the metrics of a node.
///
/// @param lastFailureMillis the end of the last failed rollout, in milliseconds since 1970; 0 if there is none
/// @param ended the rollouts that this node has seen end since its start, by their outcome
@NullMarked
public record RolloutCounts(
        long running, long paused, long lastFailureMillis, int stagedKeys, Map<State, Long> ended) {}
