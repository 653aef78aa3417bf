package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The report of a rollout, with the actions of clients. Daemons before release 0.5 report no actions.
///
/// @param actions the oldest first
@NullMarked
public record RolloutDetails(RolloutReport report, List<RolloutAction> actions) {

    public RolloutDetails {
        actions = List.copyOf(actions);
    }

    /// A rollout without actions.
    public static RolloutDetails of(RolloutReport report) {
        return new RolloutDetails(report, List.of());
    }

    public RolloutStatus status() {
        return report.status();
    }

    /// Whether a client has restored the previous values. The state remains `COMPLETED`.
    public boolean isUndone() {
        return actions.stream().anyMatch(each -> each.kind() == RolloutAction.Kind.UNDO);
    }

    /// Whether the details differ in more than the remaining time.
    public boolean hasChangedSince(RolloutDetails earlier) {
        return report.hasChangedSince(earlier.report) || !actions.equals(earlier.actions);
    }
}
