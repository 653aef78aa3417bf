package dev.rumor.client.jobs;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.ClientIdentity;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorException;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Sidecar;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.internal.DaemonThreads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParameterException;

/// Shows `rumor doctor` why a job does not run as its file says. It has a connection only while there is a problem.
@NullMarked
final class ProblemReport {
    private static final long RETRY_MILLIS = 2_000;

    private final String job;
    private final Optional<JobReport> description;
    private final NodeOptions node;
    private final ClientProcess process;
    private volatile String problem = "";
    private @Nullable Thread thread;
    private Optional<KeyWatch> watch = Optional.empty();

    /// @param description makes the daemon remember a job that cannot run
    ProblemReport(String job, Optional<JobReport> description, Sidecar sidecar) {
        this.job = job;
        this.description = description;
        this.node = sidecar.node();
        this.process = sidecar.process();
    }

    /// Returns whether the problem is new. An empty text ends the report.
    synchronized boolean set(String text) {
        if (text.equals(problem)) {
            return false;
        }
        problem = text;
        watch.ifPresent(KeyWatch::close);
        Optional.ofNullable(thread).ifPresent(Thread::interrupt);
        thread = null;
        if (!text.isEmpty()) {
            thread = DaemonThreads.start("rumor-job-problem", this::report);
        }
        return true;
    }

    private void report() {
        while (register(Optional.empty())) {
            try (WatchReporter reporter = newReporter();
                    KeyWatch opened = reporter.openJob(
                            job,
                            List.of(),
                            false,
                            node.addresses(),
                            node.options(),
                            ClientIdentity.INSPECTING,
                            message -> {})) {
                if (register(Optional.of(opened))) {
                    opened.forEachRemaining(event -> {});
                }
            } catch (RumorException | ParameterException unreachable) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
            }
        }
    }

    private WatchReporter newReporter() {
        WatchReporter reporter = new WatchReporter(job, () -> problem);
        description.ifPresent(each -> {
            ACCESS.setProcess(reporter, process);
            ACCESS.describeJob(reporter, each.with(JobReport.Result.of("", problem)));
        });
        return reporter;
    }

    /// Returns false if the report of this thread has ended.
    private synchronized boolean register(Optional<KeyWatch> opened) {
        boolean isCurrent = Thread.currentThread().equals(thread);
        watch = isCurrent ? opened : watch;
        return isCurrent;
    }
}
