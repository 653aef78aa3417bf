package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RumorClient;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Measures how much a member that catches up delays new records. One secured daemon of three is stopped (SIGSTOP)
/// while many records are broadcast, and then continues. At the same time, clients of the other two broadcast at a
/// constant rate, and a node in this process measures the time until it receives these records.
@Command(name = "catch-up", description = "Measure how much a member that catches up delays new records.")
final class CatchUpTrial implements Callable<Integer> {

    private static final Duration SETTLING_TIME = Duration.ofSeconds(3);
    private static final String LIVE = "live";

    @Option(
            names = "--records",
            paramLabel = "N",
            description = "Records of 100 bytes that the member misses (${DEFAULT-VALUE}).")
    private int records = 1_000_000;

    @Option(names = "--rate", paramLabel = "N", description = "Records broadcast per second (${DEFAULT-VALUE}).")
    private int rate = 500;

    @Option(names = "--rounds", paramLabel = "N", description = "Number of measured rounds (${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "Duration of the measurement before the catch-up (${DEFAULT-VALUE}).")
    private int seconds = 8;

    @Option(
            names = "--isolate",
            paramLabel = "DIR",
            description = "Treat the member like one on another host: it stores its data in DIR, for example"
                    + " /dev/shm, and gets only unused CPU time.")
    private Path isolated;

    @Option(names = "--launcher", paramLabel = "FILE", description = "Run the daemons of another build.")
    private Path launcher;

    @Spec
    private CommandSpec spec;

    private record Round(Latencies before, Latencies during) {}

    private volatile Latencies current = new Latencies();

    @Override
    public Integer call() throws Exception {
        PrintWriter out = spec.commandLine().getOut();
        try (ScratchDirectory scratch = ScratchDirectory.of("catch-up");
                ScratchDirectory other = isolated == null
                        ? null
                        : new ScratchDirectory(Files.createTempDirectory(isolated, "catch-up-"));
                Daemons daemons = start(scratch.path(), other);
                Rumor probe = probe(scratch.path(), daemons);
                SteadyTraffic _ = new SteadyTraffic(daemons.all().subList(0, 2), rate)) {
            out.println(MachineDescription.of(scratch.path()));
            if (other != null) {
                daemons.all().getLast().useOnlyIdleCpu();
            }
            probe.subscribe(this::measure);
            runRound(daemons, probe, out);
            out.println("end of the warm-up; the following rounds are measured");
            List<Round> measured = new ArrayList<>();
            for (int k = 0; k < rounds; k++) {
                measured.add(runRound(daemons, probe, out));
            }
            out.println("all rounds");
            double before = print("before", measured.stream().map(Round::before), out);
            double during = print("during", measured.stream().map(Round::during), out);
            out.printf("p99 during the catch-up / p99 before: %.2f%n", during / before);
            return during <= 2 * before ? 0 : 1;
        }
    }

    /// @param other the directory for an isolated member, or null
    private Daemons start(Path directory, ScratchDirectory other) throws IOException {
        if (other != null) {
            Files.createSymbolicLink(directory.resolve("n3"), other.path());
        }
        AdminFiles files = AdminFiles.create(directory);
        Daemons daemons = Daemons.of(
                directory,
                3,
                "--retain-bytes=8GiB",
                "--secret-file=" + files.secret(),
                "--access-file=" + files.access());
        daemons.all().forEach(each -> each.withToken(files.token()).withLauncher(launcher));
        return daemons.withOptimizingCompiler().start();
    }

    private static Rumor probe(Path directory, Daemons daemons) throws IOException {
        String seeds = daemons.all().stream().map(DaemonProcess::address).collect(Collectors.joining(","));
        String data = directory.resolve("probe").toString();
        return Rumor.start(Config.of(Map.of(
                "name",
                "probe",
                "listen",
                "127.0.0.1:0",
                "seeds",
                seeds,
                "data-dir",
                data,
                "secret-file",
                directory.resolve("secret").toString(),
                "retain-bytes",
                "8GiB")));
    }

    private void measure(ReceivedRecord record) {
        if (record.topic().equals(LIVE)) {
            current.add(System.nanoTime() - ByteBuffer.wrap(record.payload()).getLong());
        }
    }

    private Round runRound(Daemons daemons, Rumor probe, PrintWriter out) throws InterruptedException {
        DaemonProcess first = daemons.all().getFirst();
        DaemonProcess stopped = daemons.all().getLast();
        stopped.signal("STOP");
        try (RumorClient client = first.client()) {
            LoadGenerator.broadcast(client, records, 100);
        }
        long recordCount = first.records();
        await("all records on the other nodes")
                .until(() -> probe.status().records() >= recordCount
                        && daemons.all().get(1).records() >= recordCount);
        Thread.sleep(SETTLING_TIME);

        Round round = new Round(new Latencies(), new Latencies());
        current = round.before;
        Thread.sleep(Duration.ofSeconds(seconds));
        current = round.during;
        long continuedAt = System.nanoTime();
        stopped.signal("CONT");
        await("all records on the stopped node")
                .pollInterval(Duration.ofMillis(100))
                .until(() -> stopped.records() >= recordCount);
        current = new Latencies();
        out.printf("caught up on %,d records in %.1f s%n", records, (System.nanoTime() - continuedAt) / 1e9);
        print("before", Stream.of(round.before), out);
        print("during", Stream.of(round.during), out);
        return round;
    }

    /// @return the 99th percentile in ms
    private static double print(String title, Stream<Latencies> parts, PrintWriter out) {
        Latencies all = Latencies.merge(parts.toList());
        out.printf(
                "%8s: %,d delivered, p50 %.2f ms, p99 %.2f ms%n",
                title, all.count(), all.quantileMillis(0.5), all.quantileMillis(0.99));
        out.flush();
        return all.quantileMillis(0.99);
    }

    /// Broadcasts the current time at a constant rate, alternately through each daemon.
    private static final class SteadyTraffic implements AutoCloseable {

        private final List<RumorClient> clients;
        private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
        private int nextClient;

        SteadyTraffic(List<DaemonProcess> daemons, int perSecond) {
            clients = daemons.stream().map(DaemonProcess::client).toList();
            scheduler.scheduleAtFixedRate(this::tick, 0, 1_000_000_000L / perSecond, TimeUnit.NANOSECONDS);
        }

        private void tick() {
            byte[] payload = ByteBuffer.allocate(100).putLong(System.nanoTime()).array();
            clients.get(nextClient++ % clients.size()).broadcastAsync(LIVE, List.of(payload));
        }

        @Override
        public void close() {
            scheduler.shutdownNow();
            clients.forEach(RumorClient::close);
        }
    }
}
