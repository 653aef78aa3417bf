package dev.rumor.wire.mapping;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.wire.RolloutVerb;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/// A request about rollouts.
///
/// @param rollout the id; empty for [RolloutVerb#LIST] and for an action with a plan
/// @param plan see [RolloutVerb#hasPlan]; [RolloutVerb#START] uses only its rollout and its services
/// @param uncheckedSyntax patterns of keys; only for [RolloutVerb#DEPLOY] and [RolloutVerb#DRY_RUN]
/// @param tolerated only for [RolloutVerb#RESUME]
/// @param message only for [RolloutVerb#UNDO]
@NullMarked
public record RolloutCall(
        RolloutVerb action,
        String rollout,
        Optional<DeployPlan> plan,
        List<String> uncheckedSyntax,
        OptionalInt tolerated,
        String message) {

    public static RolloutCall of(RolloutVerb action, String rollout) {
        return new RolloutCall(action, rollout, Optional.empty(), List.of(), OptionalInt.empty(), "");
    }

    public static RolloutCall of(RolloutVerb action, DeployPlan plan) {
        return of(action, plan, List.of());
    }

    public static RolloutCall of(RolloutVerb action, DeployPlan plan, List<String> uncheckedSyntax) {
        return new RolloutCall(action, "", Optional.of(plan), uncheckedSyntax, OptionalInt.empty(), "");
    }
}
