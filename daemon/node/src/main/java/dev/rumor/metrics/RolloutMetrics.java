package dev.rumor.metrics;

import dev.rumor.client.RolloutReport.State;
import dev.rumor.host.RolloutCounts;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/// The metrics of rollouts, which include deployments. The gauges are NaN while the node is not ready.
@NullMarked
final class RolloutMetrics {

    private final MeterFactory meters;
    private final Supplier<Optional<RolloutCounts>> source;

    /// Keeps the counters from falling to 0 while the node is not ready.
    private volatile Map<State, Long> lastEnded = Map.of();

    RolloutMetrics(MeterFactory meters, Supplier<Optional<RolloutCounts>> source) {
        this.meters = meters;
        this.source = source;
    }

    void register() {
        String open = "Rollouts in the cluster that have not ended.";
        add("rollouts", "", open, RolloutCounts::running, "state", "running");
        add("rollouts", "", open, RolloutCounts::paused, "state", "paused");
        add(
                "rollout.failure.timestamp",
                "seconds",
                "When a rollout has last failed, or 0.",
                counts -> counts.lastFailureMillis() / 1e3);
        add("keys.staged", "", "Keys for which this member shows a staged value.", RolloutCounts::stagedKeys);
        for (State state : State.values()) {
            if (state.hasEnded()) {
                meters.counter(
                        "rollouts.ended",
                        "",
                        "Rollouts in the cluster that this node has seen end, by outcome.",
                        () -> ended(state),
                        "outcome",
                        state.label());
            }
        }
    }

    private long ended(State state) {
        source.get().ifPresent(counts -> lastEnded = counts.ended());
        return lastEnded.getOrDefault(state, 0L);
    }

    private void add(String name, String unit, String help, ToDoubleFunction<RolloutCounts> value, String... tags) {
        meters.gauge(
                name, unit, help, () -> source.get().map(value::applyAsDouble).orElse(Double.NaN), tags);
    }
}
