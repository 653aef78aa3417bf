package dev.rumor.client.jobs;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.LocalHost;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.GracefulStop;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Sidecar;
import dev.rumor.client.cli.files.FilePaths;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParameterException;

/// Keeps the running jobs equal to their files. A wrong file never stops a job.
@NullMarked
final class RunningJobs implements AutoCloseable {

    /// The time after which a job looks again at everything that it has read from the disk.
    static final Duration LOOK_INTERVAL = Duration.ofSeconds(2);

    private final Path path;
    private final Sidecar sidecar;
    private final NodeOptions node;
    private final Consumer<String> log;
    private final ProgramLocks locks = new ProgramLocks();
    private final Map<String, JobThread> threads = new TreeMap<>();
    /// Each waits for the command of a job or handler that has been stopped.
    private final List<Thread> stoppers = new ArrayList<>();

    private final RunningHandlers handlers;
    private final JobRetention retention;
    private final List<ProblemReport> reports = new ArrayList<>();
    private Map<String, String> reportedErrors = Map.of();
    private SettledJobs settled;
    private String readProblem = "";
    private boolean isClosed;

    /// The last answer of the daemon, so that a refused job remains refused while the daemon restarts.
    private Optional<LocalHost> lastHost = Optional.empty();

    RunningJobs(Path path, JobList list, Sidecar sidecar, Consumer<String> log) {
        this.path = path;
        this.sidecar = sidecar;
        this.node = sidecar.node();
        this.log = log;
        handlers = new RunningHandlers(sidecar, stoppers::add, log);
        retention = new JobRetention(sidecar);
        settled = new SettledJobs(list);
        update(list);
    }

    static Consumer<String> logOf(Job job, Consumer<String> log) {
        return message -> log.accept(job.name() + ": " + message);
    }

    /// Never returns.
    ///
    /// @param hangups gets a permit for each SIGHUP
    void follow(Semaphore hangups) throws InterruptedException {
        while (true) {
            if (hangups.tryAcquire(LOOK_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
                readProblem = "";
                read().ifPresent(this::reload);
            } else {
                read().map(settled::add).ifPresent(this::takeChanges);
            }
        }
    }

    private Optional<JobList> read() {
        try {
            JobList list = JobList.read(path, true, threads.keySet());
            readProblem = "";
            return Optional.of(list);
        } catch (RumorException e) {
            String problem = e.getMessage() + "; the jobs continue";
            if (!problem.equals(readProblem)) {
                log.accept(problem);
            }
            readProblem = problem;
            return Optional.empty();
        }
    }

    /// The operator has finished all files, so they need not settle.
    private void reload(JobList list) {
        settled = new SettledJobs(list);
        Optional<ConnectOptions> credentials = Optional.empty();
        try {
            lastHost = Optional.of(JobRun.host(node));
            credentials = Optional.of(node.options());
        } catch (RumorException | ParameterException e) {
            log.accept("cannot connect again after SIGHUP: " + e.getMessage());
        }
        retention.forget();
        report(Map.of()); // each SIGHUP repeats the errors in the log
        for (JobThread unchanged : update(checkTags(list))) {
            unchanged.reload(credentials);
        }
        handlers.reload();
        log.accept("reloaded after SIGHUP");
    }

    private void takeChanges(JobList list) {
        try {
            if (list.jobs().values().stream().anyMatch(this::replacesRunning)) {
                lastHost = Optional.of(JobRun.host(node));
            }
        } catch (RumorException | ParameterException unreachable) {
            // Without an earlier answer, the new version reports a missing tag when the daemon is back.
        }
        JobList usable = checkTags(list);
        usable.jobs().values().stream()
                .filter(this::replacesRunning)
                .forEach(job -> logOf(job, log).accept("the job or one of its local files has changed"));
        update(usable);
    }

    private boolean replacesRunning(Job job) {
        JobThread running = threads.get(job.name());
        return running != null && !running.job.equals(job);
    }

    /// Refuses the new version of a job that names a missing tag.
    private JobList checkTags(JobList list) {
        JobList usable = new JobList(new TreeMap<>(), list.handlers(), new TreeMap<>(list.errors()));
        list.jobs().forEach((name, job) -> {
            try {
                if (replacesRunning(job)) {
                    lastHost.ifPresent(job.sources()::prefixesOf);
                }
                usable.jobs().put(name, job);
            } catch (RumorException e) {
                usable.errors().put(name, StepFailure.describe(e));
            }
        });
        return usable;
    }

    /// Returns the jobs that continue.
    private synchronized List<JobThread> update(JobList list) {
        List<JobThread> unchanged = new ArrayList<>();
        if (isClosed) {
            return unchanged;
        }
        report(list.errors());
        stoppers.removeIf(each -> !each.isAlive());
        Map<String, JobThread> before = Map.copyOf(threads);
        before.forEach((name, thread) -> {
            if (list.errors().containsKey(name) || thread.job.equals(list.jobs().get(name))) {
                unchanged.add(thread);
            } else {
                stoppers.add(thread.stop());
                threads.remove(name);
                logLeftFiles(thread.job, list.jobs().get(name));
            }
        });
        list.jobs()
                .forEach((name, job) -> threads.computeIfAbsent(
                        name, any -> new JobThread(job, before.get(name), sidecar, locks, logOf(job, log))));
        handlers.update(list);
        retention.set(list.describe(path));
        return unchanged;
    }

    /// The files can be secrets.
    private void logLeftFiles(Job job, @Nullable Job successor) {
        Optional<Path> directory = job.target().directory();
        if (directory.isPresent()
                && (successor == null || !directory.equals(successor.target().directory()))) {
            List<String> left =
                    job.target().directories().stream().map(Path::toString).toList();
            logOf(job, log)
                    .accept("the files in " + String.join(", ", left) + " remain, and "
                            + directory.get().resolve(FilePaths.RESERVED) + " has copies of them");
        }
    }

    private synchronized void report(Map<String, String> errors) {
        if (errors.equals(reportedErrors)) {
            return;
        }
        reportedErrors = errors;
        reports.forEach(each -> each.set(""));
        reports.clear();
        errors.forEach((name, error) -> {
            String problem = error
                    + (threads.containsKey(name) || handlers.contains(name) ? "; the previous version continues" : "");
            log.accept(problem);
            ProblemReport report = new ProblemReport(name, Optional.empty(), sidecar);
            report.set(problem);
            reports.add(report);
        });
    }

    @Override
    public synchronized void close() {
        boolean wasClosed = isClosed;
        isClosed = true;
        report(Map.of());
        retention.close();
        // After an error, the program of a temporary sidecar runs on.
        if (!wasClosed && (GracefulStop.hasBegun() || !sidecar.process().isTemporary())) {
            sidecar.stop();
        }
        threads.values().forEach(each -> stoppers.add(each.stop()));
        handlers.stop();
        try {
            for (Thread stopper : stoppers) {
                stopper.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
