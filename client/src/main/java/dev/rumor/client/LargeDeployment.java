package dev.rumor.client;

import dev.rumor.client.internal.Wrapping;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Deploys a plan that may not fit into one request. The client then leaves out the unchanged values itself.
@NullMarked
record LargeDeployment(RumorClient client, RolloutClient rollouts, DeployPlan plan) {

    /// Leaves room in a request for the longest keys.
    private static final int MAX_VALUE_BYTES = RumorClient.MAX_PAYLOAD_BYTES / 2;

    LargeDeployment {
        Arguments.required(plan, "plan");
    }

    DeployResult deploy(boolean isDryRun) {
        long bytes = plan.changes().stream()
                .mapToLong(each -> each.value() == null ? 0 : each.value().length)
                .sum();
        if (plan.changes().size() <= RumorClient.MAX_RECORDS && bytes <= MAX_VALUE_BYTES) {
            return rollouts.deploy(plan, isDryRun);
        }
        Set<String> unchanged = findUnchanged();
        List<KeyChange> rest = plan.changes().stream()
                .filter(each -> !unchanged.contains(each.key()))
                .toList();
        if (rest.size() > RumorClient.MAX_RECORDS) {
            throw RumorException.of(
                    ErrorCode.TOO_LARGE,
                    "the deployment changes " + rest.size() + " keys, the limit is " + RumorClient.MAX_RECORDS
                            + "; deploy longer prefixes one at a time");
        }
        DeployResult result = rollouts.deploy(keeping(unchanged).changes(rest), isDryRun);
        if (!isDryRun && !unchanged.isEmpty() && !findUnchanged().containsAll(unchanged)) {
            throw withdraw(result);
        }
        return new DeployResult(Wrapping.message(result).toBuilder()
                .setUnchanged(result.unchanged() + unchanged.size())
                .build());
    }

    /// The node cannot notice a change of the keys that this client has left out.
    private RumorException withdraw(DeployResult started) {
        String problem = "another write or rollout has changed keys of the deployment during its start; deploy again";
        try {
            started.rollout().ifPresent(report -> client.abortRollout(report.id()));
            return RumorException.of(ErrorCode.CONDITION_FAILED, problem);
        } catch (RumorException e) {
            return RumorException.of(ErrorCode.OUTCOME_UNKNOWN, problem + ". Its abort has failed: " + e.getMessage());
        }
    }

    /// The node decides about repeated keys, and about those of open rollouts.
    private Set<String> findUnchanged() {
        Map<String, KeyChange> wanted = new HashMap<>();
        List<KeyChange> repeated = plan.changes().stream()
                .filter(each -> wanted.put(each.key(), each) != null)
                .toList();
        repeated.forEach(each -> wanted.remove(each.key()));
        client.rollouts().stream()
                .filter(rollout -> !rollout.state().hasEnded())
                .flatMap(rollout -> rollout.keys().stream())
                .forEach(wanted::remove);
        Set<String> unchanged = new HashSet<>();
        client.forEachStableKey(commonPrefix(), current -> {
            KeyChange change = wanted.get(current.key());
            if (change != null && plan.isUnchanged(change, current)) {
                unchanged.add(change.key());
            }
        });
        return unchanged;
    }

    private String commonPrefix() {
        String prefix = plan.changes().get(0).key();
        for (KeyChange each : plan.changes()) {
            while (!each.key().startsWith(prefix)) {
                prefix = prefix.substring(0, prefix.offsetByCodePoints(prefix.length(), -1));
            }
        }
        return prefix;
    }

    private DeployPlan keeping(Set<String> unchanged) {
        if (plan.prune().isEmpty()) {
            return plan;
        }
        DeployPlan.Prune prune = plan.prune().get();
        Set<String> kept = new HashSet<>(unchanged);
        kept.addAll(prune.kept());
        return plan.prune(new DeployPlan.Prune(prune.prefix(), prune.isForced(), kept));
    }
}
