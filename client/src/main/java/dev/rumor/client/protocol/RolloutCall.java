package dev.rumor.client.protocol;

import dev.rumor.client.DeployPlan;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/// A request about rollouts.
///
/// @param rollout the id; empty for [Action#LIST] and for an action with a plan
/// @param plan see [Action#hasPlan]; [Action#START] uses only its rollout and its services
/// @param uncheckedSyntax patterns of keys; only for [Action#DEPLOY] and [Action#DRY_RUN]
/// @param tolerated only for [Action#RESUME]
/// @param message only for [Action#UNDO]
@NullMarked
public record RolloutCall(
        Action action,
        String rollout,
        Optional<DeployPlan> plan,
        List<String> uncheckedSyntax,
        OptionalInt tolerated,
        String message) {

    public enum Action {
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

        boolean hasPlan() {
            return this == START || this == DEPLOY || this == DRY_RUN;
        }
    }

    public static RolloutCall of(Action action, String rollout) {
        return new RolloutCall(action, rollout, Optional.empty(), List.of(), OptionalInt.empty(), "");
    }

    public static RolloutCall of(Action action, DeployPlan plan) {
        return of(action, plan, List.of());
    }

    public static RolloutCall of(Action action, DeployPlan plan, List<String> uncheckedSyntax) {
        return new RolloutCall(action, "", Optional.of(plan), uncheckedSyntax, OptionalInt.empty(), "");
    }

    /// Whether a daemon of release 0.3 would not understand the whole call.
    public boolean needsDeployments() {
        return switch (action) {
            case START -> !plan.orElseThrow().services().isEmpty();
            case LIST, STATUS, PROGRESS, ABORT, RESUME, PROMOTE -> false;
            case DEPLOY, DRY_RUN, APPROVE, UNDO -> true;
        };
    }
}
