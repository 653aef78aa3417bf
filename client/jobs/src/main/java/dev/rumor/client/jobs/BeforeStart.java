package dev.rumor.client.jobs;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.files.DirectoryInUseException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Gives programs their files before they start. It never waits for a program, or for a process that runs the same
/// job, because both can be waiting for this one.
@NullMarked
final class BeforeStart implements AutoCloseable {
    private static final long RETRY_MILLIS = 1_000;

    private final Path path;
    private final NodeOptions node;
    private final Consumer<String> log;
    private final Set<String> finished = new HashSet<>();
    private volatile Optional<JobRun> run = Optional.empty();

    BeforeStart(Path path, NodeOptions node, Consumer<String> log) {
        Set<String> logged = ConcurrentHashMap.newKeySet();
        this.path = path;
        this.node = node;
        this.log = message -> {
            if (logged.add(message)) {
                log.accept(message);
            }
        };
    }

    /// Returns when each job has files. The error of a job file can end too, for example when a volume is mounted.
    ///
    /// @throws RumorException if the path cannot be read
    void awaitFiles() throws InterruptedException {
        while (true) {
            JobList list = JobList.read(path, true, Set.of());
            list.errors().values().forEach(error -> log.accept(error + "; trying again"));
            for (Job job : list.jobs().values()) {
                if (!finished.contains(job.name()) && (job.target().directory().isEmpty() || prepare(job))) {
                    finished.add(job.name());
                }
            }
            if (list.errors().isEmpty() && finished.containsAll(list.jobs().keySet())) {
                return;
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private boolean prepare(Job job) throws InterruptedException {
        Consumer<String> jobLog = RunningJobs.logOf(job, log);
        try (JobRun opened = new JobRun(job, node, new ProgramLocks(), jobLog)) {
            run = Optional.of(opened);
            boolean isCurrent = install(opened, jobLog);
            if (!opened.hasFiles()) {
                jobLog.accept("waiting for the first files");
                return false;
            }
            jobLog.accept(isCurrent ? "the files are ready" : "the previous files remain");
            return true;
        } catch (DirectoryInUseException e) {
            jobLog.accept(StepFailure.describe(e) + "; it keeps the files current");
            return true;
        } catch (IOException | RumorException e) {
            jobLog.accept(StepFailure.describe(e) + "; trying again");
            return false;
        }
    }

    private static boolean install(JobRun opened, Consumer<String> jobLog) throws InterruptedException {
        try {
            return opened.applyBeforeStart();
        } catch (RumorException e) {
            jobLog.accept(StepFailure.describe(e));
            return false;
        }
    }

    /// See [JobRun#close].
    @Override
    public void close() {
        run.ifPresent(JobRun::close);
    }
}
