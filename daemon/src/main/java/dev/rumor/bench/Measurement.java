package dev.rumor.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.HdrHistogram.Histogram;

/// Puts loads on one cluster and measures them. The calling thread broadcasts all records.
public final class Measurement {

    /// How long the thread sleeps when no more records may be sent. The cluster delivers only a small part of
    /// the window in this time, so it is never idle.
    private static final long PAUSE_NANOS = 100_000;

    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(60);
    private static final double SECOND = 1e9;
    private static final double MILLI = 1e6;
    private static final double MICRO = 1e3;

    private final BenchPlan plan;
    private final BenchCluster cluster;
    private final DeliveryChecker deliveries;
    private final Random random = new Random(1);
    private BiConsumer<Integer, byte[]> sender;
    private long records;
    private boolean hasWindow = true;

    public Measurement(BenchPlan plan, BenchCluster cluster, DeliveryChecker deliveries) {
        this.plan = plan;
        this.cluster = cluster;
        this.deliveries = deliveries;
        this.sender = cluster::broadcast;
    }

    /// Lets a flood send as long as [BenchCluster#broadcast] returns. Only for a cluster that slows down its senders.
    /// Gaps are then allowed, because a full log drops the records that only a slow minority or subscriber lacks.
    public void removeWindow() {
        hasWindow = false;
        deliveries.allowGaps();
    }

    /// Returns when every member has received every record.
    ///
    /// @throws DeliveryException if a record was lost, duplicated or delivered out of order
    public Map<Metric, Double> run(LoadType load) throws IOException, InterruptedException {
        return switch (load) {
            case PACED -> measurePaced();
            case QUIET -> measureQuiet();
            case FLOOD -> measureFlood();
            case CATCH_UP -> measureCatchUp();
            case KEYS, IDLE, HTTP -> throw new IllegalArgumentException(load + " does not run on all clusters");
        };
    }

    /// @param send how to send a record: as a broadcast, or as the value of a key
    Map<Metric, Double> measureKeys(BiConsumer<Integer, byte[]> send) throws InterruptedException {
        sender = send;
        Map<Metric, Double> paced = measurePaced();
        return new EnumMap<>(Map.of(
                Metric.KEY_P50, paced.get(Metric.P50),
                Metric.KEY_P99, paced.get(Metric.P99),
                Metric.KEY_CPU, paced.get(Metric.CPU)));
    }

    private Map<Metric, Double> measurePaced() throws InterruptedException {
        deliveries.resetDeliveryNanos();
        broadcastPaced(plan.warmUp(), false);
        long recordsBefore = records;
        ResourceUsage before = ResourceUsage.now(cluster, deliveries);
        broadcastPaced(plan.duration(), true);
        ResourceUsage used = ResourceUsage.now(cluster, deliveries).since(before);
        long sent = records - recordsBefore;
        awaitDeliveries();
        Histogram nanos = deliveries.deliveryNanos();
        return new EnumMap<>(Map.of(
                Metric.RECORDS, sent * SECOND / used.nanos(),
                Metric.P50, nanos.getValueAtPercentile(50) / MILLI,
                Metric.P99, nanos.getValueAtPercentile(99) / MILLI,
                Metric.MAX, nanos.getMaxValue() / MILLI,
                Metric.CPU, used.cpuPercent()));
    }

    /// Each member first broadcasts one record, because a cluster with empty logs has less to compare.
    private Map<Metric, Double> measureQuiet() throws IOException, InterruptedException {
        for (int member = 0; member < plan.nodes(); member++) {
            broadcast(member, 0);
        }
        awaitDeliveries();
        Thread.sleep(plan.warmUp());
        ResourceUsage before = ResourceUsage.now(cluster, deliveries);
        Thread.sleep(plan.duration());
        ResourceUsage used = ResourceUsage.now(cluster, deliveries).since(before);
        return Map.of(
                Metric.QUIET_CPU,
                used.cpuPercent(),
                Metric.QUIET_MEMORY,
                IdleDaemon.residentBytes(ProcessHandle.current().pid()));
    }

    private Map<Metric, Double> measureFlood() throws InterruptedException {
        ResourceUsage start = ResourceUsage.now(cluster, deliveries);
        broadcastFlood(plan.warmUp());
        ResourceUsage before = ResourceUsage.now(cluster, deliveries);
        broadcastFlood(plan.duration());
        ResourceUsage used = ResourceUsage.now(cluster, deliveries).since(before);
        awaitDeliveries();
        // Records are sent before they are delivered, so the bytes per delivery are correct only for the whole flood.
        ResourceUsage whole = ResourceUsage.now(cluster, deliveries).since(start);
        double delivered = used.delivered();
        return new EnumMap<>(Map.of(
                Metric.DELIVERIES, delivered * SECOND / used.nanos(),
                Metric.CPU_PER_DELIVERY, used.cpuNanos() / MICRO / delivered,
                Metric.ALLOCATED,
                        plan.processes() && !cluster.processes().isEmpty() ? Double.NaN : used.allocated() / delivered,
                Metric.SENT, whole.sentBytes() / whole.delivered() / plan.payload()));
    }

    private Map<Metric, Double> measureCatchUp() throws InterruptedException {
        while (records < plan.backlog()) {
            fillWindow(plan.backlog() - records);
        }
        awaitDeliveries();
        double before = measurePaced().get(Metric.P99);
        deliveries.resetDeliveryNanos();
        long missing = records;
        FutureTask<Long> joining = new FutureTask<>(() -> {
            long start = System.nanoTime();
            cluster.addMember(missing);
            return System.nanoTime() - start;
        });
        Thread.ofPlatform().daemon().start(joining);
        do {
            broadcastPaced(Duration.ofSeconds(1).dividedBy(plan.rate()), true);
        } while (!joining.isDone());
        awaitDeliveries();
        if (joining.state() == Future.State.FAILED) {
            throw new DeliveryException(
                    "the new member has failed: " + joining.exceptionNow().getMessage());
        }
        return Map.of(
                Metric.CATCH_UP,
                joining.resultNow() / SECOND,
                Metric.P99_BEFORE,
                before,
                Metric.P99_DURING,
                deliveries.deliveryNanos().getValueAtPercentile(99) / MILLI);
    }

    /// Broadcasts at the planned rate, or as fast as the cluster delivers if that is less.
    private void broadcastPaced(Duration duration, boolean timed) throws InterruptedException {
        long interval = (long) (SECOND / plan.rate());
        long due = System.nanoTime();
        long end = due + duration.toNanos();
        for (long now = due; now - end < 0; now = System.nanoTime()) {
            if (due - now > 0) {
                pause(Math.min(due, end) - now);
            } else if (room() <= 0) {
                pause(PAUSE_NANOS);
            } else {
                broadcast(random.nextInt(plan.nodes()), timed ? now : 0);
                due += interval;
            }
        }
    }

    /// Broadcasts as fast as the cluster delivers, from each member in turn.
    private void broadcastFlood(Duration duration) throws InterruptedException {
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - end < 0) {
            if (hasWindow) {
                fillWindow(Long.MAX_VALUE);
            } else {
                broadcast((int) (records % plan.nodes()), 0);
            }
        }
    }

    private void fillWindow(long maxRecords) throws InterruptedException {
        for (long room = Math.min(room(), maxRecords); room > 0; room--) {
            broadcast((int) (records % plan.nodes()), 0);
        }
        pause(PAUSE_NANOS);
    }

    private void broadcast(int member, long nanos) {
        sender.accept(member, deliveries.nextRecord(member, plan.payload(), nanos));
        records++;
    }

    /// The number of records that may be sent now.
    private long room() {
        return plan.window() - deliveries.outstanding() / plan.nodes();
    }

    private void awaitDeliveries() throws InterruptedException {
        long changed = System.nanoTime();
        long before = -1;
        for (long left = deliveries.outstanding(); left != 0; left = deliveries.outstanding()) {
            if (left != before) {
                before = left;
                changed = System.nanoTime();
            } else if (System.nanoTime() - changed > DELIVERY_TIMEOUT.toNanos()) {
                throw new DeliveryException(deliveries.missing() + " within " + DELIVERY_TIMEOUT.toSeconds() + " s");
            }
            pause(PAUSE_NANOS);
        }
        deliveries.check();
    }

    private void pause(long nanos) throws InterruptedException {
        deliveries.check();
        LockSupport.parkNanos(nanos);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
