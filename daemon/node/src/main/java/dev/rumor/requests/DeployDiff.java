package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.host.KeyMapper;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.StateMap;
import dev.rumor.wire.rollouts.RolloutMapper;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The differences between a [DeployPlan] and the stable values. Each change expects the value with which it was
/// compared, so a deployment cannot replace a write that arrives while the node asks the members.
@NullMarked
final class DeployDiff {

    private final DeployPlan plan;
    private final Set<String> wanted = new HashSet<>();
    private final List<KeyChange> changes = new ArrayList<>();
    private final List<KeyValue> previous = new ArrayList<>();
    private int unchanged;

    /// The number of values with the pruned prefix that are deleted or emptied.
    private int lost;

    /// Any thread can compare.
    ///
    /// @throws NodeException if the plan is invalid or changes too much
    DeployDiff(DeployPlan plan, StateMap map) {
        this.plan = plan;
        plan.changes().forEach(change -> compare(change, map.get(change.key())));
        plan.prune().ifPresent(prune -> prune(prune, map));
    }

    private void compare(KeyChange change, @Nullable KeyEntry current) {
        if (!wanted.add(change.key())) {
            throw new NodeException(ErrorCode.INVALID, "the deployment has the key '" + change.key() + "' twice");
        }
        boolean isUnchanged = current == null
                ? change.value() == null && change.expected().orElse("").isEmpty()
                : plan.isUnchanged(change, KeyMapper.value(current));
        if (isUnchanged) {
            unchanged++;
        } else {
            add(change, Optional.ofNullable(current).map(KeyMapper::value));
        }
    }

    private void add(KeyChange change, Optional<KeyValue> current) {
        if (changes.size() == RumorClient.MAX_RECORDS) {
            throw new NodeException(
                    ErrorCode.TOO_LARGE,
                    "a deployment changes at most " + RumorClient.MAX_RECORDS
                            + " keys; deploy longer prefixes one at a time");
        }
        KeyChange conditional = current.map(KeyValue::id).map(change::ifMatch).orElseGet(change::ifAbsent);
        changes.add(change.expected().isPresent() ? change : conditional);
        current.ifPresent(value -> {
            previous.add(value);
            boolean isLost = change.value() == null || change.value().length == 0 && value.value().length > 0;
            lost += isLost && isPrunable(change.key()) ? 1 : 0;
        });
    }

    /// A value with a lifetime belongs to a running program. The loss of most values indicates a wrong input.
    private void prune(DeployPlan.Prune prune, StateMap map) {
        if (prune.prefix().isEmpty() || wanted.isEmpty() && prune.kept().isEmpty()) {
            throw new NodeException(
                    ErrorCode.INVALID, "pruning needs a prefix that is not empty, and an input with at least one key");
        }
        int existing = 0;
        Iterable<KeyEntry> permanent =
                map.stream(prune.prefix()).filter(each -> each.lifetime().isPermanent())::iterator;
        for (KeyEntry each : permanent) {
            existing += ManifestKey.matches(each.key()) ? 0 : 1;
            if (!wanted.contains(each.key()) && isPrunable(each.key())) {
                add(KeyChange.delete(each.key()), Optional.of(KeyMapper.value(each)));
            }
        }
        if (lost > existing / 2 && !prune.isForced()) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "pruning would delete or empty " + lost + " of " + existing + " keys, which is more than half;"
                            + " check the input with --dry-run --force, and use --force if it is right");
        }
    }

    private boolean isPrunable(String key) {
        return !ManifestKey.matches(key)
                && plan.prune()
                        .filter(prune ->
                                key.startsWith(prune.prefix()) && !prune.kept().contains(key))
                        .isPresent();
    }

    /// Whether the plan determines the value or the absence of this key.
    boolean covers(String key) {
        return wanted.contains(key) || isPrunable(key);
    }

    List<KeyChange> changes() {
        return changes;
    }

    DeployResult result(Optional<RolloutReport> rollout, boolean isDryRun, List<String> warnings) {
        return RolloutMapper.result(rollout, previous, unchanged, isDryRun, warnings);
    }
}
