package dev.rumor.requests;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.KeyChange;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Copies the values of a request. The application can reuse its arrays before the event loop encodes them.
@NullMarked
final class CopiedValues {

    private CopiedValues() {}

    static List<KeyChange> of(List<KeyChange> changes) {
        return changes.stream().map(CopiedValues::of).toList();
    }

    private static KeyChange of(KeyChange change) {
        return change.value() == null
                ? change
                : new KeyChange(
                        change.key(),
                        change.value().clone(),
                        change.ttl(),
                        change.whileUp(),
                        change.expected(),
                        change.flags());
    }

    static DeployPlan of(DeployPlan plan) {
        return plan.changes(of(plan.changes()));
    }
}
