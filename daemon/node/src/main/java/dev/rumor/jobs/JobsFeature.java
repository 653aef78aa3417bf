package dev.rumor.jobs;

import dev.rumor.broadcasts.consumers.Awaited;
import dev.rumor.broadcasts.consumers.ClusterConsumers;
import dev.rumor.broadcasts.consumers.ConsumerFiles;
import dev.rumor.broadcasts.consumers.ConsumerRegistry;
import dev.rumor.broadcasts.consumers.ConsumerSaver;
import dev.rumor.broadcasts.consumers.LeaseHolder;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.replica.MemberEntries;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.keys.watch.SerialExecutor;
import dev.rumor.keys.watch.ShownKeys;
import dev.rumor.keys.watch.StagedKeys;
import dev.rumor.protocol.query.Question;
import dev.rumor.state.rollout.JobRestarts;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.entries.SavedJob;
import dev.rumor.wire.questions.JobCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Connects the jobs to the node. A node runs a timer for them only while a process can end.
public final class JobsFeature implements NodeFeature {

    private static final String FILE = "jobs";
    private static final Duration MAX_SAVE_WAIT = Duration.ofSeconds(2);

    private final ConsumerRegistry.Parts parts;
    private final ConsumerRegistry<JobEntry> registry;
    private final LocalJobs local;
    private final ConsumerSaver<List<SavedJob>> saver;
    private final ClusterConsumers<JobEntry, JobCodec.Answer> cluster;
    private final String clusterName;

    /// Waits search the keys one after the other, so that they cannot take all processors.
    private final Executor searches = new SerialExecutor("rumor-job-waits");

    private boolean isTickScheduled;
    private boolean isClosed;

    /// Reads a file, so do not call it on the event loop.
    ///
    /// @param outages returns the result of a job with `restarts` while its instance is down
    public JobsFeature(
            ConsumerRegistry.Parts parts,
            ConsumerFiles files,
            Function<Pacing, Optional<JobCodec.Answer>> outages,
            Logger log) {
        KeyValues keys = parts.keys();
        this.parts = parts;
        this.clusterName = parts.node().subscriptions().cursorCodec().cluster();
        Supplier<JobKeys> shown = () -> new JobKeys(keys.watchers().shown(), clusterName);
        registry = new ConsumerRegistry<>(
                parts, new MemberEntries.Kind<>("jobs/", JobEntry::decode, JobEntry::encode, JobEntry::unknown));
        local = new LocalJobs(
                parts.name(),
                new ToNode(),
                System::nanoTime,
                shown,
                () -> new WatchProgress(keys.watchers(), clusterName),
                new SerialExecutor("rumor-jobs"),
                log);
        List<SavedJob> saved = files.read(FILE, SavedJob::decode).orElse(List.of());
        local.restore(saved);
        registry.setLocal(local);
        saver = new ConsumerSaver<>(parts.node(), all -> files.save(FILE, all, SavedJob::encode), local::save, saved);
        JobKind kind = new JobKind(parts.name(), local, registry, keys.watchers(), parts.node(), shown, outages);
        cluster = new ClusterConsumers<>(parts, registry, kind);
        parts.queries().serve(Question.Topic.JOBS, kind::answer);
    }

    private final class ToNode implements LocalJobs.Host {

        /// A job also runs if the disk hangs.
        @Override
        public CompletableFuture<Void> changed() {
            CompletableFuture<String> saved = new CompletableFuture<>();
            parts.node().tryPost(() -> {
                saver.save().thenAccept(saved::complete).thenRun(parts.leases()::grantsChanged);
                scheduleTick();
            });
            saved.completeOnTimeout("", MAX_SAVE_WAIT.toMillis(), TimeUnit.MILLISECONDS);
            return registry.entries().publish().runAfterBothAsync(saved, () -> {}, parts.node()::tryPost);
        }

        @Override
        public boolean isCurrent(Known<JobEntry> own) {
            return registry.isCurrent(own);
        }
    }

    public LocalJobs local() {
        return local;
    }

    /// Takes the request as a sign of life.
    public Optional<LeaseHolder> findHolder(long process) {
        return local.findHolder(process, name -> isSaved(name, process) && registry.grants(name));
    }

    private boolean isSaved(String name, long process) {
        return saver.saved().stream()
                .filter(each -> each.id() == LocalJobs.id(name))
                .flatMap(each -> each.processes().stream())
                .anyMatch(each -> each.id() == process && each.mayHoldLease());
    }

    public ClusterConsumers<JobEntry, JobCodec.Answer> cluster() {
        return cluster;
    }

    public ConsumerRegistry<JobEntry> registry() {
        return registry;
    }

    public JobRestarts restarts() {
        return new ReportedRestarts(
                local, () -> registry.counting(cluster.members()).map(Known::entry));
    }

    /// A wait must include the write that has just been acknowledged, which the watchers can still lack.
    public Awaited<JobEntry> awaited(
            List<String> written,
            Optional<String> prefix,
            Predicate<JobEntry> isAffected,
            Predicate<JobEntry> hasDetails) {
        JobKeys newest = new JobKeys(new ShownKeys(parts.keys().map().snapshot(), StagedKeys.NONE), clusterName);
        return new AwaitedKeys(written, prefix, isAffected, hasDetails, newest, searches, parts.node()::tryPost);
    }

    @Override
    public void start() {
        scheduleTick();
    }

    private void scheduleTick() {
        if (!isTickScheduled && !isClosed && local.needsTicks()) {
            isTickScheduled = true;
            parts.node().loop().schedule(this::tick, 1, TimeUnit.SECONDS);
        }
    }

    private void tick() {
        isTickScheduled = false;
        if (!parts.node().isStopping() && parts.keys().isReadable(Map.of())) {
            local.tick();
        }
        scheduleTick();
    }

    /// Call this when the node has left the cluster.
    public void memberLeft() {
        registry.entries().close();
        local.clear();
        saver.closeAfterWrite();
    }

    @Override
    public void close(String reason) {
        isClosed = true;
        registry.entries().close();
        saver.closeAfterWrite();
        cluster.close();
    }
}
