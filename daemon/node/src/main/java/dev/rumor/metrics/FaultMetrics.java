package dev.rumor.metrics;

import dev.rumor.host.NodeState;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Gauges for the members that have a disk fault or are too small.
@NullMarked
final class FaultMetrics {

    /// All disks of a fleet can fill up at once, and each daemon would then have a series for each member.
    private static final int MAX_NAMED = 10;

    private final MultiGauge behind;
    private volatile double count = Double.NaN;

    FaultMetrics(MeterFactory meters) {
        meters.gauge(
                "members.faulty",
                "",
                "Present members that have a disk fault, are too small, or catch up after either.",
                () -> count);
        behind = meters.multiGauge(
                "member.behind.seconds",
                "Time for which a member with a fault has lacked records, by member and cause.");
    }

    void update(NodeState state) {
        count = state.faults().size();
        if (state.faults().isEmpty()) {
            behind.register(List.of(Row.of(Tags.of("member", state.settings().name(), "cause", "none"), 0)), true);
            return;
        }
        behind.register(
                state.faults().stream()
                        .sorted(Comparator.comparing(
                                each -> !each.member().equals(state.settings().name())))
                        .limit(MAX_NAMED)
                        .<Row<?>>map(each -> Row.of(
                                Tags.of("member", each.member(), "cause", each.cause()),
                                each.behind().map(time -> time.toMillis() / 1e3).orElse(Double.NaN)))
                        .toList(),
                true);
    }
}
