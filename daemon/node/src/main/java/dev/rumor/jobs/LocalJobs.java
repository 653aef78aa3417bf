package dev.rumor.jobs;

import dev.rumor.api.JobConnection;
import dev.rumor.api.JobWatch;
import dev.rumor.client.Finding;
import dev.rumor.client.JobFiles;
import dev.rumor.client.JobReport;
import dev.rumor.client.JobStatus;
import dev.rumor.client.Pacing;
import dev.rumor.client.security.Rights;
import dev.rumor.doctor.WatcherStates;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.JobCodec;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The jobs of this node, also the stopped ones. Their entries are all that the node stores of them, so a job retains
/// no records. Any thread can use this class.
public final class LocalJobs {

    private final String self;
    private final LongSupplier nanos;
    private final Supplier<JobKeys> keys;
    private final Executor searches;
    private final Logger log;

    private final Map<Long, LocalJob> jobs = new HashMap<>();
    private final Set<Connection> connections = new LinkedHashSet<>();
    private Supplier<CompletableFuture<Void>> publish = () -> CompletableFuture.completedFuture(null);
    private Consumer<String> removed = _ -> {};
    private boolean isLoaded;

    /// When a job has last ended a reload.
    private OptionalLong reloadedNanos = OptionalLong.empty();

    /// @param searches runs the searches for the installed change in their order
    LocalJobs(String self, LongSupplier nanos, Supplier<JobKeys> keys, Executor searches, Logger log) {
        this.self = self;
        this.nanos = nanos;
        this.keys = keys;
        this.searches = searches;
        this.log = log;
    }

    /// @param publisher writes the [#entries] soon, and must not block
    synchronized void onChange(Supplier<CompletableFuture<Void>> publisher) {
        publish = publisher;
    }

    /// @param listener gets the name of the job
    public synchronized void onRemoval(Consumer<String> listener) {
        removed = listener;
    }

    /// Only the first call has an effect. The entry of an earlier data directory is not restored, because its member
    /// is gone.
    synchronized void load(List<KnownJob> known, Supplier<Origin> origin) {
        if (!isLoaded) {
            isLoaded = true;
            known.stream()
                    .filter(each -> each.writer().equals(origin.get()))
                    .forEach(each -> jobs.put(each.id(), new LocalJob(each.entry(), nanos)));
            connections.forEach(Connection::update);
        }
    }

    synchronized boolean isLoaded() {
        return isLoaded;
    }

    /// A job of release 0.5 cannot say that its file is gone, so the node knows it only while it runs.
    synchronized Map<Long, JobEntry> entries() {
        jobs.values().removeIf(each -> each.entry().isOld() && each.isOverdue());
        return map(LocalJob::entry);
    }

    synchronized <T> Map<Long, T> map(Function<LocalJob, T> mapper) {
        Map<Long, T> all = new HashMap<>();
        jobs.forEach((id, job) -> all.put(id, mapper.apply(job)));
        return all;
    }

    /// The jobs that are no gates now, because they have ended, are refused, or cannot start.
    public synchronized List<JobWatch> stopped() {
        return jobs.values().stream()
                .filter(each -> !each.isWatching() && !each.entry().isOld())
                .map(each -> new JobWatch(each.entry().name(), each.entry().prefixes(), true))
                .toList();
    }

    /// The problems of connected jobs are findings of [WatcherStates].
    public synchronized List<Finding> findings() {
        Stream<Finding> stopped = jobs.values().stream()
                .filter(each -> each.isOverdue() && !each.entry().isOld())
                .map(each -> finding(
                        each.entry().name(),
                        each.describeStop(),
                        "start 'rumor apply' or read its log, or retire the job with: rumor consumers remove "
                                + shellWord(JobStatus.PREFIX + each.entry().name()) + " --host " + self));
        Stream<Finding> surplus = connections.stream()
                .filter(each -> isLoaded && each.report != null && each.job == null)
                .map(each -> finding(
                        MalformedException.quote(each.name),
                        "no command waits for it, because a node remembers at most " + JobCodec.MAX_JOBS + " jobs",
                        "remove stopped jobs with 'rumor consumers remove', or combine jobs"));
        return Stream.concat(stopped, surplus).toList();
    }

    /// @param examiner returns why a job with these settings and rights cannot take turns
    public synchronized List<Finding> findingsOfPacing(BiFunction<Pacing, Rights, Optional<String>> examiner) {
        return connections.stream()
                .flatMap(each -> Optional.ofNullable(each.report)
                        // A program that registers itself has no instance while it restarts.
                        .filter(report -> !report.activity().interruptsProgram())
                        .flatMap(JobReport::pacing)
                        .flatMap(pacing -> examiner.apply(pacing, each.rights.get()))
                        .map(problem -> finding(
                                MalformedException.quote(each.name),
                                problem,
                                "'restarts' needs an instance with a health check, and the right 'register' for it"))
                        .stream())
                .distinct()
                .toList();
    }

    /// See [dev.rumor.state.rollout.JobRestarts#reloadAgeNanos].
    synchronized long reloadAgeNanos() {
        if (connections.stream().anyMatch(Connection::isReloading)) {
            return 0;
        }
        return reloadedNanos.isEmpty() ? Long.MAX_VALUE : Math.max(1, nanos.getAsLong() - reloadedNanos.getAsLong());
    }

    /// The current activities of the jobs that use one of these keys.
    synchronized List<JobReport.Activity> activities(List<String> used) {
        return jobs.values().stream()
                .filter(job -> job.entry().pacing().isPresent() && used.stream().anyMatch(job.entry()::uses))
                .flatMap(LocalJob::activities)
                .toList();
    }

    private Finding finding(String name, String problem, String remedy) {
        return new Finding(
                Finding.Severity.WARNING, WatcherStates.KIND, self, "the job " + name + ": " + problem, remedy);
    }

    private static String shellWord(String text) {
        return text.matches("[\\w.:@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /// Removes the stopped jobs of a client whose files are gone. The result is false if one is connected.
    public synchronized CompletableFuture<Boolean> retain(String client, JobFiles files) {
        Predicate<LocalJob> isGone = job -> job.entry().client().equals(client)
                && files.lacksJob(job.entry().file(), job.entry().directory());
        CompletableFuture<Void> written = remove((_, job) -> isGone.test(job), "because its file no longer defines it");
        boolean isComplete = jobs.values().stream().noneMatch(isGone);
        return written.thenApply(_ -> isComplete);
    }

    /// Removes only stopped jobs. The future completes when no entry of a removed job is left.
    synchronized CompletableFuture<Void> remove(BiPredicate<Long, LocalJob> isSelected, String cause) {
        Map.copyOf(jobs).forEach((id, job) -> {
            if (!job.isConnected() && isSelected.test(id, job)) {
                jobs.remove(id);
                removed.accept(job.entry().name());
                log.info("removed the job '{}' {}", job.entry().name(), cause);
            }
        });
        return publish.get();
    }

    /// @param rights the current ones of the client
    public synchronized JobConnection connect(String name, Supplier<Rights> rights) {
        Connection connection = new Connection(name, rights);
        connections.add(connection);
        return connection;
    }

    private final class Connection implements JobConnection {

        private final String name;
        private final Supplier<Rights> rights;

        private @Nullable JobReport report;
        private String problem = "";
        private long reportNanos;
        private boolean isWatching;

        /// Whether the job has got keys since its last report.
        private boolean hasUnreportedKeys;

        /// Null until the entries are loaded, and while the node has too many jobs.
        private @Nullable LocalJob job;

        private JobReport.Result searched = JobReport.Result.NONE;

        /// The newest search that has not begun. It replaces an older one.
        private final AtomicReference<@Nullable Runnable> nextSearch = new AtomicReference<>();

        Connection(String name, Supplier<Rights> rights) {
            this.name = name;
            this.rights = rights;
        }

        @Override
        public void report(JobReport newest, String newProblem) {
            synchronized (LocalJobs.this) {
                setReport(newest);
                hasUnreportedKeys = false;
                problem = newProblem;
                reportNanos = nanos.getAsLong();
                update();
            }
        }

        @Override
        public void watching() {
            synchronized (LocalJobs.this) {
                isWatching = true;
                update();
            }
        }

        @Override
        public void keysSent() {
            synchronized (LocalJobs.this) {
                hasUnreportedKeys = true;
            }
        }

        private boolean isReloading() {
            return report != null && report.activity().interruptsProgram();
        }

        private void setReport(@Nullable JobReport newest) {
            reloadedNanos = isReloading() ? OptionalLong.of(nanos.getAsLong()) : reloadedNanos;
            report = newest;
        }

        private void update() {
            JobReport current = report;
            if (current == null || !isLoaded) {
                return;
            }
            LocalJob own = job == null ? findOrCreate(current) : job;
            job = own;
            if (own != null) {
                JobEntry before = own.entry();
                JobEntry entry = JobDescriptions.entry(name, current, rights.get(), before.prefixes());
                own.update(
                        this,
                        new LocalJob.Report(
                                entry, current.result(), current.activity(), problem, isWatching, reportNanos));
                if (!own.entry().equals(before)) {
                    publish.get();
                }
                search(own, current.result(), entry.prefixes());
            }
        }

        /// A job keeps its identity with a new token. A client that may not get its keys gets a job of its own,
        /// because it could otherwise report a success for it.
        private @Nullable LocalJob findOrCreate(JobReport first) {
            Rights client = rights.get();
            String place = first.directory().isEmpty() ? first.file() : first.directory();
            long ofClient = JobDescriptions.id(name, place, client.name());
            long shared = JobDescriptions.id(name, place);
            LocalJob other = jobs.get(shared);
            boolean isForeign = other != null
                    && !other.entry().client().equals(client.name())
                    && !other.entry().isReadableWith(client);
            long id = first.file().isEmpty() ? ~ofClient : isForeign || jobs.containsKey(ofClient) ? ofClient : shared;
            if (!jobs.containsKey(id) && jobs.size() < JobCodec.MAX_JOBS) {
                jobs.put(id, new LocalJob(JobDescriptions.entry(name, first, client, List.of()), nanos));
                publish.get();
            }
            return jobs.get(id);
        }

        private void search(LocalJob own, JobReport.Result result, List<String> prefixes) {
            if (result.cursor().isEmpty() || result.equals(searched)) {
                return;
            }
            searched = result;
            JobKeys current = keys.get();

            Runnable search = () -> {
                Optional<JobStatus.Change> found = current.installed(result, prefixes);
                synchronized (LocalJobs.this) {
                    own.setInstalled(found);
                }
            };
            if (nextSearch.getAndSet(search) == null) {
                searches.execute(
                        () -> Optional.ofNullable(nextSearch.getAndSet(null)).ifPresent(Runnable::run));
            }
        }

        @Override
        public void close(String reason) {
            synchronized (LocalJobs.this) {
                connections.remove(this);
                setReport(null);
                if (job != null) {
                    job.disconnect(this, reason, hasUnreportedKeys);
                }
            }
        }
    }
}
