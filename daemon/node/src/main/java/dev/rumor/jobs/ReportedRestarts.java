package dev.rumor.jobs;

import dev.rumor.client.consumers.JobReport.Activity;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.state.rollout.JobRestarts;
import dev.rumor.wire.entries.JobEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Gives the rollouts the reloads of the jobs of this member, and the pacing of those of all members.
record ReportedRestarts(LocalJobs local, Supplier<Stream<JobEntry>> entries) implements JobRestarts {

    @Override
    public long reloadAgeNanos() {
        return local.reloadAgeNanos();
    }

    @Override
    public Progress progress(List<String> keys) {
        List<Activity.Kind> kinds =
                local.activities(keys).stream().map(Activity::kind).toList();
        if (kinds.contains(Activity.Kind.RESTARTING)) {
            return Progress.RESTARTING;
        }
        return kinds.contains(Activity.Kind.WAITING) ? Progress.WAITING : Progress.NONE;
    }

    /// The entries do not say which jobs belong to one service, so the strictest limit applies to all of them.
    @Override
    public Duration longestTime(List<String> keys, int stages) {
        List<Pacing> all = entries.get()
                .filter(job -> job.pacing().isPresent() && keys.stream().anyMatch(job::uses))
                .flatMap(job -> job.pacing().stream())
                .toList();
        return all.stream()
                .map(each -> each.longestTurn()
                        .multipliedBy(
                                Math.min(all.size(), Math.ceilDiv(all.size(), each.limitOf(all.size())) + stages - 1)))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
