package dev.rumor.metrics;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.NullMarked;

/// Gauges for the findings about watchers, files and deletions. Their value is NaN while it is unknown.
@NullMarked
final class DoctorMetrics {
    private volatile DoubleSupplier watchers = () -> Double.NaN;
    private volatile DoubleSupplier files = () -> Double.NaN;
    private volatile DoubleSupplier deletions = () -> Double.NaN;

    DoctorMetrics(MeterFactory meters) {
        meters.gauge(
                "watchers.failing",
                "",
                "Watchers of this node that cannot apply the current values.",
                () -> watchers.getAsDouble());
        meters.gauge(
                "files.invalid",
                "",
                "Files that this node ignores, or that would stop its next start.",
                () -> files.getAsDouble());
        meters.gauge(
                "deletions.remembered",
                "seconds",
                "Time for which the limit lets this node remember deleted keys, up to 30 days.",
                () -> deletions.getAsDouble());
    }

    void setSources(DoubleSupplier failingWatchers, DoubleSupplier invalidFiles, DoubleSupplier deletionsRemembered) {
        watchers = failingWatchers;
        files = invalidFiles;
        deletions = deletionsRemembered;
        invalidFiles.getAsDouble(); // starts the check whose result the first scrape shows
    }
}
