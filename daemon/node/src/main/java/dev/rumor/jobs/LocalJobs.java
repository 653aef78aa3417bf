package dev.rumor.jobs;

import dev.rumor.api.Batches;
import dev.rumor.api.JobConnection;
import dev.rumor.api.JobWatch;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.NodeException;
import dev.rumor.broadcasts.consumers.ConsumerRegistry;
import dev.rumor.broadcasts.consumers.LeaseHolder;
import dev.rumor.broadcasts.consumers.ProcessState;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.client.JobStatus;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.security.Rights;
import dev.rumor.doctor.WatcherStates;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.SavedJob;
import dev.rumor.wire.entries.SavedProcess;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.JobCodec;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The jobs of this node, also the stopped ones. A job repeats its result for each connection, so the node stores only
/// its entry and its processes, and retains no records for it. Any thread can use this class.
public final class LocalJobs implements ConsumerRegistry.Local<JobEntry> {

    /// The node, as far as the jobs change it. No method may block.
    interface Host {

        /// Saves and publishes the jobs soon.
        CompletableFuture<Void> changed();

        /// See [ConsumerRegistry#isCurrent].
        boolean isCurrent(Known<JobEntry> own);
    }

    private final String self;
    private final LongSupplier nanos;
    private final Supplier<JobKeys> keys;
    private final Supplier<WatchProgress> newProgress;
    private final Executor searches;
    private final Logger log;

    private final Map<Long, LocalJob> jobs = new HashMap<>();
    private final Set<Connection> connections = new LinkedHashSet<>();
    private final Host host;
    private Consumer<String> removed = _ -> {};
    private boolean isLoaded;

    /// When a job has last ended a reload.
    private OptionalLong reloadedNanos = OptionalLong.empty();

    /// @param searches runs the searches for the installed change in their order
    LocalJobs(
            String self,
            Host host,
            LongSupplier nanos,
            Supplier<JobKeys> keys,
            Supplier<WatchProgress> newProgress,
            Executor searches,
            Logger log) {
        this.self = self;
        this.host = host;
        this.nanos = nanos;
        this.keys = keys;
        this.newProgress = newProgress;
        this.searches = searches;
        this.log = log;
    }

    /// The name of the entry of a job.
    static String name(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    /// 0 for an invalid name, which no job has.
    static long id(String name) {
        return name.matches("[0-9a-f]{16}") ? HexFormat.fromHexDigitsToLong(name) : 0;
    }

    synchronized void restore(List<SavedJob> saved) {
        saved.forEach(each -> jobs.computeIfAbsent(each.id(), _ -> new LocalJob(each.entry(), nanos))
                .processes
                .restore(each.processes(), each.entry().lifespan().isTemporary()));
    }

    synchronized List<SavedJob> save() {
        return new TreeMap<>(jobs)
                .entrySet().stream()
                        .map(each -> new SavedJob(
                                each.getKey(),
                                each.getValue().entry(),
                                each.getValue().processes.save()))
                        .toList();
    }

    /// @param listener gets the name of the job
    public synchronized void onRemoval(Consumer<String> listener) {
        removed = listener;
    }

    /// A durable job of an earlier data directory is not restored, because its member is gone. A job without a file
    /// cannot connect again.
    @Override
    public synchronized void adopt(List<Known<JobEntry>> entries) {
        for (Known<JobEntry> each : entries) {
            Lifespan lifespan = each.entry().lifespan();
            if (!jobs.containsKey(id(each.name()))
                    && !each.entry().lacksFile()
                    && (lifespan.isTemporary() || host.isCurrent(each))) {
                LocalJob job = new LocalJob(each.entry(), nanos);
                jobs.put(id(each.name()), job);
                if (lifespan.isTemporary()) {
                    job.processes.restore(lifespan.awaited(), true);
                }
                host.changed();
            }
        }
        if (!isLoaded) {
            isLoaded = true;
            List.copyOf(connections).forEach(Connection::update);
        }
    }

    @Override
    public synchronized Map<String, JobEntry> entries() {
        return jobs.entrySet().stream()
                .collect(Collectors.toMap(
                        each -> name(each.getKey()), each -> each.getValue().entry()));
    }

    @Override
    public synchronized List<SavedProcess> running(String name) {
        return Optional.ofNullable(jobs.get(id(name))).map(LocalJob::running).orElse(List.of());
    }

    synchronized boolean needsTicks() {
        return jobs.values().stream().anyMatch(each -> each.processes.needsTicks(each.isTemporary()));
    }

    /// Call this each second while the node is ready.
    synchronized void tick() {
        states().forEach(ProcessState::tick);
        removeEnded();
    }

    private Stream<ProcessState> states() {
        return jobs.values().stream().flatMap(each -> each.processes.all().stream());
    }

    private void removeEnded() {
        boolean hasChanged = false;
        for (LocalJob each : jobs.values()) {
            hasChanged |= each.processes.removeEnded();
        }
        if (drop((_, job) -> job.isTemporary() && job.processes.isEmpty(), "with its last process") || hasChanged) {
            host.changed();
        }
    }

    /// See [dev.rumor.api.Consumers#endProcess].
    public synchronized void endProcess(long process) {
        // The connection of a watch must not bring its process back.
        List.copyOf(connections).stream()
                .filter(each ->
                        each.process.id() == process && each.process.place().isEmpty())
                .forEach(each -> each.close("", true));
        endProcess(process, _ -> true);
        removeEnded();
    }

    /// See [dev.rumor.api.NodeApi#processRefused].
    public synchronized void refused(long process) {
        states().filter(each -> each.id() == process).forEach(ProcessState::refused);
    }

    @Override
    public synchronized Lease lease(String name) {
        LocalJob job = jobs.get(id(name));
        return job == null ? Lease.NONE : ProcessState.leaseOf(job.processes.all());
    }

    @Override
    public synchronized boolean hasProcess(Predicate<ProcessState> isSelected) {
        return states().anyMatch(isSelected);
    }

    /// @param grants see [LeaseHolder#mayHoldLease]; gets the name of an entry
    synchronized Optional<LeaseHolder> findHolder(long process, Predicate<String> grants) {
        return connections.stream()
                .filter(each -> each.process.id() == process)
                .reduce((_, newer) -> newer)
                .flatMap(newest -> newest.holder(grants));
    }

    private void endProcess(long process, Predicate<LocalJob> isSelected) {
        jobs.values().stream()
                .filter(isSelected)
                .flatMap(each -> each.processes.find(process).stream())
                .forEach(state -> {
                    state.ending();
                    host.changed();
                });
    }

    /// The node stops, so the temporary jobs whose processes have announced their end do not wait any longer.
    public synchronized void endClosed() {
        drop((_, job) -> job.hasEnded(), "with its last process");
    }

    /// The node has left the cluster.
    synchronized void clear() {
        jobs.clear();
    }

    synchronized <T> Map<Long, T> map(Function<LocalJob, T> mapper) {
        Map<Long, T> all = new HashMap<>();
        jobs.forEach((id, job) -> all.put(id, mapper.apply(job)));
        return all;
    }

    /// The jobs that are no gates now, because they have ended, are refused, or cannot start.
    public synchronized List<JobWatch> stopped() {
        return jobs.values().stream()
                .filter(each -> !each.isWatching() && !each.hasEnded())
                .map(each -> new JobWatch(each.entry().name(), each.entry().prefixes(), true))
                .toList();
    }

    /// The problems of connected jobs are findings of [WatcherStates].
    public synchronized List<Finding> findings() {
        Stream<Finding> silent = jobs.values().stream()
                .flatMap(each -> each.doubt().stream()
                        .map(text -> finding(each.entry().name(), text, "repair the process or its token, or end it")));
        Stream<Finding> stopped = jobs.values().stream()
                .filter(each -> each.isOverdue() && each.doubt().isEmpty())
                .map(each -> finding(
                        each.entry().name(),
                        each.describeStop(),
                        "start " + (each.entry().isWatch() ? "its program" : "'rumor apply'")
                                + " or read its log, or retire the job with: rumor consumers remove "
                                + shellWord(JobStatus.PREFIX + each.entry().name()) + " --host " + self));
        Stream<Finding> surplus = connections.stream()
                .filter(each -> isLoaded && each.report != null && each.job == null && !each.process.isTemporary())
                .map(each -> finding(
                        MalformedException.quote(each.name),
                        "no command waits for it, because a node remembers at most " + JobCodec.MAX_JOBS + " jobs",
                        "remove stopped jobs with 'rumor consumers remove', or combine jobs"));
        Stream<Finding> shared = jobs.values().stream()
                .filter(LocalJob::isShared)
                .map(each -> finding(
                        each.entry().name(),
                        "several processes run it",
                        "if each has a program of its own, start them with 'rumor apply --temporary'"));
        return Stream.of(silent, stopped, surplus, shared).flatMap(each -> each).toList();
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
        return DiagnosisResults.finding(
                Finding.Severity.WARNING, WatcherStates.KIND, self, "the job " + name + ": " + problem, remedy);
    }

    private static String shellWord(String text) {
        return text.matches("[\\w.:@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /// Removes the stopped jobs of a client whose files are gone. The result is false if one may still be running.
    public synchronized CompletableFuture<Boolean> retain(String client, JobFiles files, ClientProcess sender) {
        endProcess(
                sender.id(),
                job -> job.isTemporary() && !files.defines(job.entry().file(), false));
        // A temporary process retires no durable job, which can belong to another program.
        Predicate<LocalJob> isGone = job -> !job.isTemporary()
                && !sender.isTemporary()
                && job.entry().client().equals(client)
                && files.lacksJob(job.entry().file(), job.entry().directory());
        // Another process can have the same path but other files.
        drop(
                (_, job) -> isGone.test(job)
                        && job.processes.missing().allMatch(each -> each.hasCrashed() && each.precedes(sender)),
                "because its file no longer defines it");
        boolean isComplete = jobs.values().stream().noneMatch(isGone);
        return host.changed().thenApply(_ -> isComplete);
    }

    /// Removes only stopped jobs. The future completes when no entry of a removed job is left.
    synchronized CompletableFuture<Void> remove(List<Long> ids) {
        drop((id, _) -> ids.contains(id), "as requested by a client");
        return host.changed();
    }

    /// Returns whether it has removed a job.
    private boolean drop(BiPredicate<Long, LocalJob> isSelected, String cause) {
        int before = jobs.size();
        Map.copyOf(jobs).forEach((id, job) -> {
            if (!job.isConnected()
                    && job.processes.all().stream().noneMatch(ProcessState::holdsLease)
                    && isSelected.test(id, job)) {
                jobs.remove(id);
                removed.accept(job.entry().name());
                log.info("removed the job '{}' {}", job.entry().name(), cause);
            }
        });
        return jobs.size() < before;
    }

    /// @param address see [dev.rumor.api.Principal#remoteHost]
    /// @param rights the current ones of the client
    public synchronized JobConnection connect(String name, String address, Supplier<Rights> rights) {
        Connection connection = new Connection(name, rights, address);
        connections.add(connection);
        return connection;
    }

    private final class Connection implements JobConnection {

        private final String name;
        private final Supplier<Rights> rights;

        private final String address;
        private @Nullable JobReport report;

        /// Null unless the process uses leases.
        private @Nullable WatchProgress progress;
        /// Replaced by the first report.
        private ClientProcess process = new ClientProcess(0, "", false);
        private String problem = "";
        private long reportNanos;
        private boolean isWatching;

        /// Whether the job has got keys since its last report.
        private boolean hasUnreportedKeys;

        /// Null until the entries are loaded, and while the node has too many jobs.
        private @Nullable LocalJob job;

        private long jobId;

        private final CompletableFuture<Void> registered = new CompletableFuture<>();

        private JobReport.Result searched = JobReport.Result.NONE;

        /// The newest search that has not begun. It replaces an older one.
        private final AtomicReference<@Nullable Runnable> nextSearch = new AtomicReference<>();

        Connection(String name, Supplier<Rights> rights, String address) {
            this.address = address;
            this.name = name;
            this.rights = rights;
        }

        @Override
        public void report(JobReport newest, ClientProcess sender, String newProblem) {
            synchronized (LocalJobs.this) {
                if (!connections.contains(this)) {
                    return;
                } else if (progress == null && newest.isWatch() && sender.lease() != Lease.NONE) {
                    progress = newProgress.get();
                } else if (progress != null
                        && (newest.result().failure().isEmpty()
                                || !newest.flags().refused().isEmpty())) {
                    progress.accepted(newest.result().cursor());
                }
                // Only a consumer can be a cache.
                process = sender.with(Lease.of(progress != null, false));
                setReport(newest);
                hasUnreportedKeys = false;
                problem = newProblem;
                reportNanos = nanos.getAsLong();
                update();
            }
        }

        @Override
        public Batches<KeyBatch> follow(Batches<KeyBatch> batches) {
            synchronized (LocalJobs.this) {
                return progress == null ? batches : progress.follow(batches);
            }
        }

        Optional<LeaseHolder> holder(Predicate<String> grants) {
            WatchProgress stream = progress;
            ProcessState state =
                    job == null ? null : job.processes.find(process.id()).orElse(null);
            if (stream == null || state == null) {
                return Optional.empty();
            }
            state.heard();
            return Optional.of(new LeaseHolder() {
                @Override
                public boolean mayHoldLease() {
                    return grants.test(name(jobId));
                }

                @Override
                public CompletableFuture<Void> catchUp() {
                    return stream.catchUp();
                }

                @Override
                public boolean renew(long askedNanos, boolean isGranted) {
                    synchronized (LocalJobs.this) {
                        return connections.contains(Connection.this) && state.renew(askedNanos, isGranted);
                    }
                }
            });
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

        @Override
        public CompletableFuture<Void> registered() {
            return registered;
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
            // The node can have dropped a temporary job whose process has announced its end.
            boolean isKnown = job != null && jobs.containsValue(job);
            LocalJob own = isKnown ? job : findOrCreate(current);
            job = own;
            if (own == null) {
                refuse();
                return;
            }
            JobEntry entry = JobDescriptions.entry(
                    name,
                    current,
                    process.isTemporary(),
                    rights.get(),
                    own.entry().prefixes());
            boolean hasChanged = own.update(
                    this,
                    new LocalJob.Report(
                            entry,
                            process,
                            address,
                            current.result(),
                            JobDescriptions.hashes(current.flags().refused()),
                            current.activity(),
                            problem,
                            isWatching,
                            reportNanos));
            if (hasChanged || !isKnown) {
                // A job also runs if its node cannot write.
                host.changed().whenComplete((_, _) -> registered.complete(null));
            }
            search(own, current.result(), entry);
        }

        /// A durable job still runs, and has a finding.
        private void refuse() {
            if (process.isTemporary()) {
                registered.completeExceptionally(new NodeException(
                        ErrorCode.QUOTA,
                        "a node remembers at most " + JobCodec.MAX_JOBS + " jobs, and " + ConsumerOptions.MAX_TEMPORARY
                                + " processes of each"));
            } else {
                registered.complete(null);
            }
        }

        /// A job keeps its identity with a new token. A client that may not get its keys gets a job of its own,
        /// because it could otherwise report a success for it.
        private @Nullable LocalJob findOrCreate(JobReport first) {
            Rights client = rights.get();
            String path = first.directory().isEmpty() ? first.file() : first.directory();
            String place = first.isWatch()
                    ? JobEntry.STORED_FILE_OF_WATCH + first.prefixes()
                    : process.isTemporary() ? "" : path;
            long ofClient = JobDescriptions.id(name, place, client.name());
            long shared = JobDescriptions.id(name, place);
            LocalJob other = jobs.get(shared);
            boolean isForeign = other != null
                    && !other.entry().client().equals(client.name())
                    && !other.entry().isReadableWith(client);
            long id = isForeign || jobs.containsKey(ofClient) ? ofClient : shared;
            if (!jobs.containsKey(id) && jobs.size() < JobCodec.MAX_JOBS) {
                jobs.put(
                        id,
                        new LocalJob(
                                JobDescriptions.entry(name, first, process.isTemporary(), client, List.of()), nanos));
            }
            LocalJob found = jobs.get(id);
            jobId = id;
            boolean isFull = found != null
                    && found.isTemporary()
                    && found.processes.size() >= ConsumerOptions.MAX_TEMPORARY
                    && found.processes.find(process.id()).isEmpty();
            return isFull ? null : found;
        }

        private void search(LocalJob own, JobReport.Result result, JobEntry entry) {
            if (result.cursor().isEmpty() || result.equals(searched)) {
                return;
            }
            searched = result;
            JobKeys current = keys.get();

            Runnable search = () -> {
                Optional<JobStatus.Change> found = entry.isWatch()
                        ? current.acceptedByWatch(result, entry.prefixes())
                        : current.installed(result, entry.prefixes());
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
        public void close(String reason, boolean isByProgram) {
            synchronized (LocalJobs.this) {
                if (!connections.remove(this)) {
                    return;
                } else if (progress != null) {
                    progress.cancel();
                }
                setReport(null);
                if (job != null) {
                    job.disconnect(this, reason, isByProgram, hasUnreportedKeys);
                    removeEnded();
                    host.changed();
                }
            }
        }
    }
}
