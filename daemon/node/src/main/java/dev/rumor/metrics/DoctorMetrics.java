package dev.rumor.metrics;

import dev.rumor.host.FeatureFigures;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Gauges for the findings about watchers, files and deletions. Their value is NaN while it is unknown.
@NullMarked
final class DoctorMetrics {
    private DoctorMetrics() {}

    static void register(MeterFactory meters, Supplier<FeatureFigures> source) {
        meters.gauge(
                "watchers.failing",
                "",
                "Watchers of this node that cannot apply the current values.",
                () -> source.get().failingWatchers().getAsDouble());
        meters.gauge(
                "files.invalid",
                "",
                "Files that this node ignores, or that would stop its next start.",
                () -> source.get().invalidFiles().getAsDouble());
        meters.gauge(
                "deletions.remembered",
                "seconds",
                "Time for which the limit lets this node remember deleted keys, up to 30 days.",
                () -> source.get().deletionsRemembered().getAsDouble());
    }
}
