package dev.rumor.api;

import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutStatus;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/// The requests of a [Session] about staged rollouts. The rules of a session apply.
///
/// Starting and controlling a rollout needs the right `set` for all its keys. A client sees a rollout if it may get
/// or set one of them. Any other id fails with `NOT_KNOWN`. A request that does not fit the state of a rollout fails
/// with `CONDITION_FAILED`.
public interface Rollouts {

    /// Completes when this node has stored the rollout. This node then advances it.
    ///
    /// @param user the name that the client states, which counts only without credentials; may be empty
    CompletableFuture<RolloutStatus> start(RolloutPlan plan, String user);

    CompletableFuture<RolloutStatus> status(String id);

    /// The open rollouts and those that have ended recently, the newest first.
    CompletableFuture<List<RolloutStatus>> list();

    /// Ends a rollout. All members show the stable values.
    CompletableFuture<RolloutStatus> abort(String id, String user);

    /// Continues a paused rollout, with this node as its advancing member.
    default CompletableFuture<RolloutStatus> resume(String id, String user) {
        return resume(id, OptionalInt.empty(), user);
    }

    /// @param tolerated the new number of members that may stay silent
    CompletableFuture<RolloutStatus> resume(String id, OptionalInt tolerated, String user);

    /// Makes the new values stable without the remaining stages.
    CompletableFuture<RolloutStatus> promote(String id, String user);

    /// Completes when the status differs from this one, at once if it does already. The future has no deadline:
    /// cancel it to stop waiting.
    CompletableFuture<RolloutStatus> awaitChange(RolloutStatus since);

    /// Like [#awaitChange], until the rollout has ended.
    CompletableFuture<RolloutStatus> awaitEnd(String id);

    /// Makes the command of a watcher a gate of this member, for the keys with this prefix that the client may get.
    /// Needs the right to watch the prefix. The future is complete when this method returns.
    ///
    /// @param name describes the command in the reason of a failure
    CompletableFuture<Gate> openGate(String prefix, String name);

    /// The member is healthy only after the command has succeeded with the staged values. Any thread can call these
    /// methods.
    interface Gate {

        /// The watcher has applied all changes up to the cursor of a `Live` event. An invalid cursor proves
        /// nothing.
        void succeeded(String cursor);

        /// Fails the rollouts whose staged values the watcher had at this cursor.
        void failed(String cursor, String reason);

        /// The watcher has ended. During the soak time, this is a failure unless it returns within seconds.
        void close();
    }
}
