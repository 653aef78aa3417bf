package dev.rumor.api;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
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
    CompletableFuture<RolloutReport> start(RolloutPlan plan, String user);

    /// Starts a rollout of the values that differ. A plan that is less careful than the default needs the right `set`.
    CompletableFuture<DeployResult> deploy(DeployPlan plan, String user);

    /// The dry run of [#deploy]: it has the same checks, but needs only the right `get`, and writes nothing.
    CompletableFuture<DeployResult> plan(DeployPlan plan, String user);

    /// Continues a deployment that waits for an approval.
    CompletableFuture<RolloutReport> approve(String id, String user);

    /// Writes the values that a completed rollout has replaced, unless one of its keys has changed since.
    CompletableFuture<RolloutReport> undo(String id, WriteNote note);

    CompletableFuture<RolloutReport> status(String id);

    /// The open rollouts and those that have ended recently, the newest first.
    CompletableFuture<List<RolloutReport>> list();

    /// The ids of the failed rollouts whose keys were deployed or written successfully afterwards.
    CompletableFuture<Set<String>> corrected();

    /// Ends a rollout. All members show the stable values.
    CompletableFuture<RolloutReport> abort(String id, String user);

    /// Continues a paused rollout, with this node as its advancing member.
    default CompletableFuture<RolloutReport> resume(String id, String user) {
        return resume(id, OptionalInt.empty(), user);
    }

    /// @param tolerated the new number of members that may stay silent; a higher one needs the right `set`
    CompletableFuture<RolloutReport> resume(String id, OptionalInt tolerated, String user);

    /// Makes the new values stable without the remaining stages.
    CompletableFuture<RolloutReport> promote(String id, String user);

    /// Completes when the rollout has ended. The future has no deadline: cancel it to stop waiting.
    CompletableFuture<RolloutReport> awaitEnd(String id);
}
