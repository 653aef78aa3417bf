package dev.rumor.client.jobs;

import dev.rumor.client.WatchReporter;
import dev.rumor.client.consumers.JobReport.Activity;
import org.jspecify.annotations.NullMarked;

/// The reloads of a job without `restarts`. The daemon learns of them, so that a rollout lets the health checks
/// recover.
@NullMarked
record ReportedReloads(JobResults results, WatchReporter reporter) implements Reloads {

    /// The report must precede the first failure of a check.
    @Override
    public void beginReload() {
        results.setActivity(new Activity(Activity.Kind.RELOADING, ""));
        try {
            reporter.flush();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void endReload() {
        results.setActivity(Activity.IDLE);
    }
}
