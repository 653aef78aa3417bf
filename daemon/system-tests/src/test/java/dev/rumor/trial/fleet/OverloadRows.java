package dev.rumor.trial.fleet;

import dev.rumor.client.Wait;
import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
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
        List<Host> old = cluster.hosts();
        int count = Host.membersOf(old).size();
        for (int size : new int[] {count / 2, count - count / 2}) {
            Rack rack = cluster.addRack();
            for (int k = 0; k < size; k++) {
                rack.reserveMember();
            }
        }
        long start = System.nanoTime();
        return start(cluster, cluster.except(old), effort).unless(cluster.lossesSince(start, old));
    }

    private static Outcome start(Cluster cluster, List<Host> hosts, Effort effort)
            throws IOException, InterruptedException {
        String cores = Commands.allowedCores();
        try {
            cluster.useCores(effort.usesAllCores() ? cores : cores.split("[-,]")[0]);
            long first = System.nanoTime();
            long last = startTogether(hosts);
            return settle(cluster, last)
                    .labelled(effort.usesAllCores() ? "on all cores" : "on one core")
                    .and(Outcome.correct("the starts took " + Timing.text(Timing.seconds(last - first))))
                    .unless(protocolErrors(cluster));
        } finally {
            cluster.useCores(cores);
        }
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
