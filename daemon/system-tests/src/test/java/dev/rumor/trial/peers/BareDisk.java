package dev.rumor.trial.peers;

import dev.rumor.bench.BenchPlan;
import dev.rumor.bench.LoadType;
import dev.rumor.bench.Metric;
import dev.rumor.storage.log.SyncedWrites;
import dev.rumor.trial.ScratchDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/// Writes the payloads of a load to the disk, without a network and without a protocol.
final class BareDisk {

    private static final int GROUP_BYTES = 1 << 20;

    private BareDisk() {}

    static Map<Metric, Double> measure(BenchPlan plan) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.of("disk")) {
            return plan.loads().contains(LoadType.FLOOD) ? flood(plan, scratch.path()) : paced(plan, scratch.path());
        }
    }

    /// Each member appends large groups to its own file. The copy of the origin is not a delivery.
    private static Map<Metric, Double> flood(BenchPlan plan, Path directory) throws InterruptedException {
        long start = System.nanoTime();
        Callable<Long> member = () -> SyncedWrites.repeat(directory, GROUP_BYTES, plan.duration()) * GROUP_BYTES;
        try (ExecutorService threads = Executors.newFixedThreadPool(plan.nodes())) {
            double bytes = threads.invokeAll(Collections.nCopies(plan.nodes(), member)).stream()
                    .mapToLong(Future::resultNow)
                    .sum();
            double deliveries = bytes / plan.payload() * (plan.nodes() - 1) / plan.nodes();
            return Map.of(Metric.DELIVERIES, deliveries * 1e9 / (System.nanoTime() - start));
        }
    }

    /// The time for one write and its fdatasync.
    private static Map<Metric, Double> paced(BenchPlan plan, Path directory) throws IOException {
        Histogram nanos = new Histogram(3);
        try (FileChannel file =
                FileChannel.open(Files.createTempFile(directory, "paced", ""), StandardOpenOption.APPEND)) {
            ByteBuffer record = ByteBuffer.allocateDirect(plan.payload());
            while (nanos.getTotalCount() < plan.rate() * plan.duration().toSeconds()) {
                LockSupport.parkNanos(1_000_000_000L / plan.rate());
                long start = System.nanoTime();
                file.write(record.clear());
                file.force(false);
                nanos.recordValue(System.nanoTime() - start);
            }
        }
        return Map.of(
                Metric.P50, nanos.getValueAtPercentile(50) / 1e6, Metric.P99, nanos.getValueAtPercentile(99) / 1e6);
    }
}
