package dev.rumor.client.protocol;

import dev.rumor.client.RolloutPlan;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/// A request about rollouts.
///
/// @param rollout the id; empty for [Action#START] and [Action#LIST]
/// @param plan only for [Action#START]
/// @param tolerated only for [Action#RESUME]
@NullMarked
public record RolloutCall(Action action, String rollout, Optional<RolloutPlan> plan, OptionalInt tolerated) {

    public enum Action {
        START,
        LIST,
        STATUS,
        /// The status without the keys and values, which a client that follows a rollout needs only once.
        PROGRESS,
        ABORT,
        RESUME,
        PROMOTE
    }
}
