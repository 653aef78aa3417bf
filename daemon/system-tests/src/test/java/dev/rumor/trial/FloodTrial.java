package dev.rumor.trial;

import dev.rumor.bench.Processes;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAccumulator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Each of three secured daemons gets broadcasts as fast as it accepts them. No member may lose a record, and each
/// record may cross each link only once.
@Command(name = "flood", description = "Check that publishers at full speed leave no member behind.")
final class FloodTrial implements Callable<Integer> {

    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);
    private static final int BATCH = 64;
    private static final double MAX_BYTES_PER_PAYLOAD_BYTE = 1.1;

    @Option(names = "--seconds", paramLabel = "S", description = "Duration of the flood (${DEFAULT-VALUE}).")
    private int seconds = 120;

    @Option(names = "--payload", paramLabel = "BYTES", description = "Size of each record (${DEFAULT-VALUE}).")
    private int payload = 1_024;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "A setting, such as retain-bytes=16MiB.")
    private Map<String, String> settings = new HashMap<>();

    @Option(names = "--launcher", paramLabel = "FILE", description = "Run the daemons of another build.")
    private Path launcher = Path.of("rumor");

    private final LongAccumulator longestWaitNanos = new LongAccumulator(Math::max, 0);

    @Override
    public Integer call() throws Exception {
        try (ScratchDirectory scratch = ScratchDirectory.of("flood");
                Processes processes =
                        new Processes(List.of(launcher.toAbsolutePath().toString()), scratch.path());
                ExecutorService threads = Executors.newCachedThreadPool()) {
            System.out.println(MachineDescription.of(scratch.path()));
            settings.putAll(Map.of("http", "127.0.0.1:0", "metrics-open", "true"));
            SecuredDaemons cluster = SecuredDaemons.start(processes, settings);
            List<Processes.Daemon> daemons = cluster.all();
            ConnectOptions options = new ConnectOptions(
                    CLIENT_TIMEOUT, Credentials.token(cluster.files().token()));
            List<Future<Long>> publishers = new ArrayList<>();
            for (Processes.Daemon daemon : daemons) {
                publishers.add(threads.submit(() -> publish(daemon, options)));
            }
            double fullest = 0;
            while (!publishers.stream().allMatch(Future::isDone)) {
                Thread.sleep(500);
                for (Processes.Daemon daemon : daemons) {
                    fullest = Math.max(fullest, metric(daemon, "rumor_disk_bytes"));
                }
            }
            List<Long> records = new ArrayList<>();
            for (Future<Long> publisher : publishers) {
                records.add(publisher.get());
            }
            System.out.printf("largest log: %.0f MiB%n", fullest / (1 << 20));
            return report(daemons, records) ? 0 : 1;
        }
    }

    /// Sends the flood, waits until all members have caught up, and returns the number of records.
    private long publish(Processes.Daemon daemon, ConnectOptions options) {
        List<byte[]> batch = Collections.nCopies(BATCH, new byte[payload]);
        try (RumorClient client = RumorClient.connect(daemon.address(), options)) {
            ArrayDeque<CompletableFuture<?>> pending = new ArrayDeque<>();
            long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
            long records = 0;
            for (; System.nanoTime() < end; records += BATCH) {
                long start = System.nanoTime();
                pending.add(client.broadcastAsync("flood", batch)
                        .thenRun(() -> longestWaitNanos.accumulate(System.nanoTime() - start)));
                while (!pending.isEmpty() && pending.peek().isDone()) {
                    pending.remove().join();
                }
            }
            pending.forEach(CompletableFuture::join);
            if (!client.broadcast("end", new byte[0], Wait.all(TestTimeout.LIMIT))
                    .reached()) {
                throw new IllegalStateException("a member has not caught up");
            }
            return records;
        }
    }

    private boolean report(List<Processes.Daemon> daemons, List<Long> records) throws IOException {
        long total = records.stream().mapToLong(each -> each).sum();
        double gaps = 0;
        double early = 0;
        double sent = 0;
        for (Processes.Daemon daemon : daemons) {
            gaps += metric(daemon, "rumor_log_gaps_total");
            early += metric(daemon, "rumor_log_trimmed_early_total");
            sent += metric(daemon, "rumor_frame_bytes_total", "direction=\"out\"");
        }
        double perByte = sent / total / payload / (daemons.size() - 1);
        System.out.printf("records/s: %,d; records of each publisher: %s%n", total / seconds, records);
        System.out.printf("longest wait for an acknowledgement: %.0f ms%n", longestWaitNanos.get() / 1e6);
        System.out.printf("gaps: %.0f; early deletions: %.0f%n", gaps, early);
        System.out.printf("bytes sent per payload byte and receiver: %.3f%n", perByte);
        return gaps == 0 && early == 0 && perByte <= MAX_BYTES_PER_PAYLOAD_BYTE;
    }

    /// Adds up the series of a metric that have these labels.
    ///
    /// @throws IOException if the daemon has no such series
    private static double metric(Processes.Daemon daemon, String name, String... labels) throws IOException {
        URI uri = URI.create("http://" + daemon.http().orElseThrow() + "/metrics");
        try (InputStream in = uri.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line ->
                            line.startsWith(name) && List.of(labels).stream().allMatch(line::contains))
                    .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .reduce(Double::sum)
                    .orElseThrow(() -> new IOException("the daemon has no metric " + name));
        }
    }
}
