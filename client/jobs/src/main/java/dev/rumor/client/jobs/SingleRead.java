package dev.rumor.client.jobs;

import dev.rumor.client.ClientIdentity;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.cli.common.NodeOptions;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Reads the sources for a single run or a dry run. It is no gate, so the daemon does not remember the job.
///
/// @param cursor see [JobSources#start]
@NullMarked
record SingleRead(Layers layers, NodeOptions node, ClientIdentity identity, String cursor, Consumer<String> log) {

    interface Task<T> {
        T run(JobSources opened) throws InterruptedException;
    }

    JobSources.State first() throws InterruptedException {
        return follow(JobSources::first);
    }

    /// Keeps the sources current until the task ends.
    <T> T follow(Task<T> task) throws InterruptedException {
        Job job = layers.job();
        try (WatchReporter reporter = new WatchReporter(job.name(), () -> "");
                JobSources opened = new JobSources(
                        reporter.openJob(
                                job.name(), layers.watched(), false, node.addresses(), node.options(), identity, log),
                        job)) {
            opened.start(node, cursor, state -> {});
            return task.run(opened);
        }
    }
}
