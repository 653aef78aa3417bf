package dev.rumor.trial;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import dev.rumor.storage.log.SyncedWrites;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Measures how many records per second one daemon acknowledges, and how many records share an fsync. Each
/// client waits for an acknowledgement before it sends the next record. For comparison, it also measures how
/// often the disk alone can write and sync a record, and how many requests bare Netty can answer.
@Command(
        name = "throughput",
        description =
                "Measure the acknowledged records per second and per fsync of one daemon, and the rate of the disk"
                        + " alone.")
final class ThroughputTrial implements Callable<Integer> {

    private static final int RECORD_BYTES = 100;
    private static final int WARM_UP_ROUNDS = 6;

    @Option(
            names = "--clients",
            split = ",",
            paramLabel = "N",
            description = "Numbers of concurrent clients (1,16,256).")
    private List<Integer> clients = List.of(1, 16, 256);

    @Option(names = "--rounds", paramLabel = "N", description = "Number of rounds (${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--seconds", paramLabel = "S", description = "Duration of each measurement (${DEFAULT-VALUE}).")
    private int seconds = 5;

    @Spec
    private CommandSpec spec;

    private URI metrics;

    /// @param fsyncs per second
    private record Sample(double recordsPerSecond, double fsyncs, Latencies latencies) {
        double recordsPerFsync() {
            return recordsPerSecond / fsyncs;
        }
    }

    @Override
    public Integer call() throws Exception {
        List<Integer> ports = DaemonProcess.freePorts(2);
        String http = "127.0.0.1:" + ports.get(1);
        metrics = URI.create("http://" + http + "/metrics");
        try (ScratchDirectory scratch = ScratchDirectory.of("throughput");
                DaemonProcess daemon =
                        new DaemonProcess(scratch.path(), "n1", ports.get(0), List.of(), "--http", http)) {
            PrintWriter out = spec.commandLine().getOut();
            out.println(MachineDescription.of(scratch.path()));
            out.println(rounds + " rounds of " + seconds + " s each; medians, with minimum and maximum");
            daemon.withOptimizingCompiler().start().awaitReady();
            measure(daemon, scratch.path(), out);
        }
        return 0;
    }

    private void measure(DaemonProcess daemon, Path directory, PrintWriter out) throws Exception {
        double[] diskRates = new double[rounds];
        List<List<Sample>> samples =
                clients.stream().<List<Sample>>map(each -> new ArrayList<>()).toList();
        double[] nettyRates = new double[rounds];
        for (int k = 0; k < WARM_UP_ROUNDS; k++) {
            for (int count : clients) {
                load(daemon, count);
            }
        }
        nettyRate();
        for (int round = 0; round < rounds; round++) {
            nettyRates[round] = nettyRate();
            diskRates[round] =
                    (double) SyncedWrites.repeat(directory, RECORD_BYTES, Duration.ofSeconds(seconds)) / seconds;
            for (int k = 0; k < clients.size(); k++) {
                samples.get(k).add(load(daemon, clients.get(k)));
            }
        }
        out.println("bare Netty, " + clients.getLast() + " clients: "
                + MedianAndRange.of(nettyRates).text("%,.0f") + " replies/s");
        print(out, diskRates, samples);
    }

    private double nettyRate() throws Exception {
        try (EchoServer server = new EchoServer()) {
            return server.measure(clients.getLast(), RECORD_BYTES, Duration.ofSeconds(seconds));
        }
    }

    private void print(PrintWriter out, double[] diskRates, List<List<Sample>> samples) {
        out.println("disk without the daemon, write of " + RECORD_BYTES + " bytes and fdatasync: "
                + MedianAndRange.of(diskRates).text("%,.0f") + " /s");
        double singleClientRate = MedianAndRange.of(rates(samples.getFirst())).median();
        for (int k = 0; k < clients.size(); k++) {
            List<Sample> clientSamples = samples.get(k);
            Latencies all = Latencies.merge(
                    clientSamples.stream().map(Sample::latencies).toList());
            out.printf(
                    "%3d clients: %s records/s, %.1f times one client's; %s per fsync; p50 %.2f ms, p99 %.2f ms%n",
                    clients.get(k),
                    MedianAndRange.of(rates(clientSamples)).text("%,.0f"),
                    MedianAndRange.of(rates(clientSamples)).median() / singleClientRate,
                    MedianAndRange.of(clientSamples.stream()
                                    .mapToDouble(Sample::recordsPerFsync)
                                    .toArray())
                            .text("%.1f"),
                    all.quantileMillis(0.5),
                    all.quantileMillis(0.99));
        }
    }

    private static double[] rates(List<Sample> samples) {
        return samples.stream().mapToDouble(Sample::recordsPerSecond).toArray();
    }

    private Sample load(DaemonProcess daemon, int count) throws Exception {
        List<WaitingClient> waitingClients = IntStream.range(0, count)
                .mapToObj(
                        k -> new WaitingClient(RumorClient.connect(Address.parse(daemon.address()), TestTimeout.LIMIT)))
                .toList();
        long fsyncsBefore = fsyncs();
        long start = System.nanoTime();
        List<Thread> threads = waitingClients.stream()
                .map(each -> Thread.ofPlatform().start(each::run))
                .toList();
        Thread.sleep(Duration.ofSeconds(seconds));
        waitingClients.forEach(each -> each.isStopped = true);
        double elapsed = (System.nanoTime() - start) / 1e9;
        long fsyncCount = fsyncs() - fsyncsBefore;
        for (Thread each : threads) {
            each.join();
        }
        waitingClients.forEach(each -> each.client.close());
        Latencies latencies = Latencies.merge(
                waitingClients.stream().map(each -> each.latencies).toList());
        return new Sample(latencies.count() / elapsed, fsyncCount / elapsed, latencies);
    }

    /// The number of times that the daemon has synced its log since its start.
    private long fsyncs() throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(metrics).build(), BodyHandlers.ofLines())
                    .body()
                    .filter(line -> line.startsWith("rumor_log_sync_seconds_count"))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /// Sends the next record when the last one is acknowledged.
    private static final class WaitingClient {

        private static final byte[] RECORD = new byte[RECORD_BYTES];

        private final RumorClient client;
        private final Latencies latencies = new Latencies();
        private volatile boolean isStopped;

        WaitingClient(RumorClient client) {
            this.client = client;
        }

        void run() {
            while (!isStopped) {
                long sentAt = System.nanoTime();
                client.broadcast("", RECORD);
                latencies.add(System.nanoTime() - sentAt);
            }
        }
    }
}
