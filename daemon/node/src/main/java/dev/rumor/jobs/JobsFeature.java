package dev.rumor.jobs;

import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.host.keys.KeyValues;
import dev.rumor.host.watch.SerialExecutor;
import dev.rumor.host.watch.ShownKeys;
import dev.rumor.host.watch.StagedKeys;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.state.rollout.JobRestarts;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Connects the jobs to the node. A node without jobs runs no timer for them.
public final class JobsFeature implements NodeFeature {

    private final LocalJobs local;
    private final JobPublisher publisher;
    private final ClusterJobs cluster;
    private final JobRestarts restarts;

    public JobsFeature(FeatureHost host, String name, KeyValues keys, MemberQueries queries, Logger log) {
        String clusterName = host.subscriptions().cursorCodec().cluster();
        Supplier<JobKeys> shown = () -> new JobKeys(keys.watchers().shown(), clusterName);
        JobRegistry registry = new JobRegistry(name);
        local = new LocalJobs(name, System::nanoTime, shown, new SerialExecutor("rumor-jobs"), log);
        publisher = new JobPublisher(host, name, keys.owned(), registry, local);
        // A wait must include the write that has just been acknowledged, which the watchers can still lack.
        Supplier<JobKeys> newest =
                () -> new JobKeys(new ShownKeys(keys.map().snapshot(), StagedKeys.NONE), clusterName);
        cluster = new ClusterJobs(new ClusterJobs.Parts(host, queries, registry), newest);
        restarts = new ReportedRestarts(local, registry);
        local.onChange(publisher::publish);
        registry.onOwnChange(() -> {
            local.load(registry.of(name), queries::self);
            publisher.publish();
        });
        keys.owned().observe(JobRegistry.PREFIX, registry);
        queries.serve(Question.Topic.JOBS, new JobAnswers(name, local, keys.watchers(), shown)::answer);
    }

    public LocalJobs local() {
        return local;
    }

    public ClusterJobs cluster() {
        return cluster;
    }

    public JobRestarts restarts() {
        return restarts;
    }

    /// Call this when the node has left the cluster, which deletes its entries.
    public void memberLeft() {
        publisher.close();
    }

    @Override
    public void close(String reason) {
        publisher.close();
        cluster.close();
    }
}
