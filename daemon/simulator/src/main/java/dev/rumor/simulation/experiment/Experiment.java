package dev.rumor.simulation.experiment;

import dev.rumor.simulation.RandomLoad;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.InvariantChecker;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.network.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// Runs an [ExperimentPlan] in three steps: it forms the cluster, broadcasts records and injects faults, and
/// then waits until all nodes have all records.
public final class Experiment {

    /// The maximum time until all nodes have all records, and until all nodes have joined.
    public static final Duration SETTLING_LIMIT = Duration.ofSeconds(60);

    private static final Duration STEP = Duration.ofSeconds(1);
    private static final Duration JOIN_INTERVAL = Duration.ofMillis(20);

    /// Enough for the nodes of an existing cluster to connect, raise the cluster version and exchange their reports.
    private static final Duration CONNECT_TIME = Duration.ofSeconds(8);

    /// Crashes occur between 10 % and 90 % of the duration.
    private static final double LAST_CRASH = 0.9;

    private static final long MIN_DOWN_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long MAX_DOWN_NANOS = Duration.ofSeconds(10).toNanos();

    public interface ProgressListener {

        /// Called very often, so it must be fast.
        default void progressed(ExperimentProgress progress) {}

        /// @param number number of the record in the order of the broadcasts, starting at 1
        default void recordReachedAllNodes(int number, long afterNanos) {}

        /// The cluster has formed, and the broadcasts begin.
        default void formed(Simulation simulation) {}
    }

    private final ExperimentPlan plan;
    private final ProgressListener listener;
    private final Simulation simulation;
    private final InvariantChecker checker;
    private final Statistics statistics;
    private final ProgressTracker progress;
    private final SplittableRandom random;
    private final Optional<ExperimentRollout> rollout;

    private Experiment(ExperimentPlan plan, Optional<ExperimentRollout.Plan> rolloutPlan, ProgressListener listener) {
        this.plan = plan;
        this.listener = listener;
        this.simulation = new Simulation(plan.simulationOptions());
        plan.detectAfter().ifPresent(simulation::useOracle);
        this.checker = InvariantChecker.of(simulation);
        this.statistics = new Statistics(
                simulation, plan, record -> listener.recordReachedAllNodes(record.number, record.allAfter()));
        simulation.observe(statistics);
        this.progress = new ProgressTracker(simulation, listener::progressed);
        simulation.observe(progress);
        this.random = new SplittableRandom(plan.seed() ^ 0x57ad7);
        this.rollout = rolloutPlan.map(each -> new ExperimentRollout(simulation, each, plan.payload()));
    }

    /// @throws Violation if an invariant is violated, or if the cluster does not form in time
    public static ExperimentResult run(ExperimentPlan plan, ProgressListener listener) {
        return run(plan, Optional.empty(), listener);
    }

    /// @throws ExperimentRollout.RefusedException if the rollout is invalid
    public static ExperimentResult run(
            ExperimentPlan plan, Optional<ExperimentRollout.Plan> rollout, ProgressListener listener) {
        return new Experiment(plan, rollout, listener).run();
    }

    private ExperimentResult run() {
        formCluster();
        rollout.ifPresent(ExperimentRollout::awaitReadiness);
        listener.formed(simulation);
        statistics.start();
        progress.begin(ExperimentProgress.Phase.BROADCASTING);
        Optional<ZoneTraffic> zones =
                plan.zones().isEmpty() ? Optional.empty() : Optional.of(ZoneTraffic.of(simulation));
        rollout.ifPresent(ExperimentRollout::start);
        schedulePartitions();
        int crashes = scheduleCrashes();
        broadcastRecords();
        progress.begin(ExperimentProgress.Phase.SETTLING);
        long settledNanos = awaitAllRecords();
        return statistics.result(
                settledNanos,
                crashes,
                checker.checks(),
                rollout.map(ExperimentRollout::result),
                zones.map(ZoneTraffic::result).orElse(List.of()));
    }

    private void formCluster() {
        simulation.start(JOIN_INTERVAL);
        simulation.run(CONNECT_TIME);
        if (!plan.isJoining()) {
            return;
        }
        Duration joinTime = JOIN_INTERVAL.multipliedBy(plan.nodes());
        simulation.run(joinTime);
        while (!isFormed()) {
            Violation.unless(
                    simulation.now() < joinTime.plus(SETTLING_LIMIT).toNanos(),
                    "%d s after the start of the last node, some nodes have not joined",
                    SETTLING_LIMIT.toSeconds());
            simulation.run(STEP);
        }
    }

    private boolean isFormed() {
        return simulation.hosts().stream()
                .allMatch(host -> host.isUp()
                        && host.status().members().size() == plan.nodes()
                        && host.status().members().stream()
                                .allMatch(each -> each.member().isActive()));
    }

    private void schedulePartitions() {
        for (ExperimentPlan.Span span : plan.partitions()) {
            simulation.scheduleAfter(
                    span.from(),
                    () -> simulation.partition(
                            Partition.Shape.HALVES.create(plan.nodes(), random), "partition into halves"));
            simulation.scheduleAfter(span.to(), simulation::healPartition);
        }
    }

    /// @return the number of nodes that will crash
    private int scheduleCrashes() {
        int count = (int) Math.round(plan.crashShare() * plan.nodes());
        int[] shuffled = Partition.Shape.shuffledPlaces(plan.nodes(), random);
        long duration = plan.duration().toNanos();
        for (int k = 0; k < count; k++) {
            SimulatedHost host = simulation.host(shuffled[k]);
            long earliest = (long) (duration * (1 - LAST_CRASH));
            long crashAt = earliest + random.nextLong(Math.max(1, (long) (duration * LAST_CRASH) - earliest));
            long downNanos = random.nextLong(MIN_DOWN_NANOS, MAX_DOWN_NANOS);
            simulation.scheduleAfter(Duration.ofNanos(crashAt), host::kill);
            simulation.scheduleAfter(Duration.ofNanos(crashAt + downNanos), host::start);
        }
        return count;
    }

    private void broadcastRecords() {
        long startedAt = simulation.now();
        RandomLoad.start(simulation, plan.rate(), plan.payload(), plan.quorum(), plan.duration());
        for (int period = 1; period <= Statistics.PERIODS; period++) {
            long end = startedAt + period * statistics.periodNanos();
            simulation.run(Duration.ofNanos(end - simulation.now()));
            statistics.endPeriod();
        }
    }

    /// @return the time until all nodes had stored all acknowledged records, or -1 if the limit was exceeded
    private long awaitAllRecords() {
        long startedAt = simulation.now();
        while (!haveAllNodesAllRecords()) {
            if (simulation.now() - startedAt >= SETTLING_LIMIT.toNanos()) {
                return -1;
            }
            simulation.run(STEP);
        }
        return simulation.now() - startedAt;
    }

    /// Also checks the disks, because a node can crash before a received record is durable.
    private boolean haveAllNodesAllRecords() {
        return statistics.haveAcknowledgedRecordsReachedAll()
                && simulation.hosts().stream().allMatch(host -> host.isUp() && statistics.hasAllRecords(host.disk()));
    }
}
