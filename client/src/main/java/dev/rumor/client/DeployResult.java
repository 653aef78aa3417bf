package dev.rumor.client;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The start of a deployment, or its dry run.
///
/// @param rollout empty if no value differs, which is a success. After a dry run, it shows the stages and hosts that
///     the node would choose, and no node knows its id
/// @param previous the stable values that the deployment replaces or deletes; a new key has none
/// @param unchanged the number of keys of the plan that already have the wanted value
@NullMarked
public record DeployResult(Optional<RolloutReport> rollout, List<KeyValue> previous, int unchanged, boolean isDryRun) {

    public DeployResult {
        previous = List.copyOf(previous);
    }

    /// The values that differ, and the deletions of pruned keys.
    public List<KeyChange> changes() {
        return rollout.map(report -> report.status().changes()).orElse(List.of());
    }

    public Optional<KeyValue> previous(String key) {
        return previous.stream().filter(each -> each.key().equals(key)).findFirst();
    }
}
