package dev.rumor.api;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployReport;
import dev.rumor.client.DeployResult;
import dev.rumor.client.RolloutDetails;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The requests of a [Session] about staged rollouts. The rules of a session apply.
///
/// Starting and promoting a rollout needs the right `set` for all its keys. For the other changes, the right `deploy`
/// is enough. A client sees a rollout if it may get or set one of its keys. Any other id fails with `NOT_KNOWN`. A
/// request that does not fit the state of a rollout fails with `CONDITION_FAILED`.
public interface Rollouts {

    /// Completes when this node has stored the rollout. This node then advances it.
    ///
    /// @param user the name that the client states, which counts only without credentials; may be empty
    default CompletableFuture<RolloutReport> start(RolloutPlan plan, String user) {
        return start(plan, List.of(), user);
    }

    /// @param services see [DeployPlan#services()]; they need the cluster version 0.4
    CompletableFuture<RolloutReport> start(RolloutPlan plan, List<String> services, String user);

    /// Starts a rollout of the values that differ. It needs the cluster version 0.4. A plan that is less careful than
    /// the default needs the right `set`.
    CompletableFuture<DeployReport> deploy(DeployPlan plan, List<String> uncheckedSyntax, String user);

    default CompletableFuture<DeployResult> deploy(DeployPlan plan, String user) {
        return deploy(plan, List.of(), user).thenApply(DeployReport::result);
    }

    /// The dry run of [#deploy]: it has the same checks, but needs only the right `get`, and writes nothing.
    CompletableFuture<DeployReport> plan(DeployPlan plan, List<String> uncheckedSyntax, String user);

    default CompletableFuture<DeployResult> plan(DeployPlan plan, String user) {
        return plan(plan, List.of(), user).thenApply(DeployReport::result);
    }

    /// Continues a deployment that waits for an approval.
    CompletableFuture<RolloutDetails> approve(String id, String user);

    /// Writes the values that a completed rollout has replaced, unless one of its keys has changed since.
    CompletableFuture<RolloutDetails> undo(String id, WriteNote note);

    CompletableFuture<RolloutDetails> status(String id);

    /// The open rollouts and those that have ended recently, the newest first.
    CompletableFuture<List<RolloutDetails>> list();

    /// The ids of the failed rollouts whose keys were deployed or written successfully afterwards.
    CompletableFuture<Set<String>> corrected();

    /// Ends a rollout. All members show the stable values.
    CompletableFuture<RolloutDetails> abort(String id, String user);

    /// Continues a paused rollout, with this node as its advancing member.
    default CompletableFuture<RolloutDetails> resume(String id, String user) {
        return resume(id, OptionalInt.empty(), user);
    }

    /// @param tolerated the new number of members that may stay silent; a higher one needs the right `set`
    CompletableFuture<RolloutDetails> resume(String id, OptionalInt tolerated, String user);

    /// Makes the new values stable without the remaining stages.
    CompletableFuture<RolloutDetails> promote(String id, String user);

    /// Completes when [RolloutReport#hasChangedSince] is true, which can be at once. The future has no deadline:
    /// cancel it to stop waiting.
    CompletableFuture<RolloutReport> awaitChange(RolloutReport since);

    /// Like [#awaitChange], until the rollout has ended.
    CompletableFuture<RolloutReport> awaitEnd(String id);
}
