package dev.rumor.client.jobs;

import dev.rumor.client.KeyValue;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyWrites;
import dev.rumor.client.cli.watch.CommandGate;
import dev.rumor.client.consumers.JobReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports the applied keys of a job to the daemon, for `rumor consumers` and `--wait handled`. It is thread-safe.
@NullMarked
final class JobResults {

    private final Consumer<JobReport> daemon;
    private final JobReport description;

    private @Nullable KeyState newest;

    /// The state of the last result. Null while an attempt with another state can be running, even if the keys have
    /// returned to this one.
    private @Nullable KeyState applied;

    private JobReport.Result result = JobReport.Result.NONE;
    private JobReport.Activity activity = JobReport.Activity.IDLE;

    /// Create it before the job opens its watch.
    JobResults(JobReport description, Consumer<JobReport> daemon) {
        this.daemon = daemon;
        this.description = description;
        daemon.accept(description);
    }

    static JobReport describe(Job job, List<String> prefixes) {
        Job.Sources sources = job.sources();
        return new JobReport(
                false,
                JobList.identify(sources.file()),
                JobList.directoryOf(job),
                prefixes,
                sources.signers(),
                JobReport.Result.NONE,
                job.pacing(),
                JobReport.Activity.IDLE,
                JobReport.Flags.NONE);
    }

    synchronized void setActivity(JobReport.Activity current) {
        if (!current.equals(activity)) {
            activity = current;
            daemon.accept(description.with(result, activity));
        }
    }

    /// The job does not run for a repeated state, but the result also holds for the cursor of that state.
    synchronized void received(KeyState state) {
        newest = state;
        report(result);
    }

    synchronized void finished(KeyState state, JobUpdater.Outcome outcome) {
        applied = state;
        String failure = outcome.failure().map(CommandGate.Failure::reason).orElse(outcome.ignored());
        // A job can remove staged values without a success.
        Optional<JobReport.Write> installed = outcome.isInstalled()
                ? newestWrite(state.writes(), outcome.unlisted())
                : result.installed().filter(write -> !write.isStaged());
        boolean omitsInstances = failure.isEmpty() && !outcome.problem().isEmpty();
        report(new JobReport.Result(state.liveCursor(), failure, installed, false, omitsInstances));
    }

    private void report(JobReport.Result last) {
        String cursor = last.cursor();
        if (applied != null && newest != null && newest.repeats(applied)) {
            cursor = newest.liveCursor();
        } else {
            applied = null;
        }
        result = new JobReport.Result(cursor, last.failure(), last.installed(), applied == null, last.omitsInstances());
        daemon.accept(description.with(result, activity));
    }

    /// A staged value counts before any other, so that the list shows the hosts of a rollout.
    private static Optional<JobReport.Write> newestWrite(KeyWrites writes, Set<String> unlisted) {
        boolean isStaged = !unlisted.containsAll(writes.staged().keySet());
        return (isStaged ? writes.staged() : writes.values())
                .values().stream()
                        .filter(each -> !unlisted.contains(each.key()))
                        .max(Comparator.comparing(KeyValue::time)
                                .thenComparing(each -> each.id().number()))
                        .map(each -> new JobReport.Write(each.key(), each.id(), each.time(), isStaged));
    }
}
