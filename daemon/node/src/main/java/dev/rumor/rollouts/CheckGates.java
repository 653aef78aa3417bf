package dev.rumor.rollouts;

import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.checks.CheckResults;
import dev.rumor.services.checks.CheckResults.Latest;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Turns the health checks of this member into gates.
record CheckGates(String member, CheckResults results, StateMap map) {

    /// The gates outside of a soak time.
    List<Gate> current() {
        return latest().map(each -> gate(each, true)).toList();
    }

    /// An application needs a moment to load a value, so only a run in the second half of the soak time, or later,
    /// shows that the value works.
    ///
    /// @param staged the [System#nanoTime] since which the member shows the values
    List<Gate> since(long staged, Duration soak) {
        return latest().map(each -> results.lastFailure(each.state().id())
                        .filter(failure -> failure.beganAfter(staged))
                        .orElse(each))
                .map(each -> gate(each, each.beganAfter(staged + soak.toNanos() / 2)))
                .toList();
    }

    private Stream<Latest> latest() {
        return results.all(this::storedEntries).stream();
    }

    private Stream<byte[]> storedEntries(String prefix) {
        return map.listSystem(SystemKeys.OWNED + member + "/" + prefix).stream().map(KeyEntry::value);
    }

    private static Gate gate(Latest result, boolean isRecent) {
        CheckState state = result.state();
        Verdict verdict;
        if (state.status() == CheckStatus.PASSING) {
            verdict = isRecent ? Verdict.PASSING : Verdict.PENDING;
        } else if (result.began().isEmpty() && state.output().equals(HealthNotice.NO_RESULT)) {
            verdict = Verdict.UNCHECKED;
        } else {
            verdict = result.began().isPresent() ? Verdict.FAILING : Verdict.PENDING;
        }
        return Gate.check("the check '" + state.id() + "'", verdict, state.output(), result.service(), result.period())
                .withMaintenance(
                        result.service().isEmpty() && !state.serviceId().isEmpty())
                .withAge(
                        result.began().isPresent()
                                ? System.nanoTime() - result.began().getAsLong()
                                : Long.MAX_VALUE);
    }
}
