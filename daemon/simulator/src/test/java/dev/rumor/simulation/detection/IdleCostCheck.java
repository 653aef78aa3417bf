package dev.rumor.simulation.detection;

import dev.rumor.protocol.Settings;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;

/// Checks that the average member sends at most [#MAX_BYTES_PER_SECOND] in a [SteadyState], whatever the size of the
/// cluster. The limit applies to the default gossip settings, and grows with the rate of comparisons.
final class IdleCostCheck {

    private static final int MAX_BYTES_PER_SECOND = 2_000;

    /// Idle members compare their state at long intervals, so a shorter time would measure single comparisons.
    private static final Duration PERIOD = Duration.ofSeconds(16);

    private final Consumer<String> violations;
    private long bytes;
    private long periodStart;

    IdleCostCheck(Consumer<String> violations) {
        this.violations = violations;
    }

    void sent(int messageBytes) {
        bytes += messageBytes;
    }

    void startPeriod(long now) {
        bytes = 0;
        periodStart = now;
    }

    void check(Collection<ProcessView> processes, long now) {
        if (now - periodStart < PERIOD.toNanos()) {
            return;
        }
        double rate = bytes * 1e9 / (now - periodStart) / processes.size();
        double limit = processes.stream().mapToDouble(IdleCostCheck::limit).sum() / processes.size();
        if (rate > limit) {
            violations.accept("an idle member sends " + Math.round(rate) + " bytes per second, but the limit is "
                    + Math.round(limit));
        }
        startPeriod(now);
    }

    private static double limit(ProcessView process) {
        double factor = comparisonRate(process.host.settings().gossip()) / comparisonRate(Settings.Gossip.DEFAULT);
        return MAX_BYTES_PER_SECOND * Math.max(1, factor);
    }

    private static double comparisonRate(Settings.Gossip gossip) {
        return (double) gossip.fanout() / gossip.interval().toNanos();
    }
}
