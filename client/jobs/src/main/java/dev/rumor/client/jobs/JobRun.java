package dev.rumor.client.jobs;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyScope;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.LocalHost;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.WorkGate;
import dev.rumor.client.cli.files.FileSet;
import dev.rumor.client.cli.watch.ApplyStatus;
import dev.rumor.client.cli.watch.CommandGate;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A job with its directory and its connections, until a node refuses it, or until the directory, the address of the
/// daemon or the tags of the host change.
@NullMarked
final class JobRun implements AutoCloseable {
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY = Duration.ofMinutes(5);

    private final Job job;
    private final NodeOptions node;
    private final Consumer<String> log;
    private final FileSet files;
    private final ProgramLocks.Lock lock;
    private final WorkGate work = new WorkGate();
    private final List<Address> addresses;
    private final ApplyStatus status = new ApplyStatus(System::nanoTime);
    private volatile InterruptedReloads interruptions;
    private volatile Optional<JobSources> sources = Optional.empty();
    private volatile Optional<KeyScope> scope = Optional.empty();

    /// Undoes a change that was interrupted before its reload, also if the daemon is down.
    JobRun(Job job, NodeOptions node, ProgramLocks locks, Consumer<String> log) throws IOException {
        this.job = job;
        this.node = node;
        this.log = log;
        lock = locks.of(job.commands());
        addresses = node.addresses();
        Job.Target target = job.target();
        Path directory =
                target.directory().isPresent() ? target.directory().get() : Files.createTempDirectory("rumor-job");
        files = new FileSet(target.layout(directory), job.name(), log);
        interruptions =
                new InterruptedReloads(files.privateDirectory().resolve("reloads"), job, InterruptedReloads.LATER, log);
    }

    /// Until [#endWork], the files and the program can disagree. So other jobs of the program wait, and so does a stop.
    private void beginWork() throws InterruptedException {
        lock.take();
        if (!work.enter()) {
            lock.release();
            throw new CancellationException();
        }
    }

    private void endWork() {
        work.leave();
        lock.release();
    }

    static LocalHost host(NodeOptions node) {
        try (RumorClient client = node.connect()) {
            return client.localHost();
        }
    }

    /// Returns whether the program runs with the current keys.
    boolean applyOnce() throws InterruptedException {
        return applyOnce(false);
    }

    /// Installs and checks the current files, and returns whether they have passed. The next run of the job reloads
    /// the program, and returns to the last working keys if that fails.
    boolean applyBeforeStart() throws InterruptedException {
        return applyOnce(
                job.commands().reload().isPresent() || job.commands().confirm().isPresent());
    }

    boolean hasFiles() {
        return !files.lastGood().isEmpty();
    }

    private boolean applyOnce(boolean defersReload) throws InterruptedException {
        try (Reloads reloads =
                defersReload ? Reloads.UNOBSERVED : paced(any -> {}).orElse(Reloads.UNOBSERVED)) {
            return applyOnce(defersReload, reloads);
        }
    }

    private boolean applyOnce(boolean defersReload, Reloads reloads) throws InterruptedException {
        Layers layers = new Layers(job, host(node));
        JobUpdater updater =
                new JobUpdater(layers, files, node.environment(), this::awaitPause, reloads, interruptions, log);
        if (defersReload) {
            updater.deferReload();
        }
        SingleRead read = new SingleRead(layers, node, node.identity(false), updater.savedCursor(), log);
        JobUpdater.Outcome outcome = job.pacing().isPresent()
                ? read.follow(opened -> updateInTurn(updater, opened))
                : update(updater, read.first());
        if (!outcome.problem().isEmpty()) {
            log.accept(outcome.problem());
        }
        return outcome.failure().isEmpty();
    }

    /// A single run must not wait for its turn, and then apply a value that was reverted meanwhile.
    private JobUpdater.Outcome updateInTurn(JobUpdater updater, JobSources opened) throws InterruptedException {
        sources = Optional.of(opened);
        while (true) {
            try {
                return update(updater, opened.first());
            } catch (Reloads.Outdated e) {
                log.accept("the sources have changed");
            }
        }
    }

    private JobUpdater.Outcome update(JobUpdater updater, JobSources.State state) throws InterruptedException {
        beginWork();
        try {
            return updater.update(state.keys(), state.instances(), false);
        } finally {
            endWork();
        }
    }

    /// Applies each change, and returns when the job needs a new run.
    ///
    /// @param started runs when the job has all its connections
    void follow(ClientProcess process, Runnable started) throws InterruptedException {
        if (job.target().directory().isEmpty() && !process.isTemporary()) {
            interruptions = new InterruptedReloads(
                    InterruptedReloads.fileOfUser(job, addresses), job, InterruptedReloads.LATER, log);
        }
        Layers layers = new Layers(job, host(node));
        WatchReporter reporter = new WatchReporter(job.name(), status::problem);
        ACCESS.setProcess(reporter, process);
        JobResults results = new JobResults(
                JobResults.describe(job, layers.watched()), report -> ACCESS.describeJob(reporter, report));
        try (reporter;
                Reloads reloads = paced(results::setActivity).orElseGet(() -> new ReportedReloads(results, reporter));
                KeyWatch watch = reporter.openJob(
                        job.name(),
                        layers.watched(),
                        true,
                        node.addresses(),
                        node.options(),
                        node.identity(false),
                        log);
                CommandGate gate = new CommandGate(watch, () -> scope.ifPresent(watch::reportScope));
                JobSources opened = new JobSources(watch, job)) {
            JobUpdater updater =
                    new JobUpdater(layers, files, node.environment(), this::awaitPause, reloads, interruptions, log);
            status.setListener(reporter::reportNow);
            opened.start(node, updater.savedCursor(), state -> {
                gate.received(state);
                results.received(state);
            });
            sources = Optional.of(opened);
            started.run();
            applyChanges(layers.host(), updater, opened, gate, results);
        }
    }

    private Optional<Reloads> paced(Consumer<JobReport.Activity> activities) {
        return job.pacing()
                .map(pacing ->
                        new PacedReloads(pacing, new RestartLease(job, pacing, node), new Paced(activities), log));
    }

    private final class Paced implements PacedReloads.Run {
        private final Consumer<JobReport.Activity> activities;

        Paced(Consumer<JobReport.Activity> activities) {
            this.activities = activities;
        }

        @Override
        public void report(JobReport.Activity activity) {
            activities.accept(activity);
        }

        @Override
        public boolean hasChanged() {
            return sources.filter(JobSources::hasChanged).isPresent();
        }

        @Override
        public boolean hasNewKeys() {
            return sources.filter(JobSources::hasNewKeys).isPresent();
        }

        @Override
        public void suspend() {
            status.waiting();
            endWork();
        }

        @Override
        public void resume() throws InterruptedException {
            status.started(job.commands().timeout(), this::hasChanged);
            beginWork();
        }
    }

    /// The files and the program agree during a pause, so other jobs of the program can run.
    private boolean awaitPause(long nanos) {
        endWork();
        try {
            boolean continues = sources.map(each -> each.awaitPause(nanos)).orElse(true);
            beginWork();
            return continues;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Returns false if the job needs a new run.
    private boolean awaitWork(JobSources opened, long pauseEndNanos, OptionalLong retryNanos)
            throws InterruptedException {
        while (!opened.awaitWork(pauseEndNanos, retryNanos, RunningJobs.LOOK_INTERVAL)) {
            // An idle job does not create a missing directory, because a release tool may be about to replace it.
            if (job.target().directories().stream().allMatch(Files::isDirectory) && files.hasMoved()) {
                return false;
            }
        }
        return true;
    }

    /// The commands of the job get the address of the daemon in their environment.
    private boolean isOutdated() {
        return files.hasMoved() || !addresses.containsAll(node.localAddresses());
    }

    private void applyChanges(
            LocalHost host, JobUpdater updater, JobSources opened, CommandGate gate, JobResults results)
            throws InterruptedException {
        OptionalLong retryNanos = OptionalLong.empty();
        Duration pause = FIRST_RETRY;
        String lastProblem = "";

        while (awaitWork(opened, updater.pauseEndNanos(), retryNanos)) {
            status.started(job.commands().timeout(), opened::hasChanged);
            JobSources.State state;
            JobUpdater.Outcome outcome;
            beginWork();
            try {
                state = opened.take(retryNanos); // the sources can change while the job waits for its lock
                if (!state.host().equals(Optional.of(host)) || isOutdated()) {
                    return;
                }
                outcome = updater.update(state.keys(), state.instances(), state.isRetry());
            } catch (Reloads.Outdated e) {
                continue;
            } finally {
                endWork();
            }
            if (files.hasMoved()) {
                return; // the next run reports the result for the new directory
            }
            String problem = outcome.problem();
            scope = Optional.of(outcome.scope());
            gate.finished(state.keys(), outcome.failure());
            status.finished(problem.isEmpty() ? files.laterEdits() : () -> problem);
            results.finished(state.keys(), outcome);
            if (!problem.equals(lastProblem)) {
                log.accept(problem.isEmpty() ? "the files are current again" : problem);
            }
            boolean isFirst = retryNanos.isEmpty() || outcome.isNew();
            if (problem.isEmpty()) {
                retryNanos = OptionalLong.empty();
            } else if (isFirst || state.isRetry()) {
                pause = isFirst ? FIRST_RETRY : Collections.min(List.of(pause.multipliedBy(2), MAX_RETRY));
                retryNanos = OptionalLong.of(System.nanoTime() + pause.toNanos());
            }
            lastProblem = problem;
        }
    }

    /// Can be called on any thread.
    ///
    /// @param credentials empty to keep the connections
    void reload(Optional<ConnectOptions> credentials) {
        interruptions.retry();
        sources.ifPresent(opened -> {
            credentials.ifPresent(opened::reconnect);
            opened.retry();
        });
    }

    /// Waits for the current change; see also [FileSet#close]. Can be called on any thread.
    @Override
    public void close() {
        work.close();
        interruptions.forgetUnlessStopping();
        closeFiles();
    }

    private synchronized void closeFiles() {
        try {
            files.close();
            if (job.target().directory().isEmpty() && Files.exists(files.directory())) {
                try (Stream<Path> all = Files.walk(files.directory())) {
                    all.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
                }
            }
        } catch (IOException | RumorException e) {
            log.accept(StepFailure.describe(e));
        }
    }
}
