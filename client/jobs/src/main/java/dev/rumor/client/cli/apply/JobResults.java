package dev.rumor.client.cli.apply;

import dev.rumor.client.JobReport;
import dev.rumor.client.KeyValue;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.cli.watch.KeyState;
import dev.rumor.client.cli.watch.KeyWrites;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Tells the daemon which keys a job has applied, for `rumor consumers` and `--wait handled`. Any thread can use it.
@NullMarked
final class JobResults {

    private final WatchReporter reporter;
    private final JobReport description;

    private @Nullable KeyState newest;
    private @Nullable KeyState attempted;
    private JobReport.Result result = JobReport.Result.NONE;

    /// Call it before the reporter opens its watch.
    JobResults(WatchReporter reporter, Job job, List<String> prefixes) {
        this.reporter = reporter;
        this.description = describe(job, prefixes);
        reporter.describeJob(description);
    }

    static JobReport describe(Job job, List<String> prefixes) {
        Job.Sources sources = job.sources();
        return new JobReport(
                JobList.identify(sources.file()),
                JobList.directoryOf(job),
                prefixes,
                sources.signers(),
                JobReport.Result.NONE);
    }

    /// The job does not run for a repeated state, but the result also holds for the cursor of that state.
    synchronized void received(KeyState state) {
        newest = state;
        report(result.cursor(), result.failure(), result.installed());
    }

    /// @param failure empty if the job has applied all keys of the state
    /// @param isInstalled whether the files are those of the state, which is possible after a failure too
    synchronized void finished(KeyState state, String failure, boolean isInstalled) {
        attempted = state;
        // A job can remove staged values without a success.
        Optional<JobReport.Write> previous = result.installed().filter(write -> !write.isStaged());
        report(state.liveCursor(), failure, isInstalled ? newestWrite(state.writes()) : previous);
    }

    private void report(String cursor, String failure, Optional<JobReport.Write> installed) {
        if (attempted != null && newest != null) {
            boolean isCurrent = newest.repeats(attempted);
            result = new JobReport.Result(isCurrent ? newest.liveCursor() : cursor, failure, installed, !isCurrent);
            reporter.describeJob(description.with(result));
        }
    }

    /// A staged value counts before any other, so that the list shows the hosts of a rollout.
    private static Optional<JobReport.Write> newestWrite(KeyWrites writes) {
        boolean isStaged = !writes.staged().isEmpty();
        return (isStaged ? writes.staged() : writes.values())
                .values().stream()
                        .max(Comparator.comparing(KeyValue::time)
                                .thenComparing(each -> each.id().number()))
                        .map(each -> new JobReport.Write(each.key(), each.id(), each.time(), isStaged));
    }
}
