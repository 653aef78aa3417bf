package dev.rumor.services.checks;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import java.util.Optional;

/// Decides which results change the status of a check. It counts as Consul does: a warning is a success, and the
/// first result needs no repetition.
final class Thresholds {

    private final CheckDefinition check;

    /// Only for a check without thresholds, because it would change the numbers that the user has chosen.
    private final Damping damping = new Damping();

    private int successes;
    private int failures;

    Thresholds(CheckDefinition check) {
        this.check = check;
        successes = check.successesBeforePassing();
        failures = check.failuresBeforeCritical();
    }

    /// Returns the new status; empty if the check keeps its previous result.
    Optional<CheckStatus> count(CheckStatus result) {
        if (!check.hasThresholds()) {
            return damping.accepts(result) ? Optional.of(result) : Optional.empty();
        }
        boolean hasFailed = result == CheckStatus.CRITICAL;
        successes = hasFailed ? 0 : Math.min(successes + 1, check.successesBeforePassing());
        failures = hasFailed ? Math.min(failures + 1, check.failuresBeforeCritical()) : 0;
        if (successes == check.successesBeforePassing() || failures == check.failuresBeforeCritical()) {
            return Optional.of(result);
        }
        return failures >= check.failuresBeforeWarning() ? Optional.of(CheckStatus.WARNING) : Optional.empty();
    }
}
