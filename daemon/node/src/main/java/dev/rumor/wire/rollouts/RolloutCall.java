package dev.rumor.wire.rollouts;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.wire.RolloutVerb;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/// A request about rollouts.
///
/// @param rollout the id; empty for [RolloutVerb#LIST] and for an action with a plan
/// @param plan see [RolloutVerb#hasPlan]; [RolloutVerb#START] uses only its rollout
/// @param tolerated only for [RolloutVerb#RESUME]
/// @param message only for [RolloutVerb#UNDO]
@NullMarked
public record RolloutCall(
        RolloutVerb action, String rollout, Optional<DeployPlan> plan, OptionalInt tolerated, String message) {}
