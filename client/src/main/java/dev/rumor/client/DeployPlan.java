package dev.rumor.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The wanted values of some keys. The node rolls out those that differ, first to the members that use them.
///
/// ```java
/// DeployPlan.of(List.of(KeyChange.set("web/rate", value))).prune("web/").message("raise the rate");
/// ```
///
/// @param rollout the wanted values, including unchanged ones, and the stages
/// @param deadline the time after which the daemon aborts the deployment; zero for 30 minutes plus the soak times
///     and the turns of jobs
/// @param allowsUntested whether a key that has users may change without a test
/// @param approvals the numbers of the stages after which the deployment waits for an approval, from 1
/// @param uncheckedSyntax at most 256 [patterns][SchemaRule#pattern] of keys whose values need not have the format of
///     their extension, such as `.json`. Rules still apply
@NullMarked
public record DeployPlan(
        RolloutPlan rollout,
        Optional<Prune> prune,
        Duration deadline,
        boolean allowsUntested,
        List<Integer> approvals,
        List<String> uncheckedSyntax) {

    /// Deletes the keys with a prefix that the plan lacks, except those with a lifetime.
    ///
    /// @param prefix not empty
    /// @param isForced whether the deployment may delete or empty more than half of the keys with the prefix
    /// @param kept further keys that remain
    public record Prune(String prefix, boolean isForced, Set<String> kept) {
        public Prune {
            Arguments.required(prefix, "prefix");
            kept = Collections.unmodifiableSet(new TreeSet<>(Arguments.required(kept, "kept")));
        }
    }

    public DeployPlan {
        Arguments.required(rollout, "rollout");
        Arguments.required(prune, "prune");
        Arguments.required(deadline, "deadline");
        approvals = List.copyOf(Arguments.allRequired(approvals, "approvals"));
        uncheckedSyntax = List.copyOf(Arguments.allRequired(uncheckedSyntax, "uncheckedSyntax"));
    }

    /// A plan with the defaults of [RolloutPlan#of], which prunes nothing.
    public static DeployPlan of(List<KeyChange> changes) {
        return of(RolloutPlan.of(changes));
    }

    public static DeployPlan of(RolloutPlan rollout) {
        return new DeployPlan(rollout, Optional.empty(), Duration.ZERO, false, List.of(), List.of());
    }

    public List<KeyChange> changes() {
        return rollout.changes();
    }

    public DeployPlan changes(List<KeyChange> changes) {
        return with(rollout.changes(changes));
    }

    /// Whether a key already has the value and the flags that a change of this plan would give it.
    public boolean isUnchanged(KeyChange change, KeyValue value) {
        KeyChange same = KeyChange.set(value.key(), value.value())
                .flags(value.attributes().flags());
        return (change.equals(same) || change.equals(same.ifMatch(value.id())))
                && value.expires().isEmpty()
                && !value.whileUp();
    }

    /// See [RolloutStage#parseList].
    public DeployPlan stages(String text) {
        return with(rollout.stages(text));
    }

    public DeployPlan soak(Duration soak) {
        return with(rollout.soak(soak));
    }

    public DeployPlan tolerated(int silentMembers) {
        return with(rollout.tolerated(silentMembers));
    }

    public DeployPlan message(String message) {
        return with(rollout.message(message));
    }

    private DeployPlan with(RolloutPlan changed) {
        return new DeployPlan(changed, prune, deadline, allowsUntested, approvals, uncheckedSyntax);
    }

    public DeployPlan services(List<String> names) {
        return with(rollout.services(names));
    }

    /// See [Prune].
    public DeployPlan prune(String prefix) {
        return prune(prefix, false);
    }

    public DeployPlan prune(String prefix, boolean isForced) {
        return prune(new Prune(prefix, isForced, Set.of()));
    }

    public DeployPlan prune(Prune rule) {
        return new DeployPlan(rollout, Optional.of(rule), deadline, allowsUntested, approvals, uncheckedSyntax);
    }

    public DeployPlan deadline(Duration afterStart) {
        return new DeployPlan(rollout, prune, afterStart, allowsUntested, approvals, uncheckedSyntax);
    }

    public DeployPlan allowUntested(boolean isAllowed) {
        return new DeployPlan(rollout, prune, deadline, isAllowed, approvals, uncheckedSyntax);
    }

    /// @param stageNumbers the first stage has the number 1
    public DeployPlan approveAfter(List<Integer> stageNumbers) {
        return new DeployPlan(rollout, prune, deadline, allowsUntested, stageNumbers, uncheckedSyntax);
    }

    public DeployPlan skipSyntaxCheck(List<String> patterns) {
        return new DeployPlan(rollout, prune, deadline, allowsUntested, approvals, patterns);
    }
}
