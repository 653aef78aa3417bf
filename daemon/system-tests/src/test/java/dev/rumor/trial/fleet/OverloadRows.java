package dev.rumor.trial.fleet;

import dev.rumor.client.Wait;
import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;

/// Many members start at the same time. By default, all hosts share one core.
@NullMarked
final class OverloadRows {

    /// A member that starts lists the others for 15 seconds, even if it has not reached them.
    private static final Duration STABLE = Duration.ofSeconds(20);

    /// Far above the target, so that a slow machine shows when the overload ends.
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private OverloadRows() {}

    static Outcome massStart(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        cluster.kill();
        return start(cluster, cluster.hosts(), effort);
    }

    static Outcome massJoin(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        return join(cluster, Host.membersOf(cluster.hosts()).size(), 2, effort);
    }

    static Outcome massGrowth(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        return join(
                cluster, effort.fleetSize() - Host.membersOf(cluster.hosts()).size(), 4, effort);
    }

    private static Outcome join(Cluster cluster, int members, int racks, Effort effort)
            throws IOException, InterruptedException {
        List<Host> old = cluster.hosts();
        for (int number = 0; number < racks; number++) {
            Rack rack = cluster.addRack();
            for (int k = 0; k < (members + number) / racks; k++) {
                rack.reserveMember();
            }
        }
        long start = System.nanoTime();
        return start(cluster, cluster.except(old), effort).unless(cluster.lossesSince(start, old));
    }

    private static Outcome start(Cluster cluster, List<Host> hosts, Effort effort)
            throws IOException, InterruptedException {
        if (effort.usesAllCores()) {
            return start(cluster, hosts, "on all cores");
        }
        String cores = Commands.allowedCores();
        try {
            cluster.useCores(cores.split("[-,]")[0]);
            return start(cluster, hosts, "on one core");
        } finally {
            cluster.useCores(cores);
        }
    }

    private static Outcome start(Cluster cluster, List<Host> hosts, String label)
            throws IOException, InterruptedException {
        Cost before = Cost.of(cluster.hosts());
        long first = System.nanoTime();
        long last = startTogether(hosts);
        return settle(cluster, last)
                .labelled(label)
                .and(Outcome.correct("the starts took " + Timing.text(Timing.seconds(last - first))))
                .and(cost(Cost.of(cluster.hosts()).minus(before)))
                .unless(protocolErrors(cluster));
    }

    private static Outcome cost(Cost cost) {
        return Outcome.correct(
                String.format(Locale.ROOT, "%.0f MB, %.0f s of CPU time", cost.kilobytes() / 1e3, cost.cpuSeconds()));
    }

    /// Returns the time of the last start.
    private static long startTogether(List<Host> hosts) throws IOException, InterruptedException {
        List<Callable<Long>> starts = hosts.stream()
                .<Callable<Long>>map(host -> () -> {
                    host.start();
                    return host.lastStart();
                })
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            long last = Long.MIN_VALUE;
            for (Future<Long> each : threads.invokeAll(starts)) {
                last = Math.max(last, each.get());
            }
            return last;
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause().getMessage(), failure);
        }
    }

    /// The cluster is stable when all members list each other, no answer changes any more, and all store a write.
    private static Outcome settle(Cluster cluster, long lastStart) throws IOException, InterruptedException {
        Set<String> all = Host.membersOf(cluster.hosts());
        cluster.awaitAgreement(Duration.ZERO, LIMIT);
        try (Writes writes = new Writes(cluster.daemon(5), List.of())) {
            writes.nanosUntilConfirmed(Wait.all(Timing.LIMIT));
        }
        long confirmed = System.nanoTime();
        cluster.awaitAgreement(STABLE, LIMIT);
        double seconds = Timing.seconds(Math.max(confirmed, cluster.views.lastChange(all)) - lastStart);
        return Outcome.correct("stable after " + Timing.text(seconds), seconds);
    }

    private static Outcome protocolErrors(Cluster cluster) throws IOException {
        for (Host host : cluster.hosts()) {
            if (Files.readString(host.log()).contains("protocol error")) {
                return Outcome.wrong(host.name + " has logged a protocol error");
            }
        }
        return Outcome.correct("no protocol error");
    }
}
