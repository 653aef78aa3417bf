package dev.rumor.state.apply;

import org.jspecify.annotations.NullMarked;

/// The phase of a replica. [#next] defines the transitions, and [#allows] lists the actions of each phase.
@NullMarked
public enum Phase {
    /// The node has no origin yet.
    STARTING,
    /// The map applies the records that follow its last commit.
    LOADING,
    /// The map has applied the log, but the cluster can have values that were never in it.
    COPYING,
    SERVING,
    /// A log or a copy has stopped, because the map has no memory for it.
    TOO_SMALL,
    /// The map is empty and waits for the copy of a smaller one. The store can have keys that no member has.
    EMPTIED,
    /// The emptied map has copied another one, and applies the later records.
    RELOADING;

    public enum Action {
        /// Answer reads and conditions of clients, and evaluate lifetimes for them.
        READ,
        /// Accept the writes of clients that have no condition.
        WRITE,
        /// Apply records. The node confirms only applied ones.
        APPLY,
        /// Let other members copy the map, or compare theirs with it.
        ANSWER,
        /// Remove tombstones and repeat lost writes, which needs all keys of the cluster.
        MAINTAIN,
        /// Take part in rollouts. They begin before clients can read, so no client sees a value switch back.
        STAGE,
        COMMIT
    }

    /// The facts that do not depend on the phase.
    public interface Conditions {

        boolean hasOrigin();

        boolean hasLinks();

        /// Whether the map has applied all records that it can read.
        ///
        /// @param acceptsOldGap whether it is enough to reach a gap that the log has had since before the start
        boolean hasAppliedLogs(boolean acceptsOldGap);

        boolean hasAppliedOwnLog();

        /// Whether a gap hides earlier writes of this node, which a new write would replace without a conflict.
        boolean lacksOwnWrites();

        /// Whether the node has joined or rejoined, and has not copied a map since.
        boolean needsMap();

        /// Whether the node has never had the keys of its cluster, or has lost them.
        boolean isWaitingForCluster();

        /// Whether the store has had the keys of the cluster.
        boolean isSynchronised();

        /// Whether the node waits for the time of the cluster after its start.
        boolean isClockAwaited();

        boolean lacksMemory();

        /// Whether a member that is not too small has all keys.
        boolean isHeldElsewhere();

        boolean verifiesCopies();
    }

    boolean allows(Action action, Conditions is) {
        return switch (this) {
            case STARTING -> action == Action.APPLY || action == Action.COMMIT;
            case LOADING ->
                switch (action) {
                    case APPLY, COMMIT -> true;
                    // Two members that have restarted can each need the confirmation of the other one for a gap.
                    case ANSWER -> is.verifiesCopies() && hasValuesOfCluster(is);
                    case READ, WRITE, MAINTAIN, STAGE -> false;
                };
            case COPYING ->
                switch (action) {
                    case APPLY, COMMIT, STAGE -> true;
                    case READ -> isReadable(is);
                    // A write waits for a copy that is possible, so that it wins against the copied value.
                    case WRITE -> !is.hasLinks() && !is.lacksOwnWrites();
                    case ANSWER, MAINTAIN -> false;
                };
            case SERVING ->
                switch (action) {
                    case APPLY, COMMIT, STAGE -> true;
                    case WRITE -> !is.lacksOwnWrites();
                    case READ -> isReadable(is);
                    case ANSWER, MAINTAIN -> hasValuesOfCluster(is);
                };
            case TOO_SMALL ->
                switch (action) {
                    case APPLY, COMMIT -> true;
                    // Clients must be able to delete keys, even if all members are too small.
                    case WRITE -> is.hasAppliedOwnLog();
                    // The map is behind, but can have keys that no other member has.
                    case ANSWER -> hasValuesOfCluster(is) && !is.isHeldElsewhere();
                    case READ, MAINTAIN, STAGE -> false;
                };
            case EMPTIED -> false;
            case RELOADING -> action == Action.APPLY;
        };
    }

    private static boolean isReadable(Conditions is) {
        return is.isSynchronised() && !is.isClockAwaited();
    }

    private static boolean hasValuesOfCluster(Conditions is) {
        return !is.needsMap() && !is.isWaitingForCluster();
    }

    /// The next phase, or this one. Only [#EMPTIED] begins and ends with a decision and not with a condition.
    public Phase next(Conditions is) {
        Phase loaded = is.needsMap() ? COPYING : SERVING;
        return switch (this) {
            case STARTING -> is.hasOrigin() ? LOADING : this;
            // Without a link, the node cannot fill an old gap. It serves the keys that precede the gap.
            case LOADING -> is.lacksMemory() ? TOO_SMALL : is.hasAppliedLogs(!is.hasLinks()) ? loaded : this;
            case COPYING, SERVING -> is.lacksMemory() ? TOO_SMALL : loaded;
            case TOO_SMALL, RELOADING -> !is.lacksMemory() && is.hasAppliedLogs(false) ? loaded : this;
            case EMPTIED -> this;
        };
    }

    /// The phase after a copy has brought the keys of the cluster.
    ///
    /// @param mayPrecedeLog whether the newest values can still be in the log
    public Phase afterCopy(boolean mayPrecedeLog) {
        return switch (this) {
            case COPYING, SERVING -> mayPrecedeLog ? LOADING : SERVING;
            case EMPTIED -> RELOADING;
            case STARTING, LOADING, TOO_SMALL, RELOADING -> this;
        };
    }

    public boolean isTooSmall() {
        return this == TOO_SMALL || isUnloaded();
    }

    /// Whether the store can have keys that the map lacks.
    public boolean isUnloaded() {
        return this == EMPTIED || this == RELOADING;
    }
}
