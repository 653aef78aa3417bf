package dev.rumor.client.jobs;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Sidecar;
import dev.rumor.client.internal.DaemonThreads;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs one job on a thread of its own, and starts it again after each error.
@NullMarked
final class JobThread {
    private static final long RESTART_MILLIS = 2_000;

    final Job job;
    private final NodeOptions node;
    private final Sidecar sidecar;
    private final ProgramLocks locks;
    private final Consumer<String> log;
    private final Thread thread;
    private volatile Optional<JobRun> run = Optional.empty();
    private volatile boolean isStopped;
    private volatile boolean hasBegun;

    /// @param predecessor the stopped version of the job, which must release the directory first
    JobThread(Job job, @Nullable JobThread predecessor, Sidecar sidecar, ProgramLocks locks, Consumer<String> log) {
        this.job = job;
        this.node = sidecar.node();
        this.sidecar = sidecar;
        this.locks = locks;
        this.log = log;
        Optional<Thread> earlier = Optional.ofNullable(predecessor).map(each -> each.thread);
        thread = DaemonThreads.start("rumor-job", () -> repeat(earlier));
    }

    private void repeat(Optional<Thread> predecessor) {
        ProblemReport report =
                new ProblemReport(job.name(), Optional.of(JobResults.describe(job, fixedPrefixes())), sidecar);
        try {
            if (predecessor.isPresent()) {
                predecessor.get().join();
            }
            hasBegun = true;
            while (!isStopped) {
                runOnce(report);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            report.set("");
        }
    }

    /// The others need the tags of the daemon.
    private List<String> fixedPrefixes() {
        return job.sources().prefixes().stream()
                .filter(each -> !Job.Sources.PLACEHOLDER.matcher(each).find())
                .toList();
    }

    private void runOnce(ProblemReport report) throws InterruptedException {
        try (JobRun opened = new JobRun(job, node, locks, log)) {
            run = Optional.of(opened);
            if (!isStopped) {
                opened.follow(sidecar.process(), () -> report.set(""));
            }
        } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            if (!isStopped && report.set("cannot run: " + StepFailure.describe(e))) {
                log.accept(StepFailure.describe(e) + "; trying again");
            }
            Thread.sleep(RESTART_MILLIS);
        }
    }

    void reload(Optional<ConnectOptions> credentials) {
        run.ifPresent(each -> each.reload(credentials));
    }

    /// Lets the current change finish. The returned thread waits for that.
    Thread stop() {
        isStopped = true;
        Thread stopper = new Thread(
                () -> {
                    run.ifPresent(JobRun::close); // first, because an interrupt would abort a write
                    // A successor waits for this thread, and so for all earlier versions.
                    if (hasBegun) {
                        thread.interrupt();
                    }
                },
                "rumor-job-stop");
        stopper.start();
        return stopper;
    }
}
