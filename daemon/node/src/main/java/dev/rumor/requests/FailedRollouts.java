package dev.rumor.requests;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.KeyChange;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.host.Callback;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.rollout.ClientAction;
import dev.rumor.state.rollout.RolloutProgress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Decides whether a failed rollout has been corrected. It belongs to the event loop.
///
/// The usual correction reverts the commit. The next deployment then has no difference in these keys, and does not
/// write them, so it leaves a note at the failed rollout.
@NullMarked
record FailedRollouts(NodeRequests parts) {

    boolean isCorrected(RolloutProgress rollout) {
        String notes = SystemKeys.of(RolloutKeys.actions(rollout.id(), ClientAction.Kind.CORRECT));
        List<KeyEntry> values = rollout.values();
        // A manifest stands for its whole set.
        return rollout.phase() == RolloutProgress.Phase.FAILED
                && (values.stream().allMatch(this::wasWrittenAfter)
                        || values.stream().anyMatch(each -> ManifestKey.matches(each.key()) && wasWrittenAfter(each))
                        || parts.keys().rollouts().steps(rollout.id()).stream()
                                .anyMatch(step -> step.key().startsWith(notes)));
    }

    private boolean wasWrittenAfter(KeyEntry staged) {
        KeyEntry stable = parts.keys().map().find(staged.key());
        return stable != null && stable.timestamp() > staged.timestamp();
    }

    /// Call this method when a deployment has started.
    ///
    /// @param id of its rollout; empty if no value differs
    void deployed(DeployPlan plan, Optional<String> id, Attributes by) {
        List<String> covered = covered(plan);
        Runnable note = () -> covered.forEach(failed -> note(failed, by));
        if (id.isEmpty()) {
            note.run();
        } else if (!covered.isEmpty()) {
            whenCompleted(id.get(), note);
        }
    }

    private List<String> covered(DeployPlan plan) {
        List<RolloutProgress> failed = parts.keys().rollouts().list().stream()
                .filter(each -> each.phase() == RolloutProgress.Phase.FAILED && !isCorrected(each))
                .toList();
        Set<String> keys = failed.isEmpty()
                ? Set.of()
                : plan.changes().stream().map(KeyChange::key).collect(Collectors.toSet());
        return failed.stream()
                .filter(each -> each.values().stream()
                        .map(KeyEntry::key)
                        .allMatch(key -> keys.contains(key) || isPruned(key, plan)))
                .map(RolloutProgress::id)
                .toList();
    }

    private static boolean isPruned(String key, DeployPlan plan) {
        return plan.prune()
                .filter(prune -> key.startsWith(prune.prefix()) && !prune.kept().contains(key))
                .isPresent();
    }

    private void whenCompleted(String id, Runnable task) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        parts.rollouts().monitor().await(end, () -> {
            Optional<RolloutProgress.Phase> phase =
                    parts.keys().rollouts().status(id).map(RolloutProgress::phase);
            if (phase.map(RolloutProgress.Phase::hasEnded).orElse(true)
                    && end.complete(true)
                    && phase.equals(Optional.of(RolloutProgress.Phase.COMPLETED))) {
                task.run();
            }
        });
    }

    /// Without the note, only a warning stays longer.
    private void note(String id, Attributes by) {
        if (parts.keys()
                .rollouts()
                .status(id)
                .filter(each -> !isCorrected(each))
                .isPresent()) {
            parts.keys()
                    .rolloutAccess()
                    .submit(
                            engine -> engine.note(id, ClientAction.Kind.CORRECT, by),
                            Callback.of(
                                    _ -> {},
                                    failure -> parts.log()
                                            .warn(
                                                    "cannot note the correction of the rollout {}: {}",
                                                    id,
                                                    failure.getMessage())));
        }
    }
}
