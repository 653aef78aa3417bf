package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.RolloutReply;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The start of a deployment, or its dry run.
@NullMarked
public final class DeployResult extends WrappedResult<RolloutReply> {

    private final Optional<RolloutReport> rollout;
    private final List<KeyValue> previous;

    /// @throws IllegalArgumentException if the message is invalid
    DeployResult(RolloutReply content) {
        super(content);
        this.rollout = content.hasStatus() ? Optional.of(new RolloutReport(content.getStatus())) : Optional.empty();
        this.previous = content.getPreviousList().stream()
                .map(value -> KeyMessages.fromProtobuf(value, KeyAttributes.NONE))
                .toList();
    }

    /// Empty if no value differs, which is a success. After a dry run, it shows the stages and hosts that the node
    /// would choose, and no node knows its id.
    public Optional<RolloutReport> rollout() {
        return rollout;
    }

    /// The values that differ, and the deletions of pruned keys.
    public List<KeyChange> changes() {
        return rollout.map(RolloutReport::changes).orElse(List.of());
    }

    /// The stable values that the deployment replaces or deletes. A new key has none.
    public List<KeyValue> previous() {
        return previous;
    }

    public Optional<KeyValue> previous(String key) {
        return previous.stream().filter(each -> each.key().equals(key)).findFirst();
    }

    /// The number of keys of the plan that already have the wanted value.
    public int unchanged() {
        return content.getUnchanged();
    }

    public boolean isDryRun() {
        return content.getDryRun();
    }

    /// Sentences for the operator about readers that the deployment does not wait for.
    public List<String> warnings() {
        return content.getWarningsList();
    }

    @Override
    public String toString() {
        return rollout.map(RolloutReport::toString).orElse("no changes");
    }
}
