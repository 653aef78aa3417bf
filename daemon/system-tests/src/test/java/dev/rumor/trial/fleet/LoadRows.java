package dev.rumor.trial.fleet;

import dev.rumor.client.RumorClient;
import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/// Records that keep the connections or a disk busy.
final class LoadRows {

    private static final String TOPIC = "load";
    private static final List<byte[]> BATCH = Collections.nCopies(1_000, new byte[256]);
    private static final int BATCHES_IN_FLIGHT = 8;
    private static final Duration FLOOD = Duration.ofSeconds(15);
    private static final Duration STALL = Duration.ofSeconds(20);

    /// About 5 MB/s: the stalled daemon soon stops reading, but the logs of the others do not become full.
    private static final Duration STEADY_PAUSE = Duration.ofMillis(50);

    private static final Duration AFTERWARDS = Duration.ofSeconds(5);

    private LoadRows() {}

    static Outcome flood(Cluster cluster, Effort effort) throws InterruptedException {
        long start = System.nanoTime();
        Outcome load = broadcast(cluster.daemon(1), FLOOD, Duration.ZERO);
        Thread.sleep(AFTERWARDS);
        return cluster.lossesSince(start, cluster.hosts()).and(load);
    }

    static Outcome stalledDisk(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Daemon stalled = cluster.daemon(3);
        SystemFaults faults = SystemFaults.install(stalled);
        stalled.restart();
        cluster.recover();
        long start = System.nanoTime();
        Outcome load;
        Path cause = faults.begin(SystemFaults.Fault.HANGING_DISK);
        try (RumorClient client = stalled.connect()) {
            CompletableFuture<?> write = client.broadcastAsync(TOPIC, BATCH);
            load = broadcast(cluster.daemon(1), STALL, STEADY_PAUSE);
            if (write.state() == Future.State.SUCCESS) {
                throw new IOException(stalled.name + " has confirmed a record although its disk should stall");
            }
        } finally {
            Files.delete(cause);
        }
        Thread.sleep(AFTERWARDS);
        return cluster.lossesSince(start, cluster.hosts()).and(load);
    }

    /// Fails if the daemon refuses a record, because the load is then not the stated one.
    private static Outcome broadcast(Daemon daemon, Duration duration, Duration pause) throws InterruptedException {
        try (RumorClient client = daemon.connect()) {
            Queue<CompletableFuture<?>> pending = new ArrayDeque<>();
            long records = 0;
            long start = System.nanoTime();
            while (System.nanoTime() - start < duration.toNanos()) {
                pending.add(client.broadcastAsync(TOPIC, BATCH));
                records += BATCH.size();
                if (pending.size() == BATCHES_IN_FLIGHT) {
                    pending.remove().join();
                }
                Thread.sleep(pause);
            }
            pending.forEach(CompletableFuture::join);
            return Outcome.correct(String.format(Locale.ROOT, "%,.0f records/s", records / Timing.secondsSince(start)));
        }
    }
}
