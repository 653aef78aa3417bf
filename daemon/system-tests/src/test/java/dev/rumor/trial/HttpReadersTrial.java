package dev.rumor.trial;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Measures the latency of broadcasts to one daemon, first without other clients, and then while many HTTP
/// clients receive the records and the metrics are read every second. Some of the clients never read. All others
/// must receive every record once and in order.
@Command(
        name = "http-readers",
        description = "Measure the latency and memory of a daemon with many HTTP clients, some of which do not read.")
public final class HttpReadersTrial implements Callable<Integer> {

    @Option(names = "--readers", paramLabel = "N", description = "Number of HTTP clients (${DEFAULT-VALUE}).")
    private int readers = 50;

    @Option(
            names = "--idle",
            paramLabel = "N",
            description = "Number of these clients that never read (${DEFAULT-VALUE}).")
    private int idle = 5;

    @Option(names = "--rate", paramLabel = "N", description = "Records broadcast per second (${DEFAULT-VALUE}).")
    private int rate = 200;

    @Option(names = "--bytes", paramLabel = "N", description = "Size of a record (${DEFAULT-VALUE}).")
    private int bytes = 1_000;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "Duration of each of the two measurements (${DEFAULT-VALUE}).")
    private int seconds = 30;

    @Spec
    private CommandSpec spec;

    private PrintWriter out;

    /// @param seconds the actual duration
    private record Load(Latencies latencies, double seconds) {}

    @Override
    public Integer call() throws Exception {
        out = spec.commandLine().getOut();
        List<Integer> ports = DaemonProcess.freePorts(2);
        String http = "127.0.0.1:" + ports.get(1);
        try (ScratchDirectory scratch = ScratchDirectory.of("http-readers");
                DaemonProcess daemon =
                        new DaemonProcess(scratch.path(), "n1", ports.get(0), List.of(), "--http", http)) {
            out.println(MachineDescription.of(scratch.path()));
            out.printf(
                    "a daemon with a heap of 320 MiB, %d records of %,d bytes a second, one at a time, %d s each%n",
                    rate, bytes, seconds);
            daemon.start().awaitReady();
            broadcast(daemon, Math.min(10, seconds));
            print("without readers", broadcast(daemon, seconds), daemon);
            return measureWithReaders(daemon, ports.get(1)) ? 0 : 1;
        }
    }

    private boolean measureWithReaders(DaemonProcess daemon, int port) throws Exception {
        List<StreamReader> streams = new ArrayList<>();
        long before = daemon.records();
        try (Scraper scraper = new Scraper(port)) {
            for (int k = 0; k < readers; k++) {
                streams.add(new StreamReader(port, k >= idle));
            }
            print("with " + readers + " readers", broadcast(daemon, seconds), daemon);
            long newRecords = daemon.records() - before;
            boolean isComplete = true;
            for (StreamReader each : streams.subList(idle, readers)) {
                isComplete &= each.awaitAll(newRecords);
            }
            out.printf(
                    "the %d clients that read %s all %,d records once and in order%n",
                    readers - idle, isComplete ? "received" : "DID NOT receive", newRecords);
            out.println("for each of the " + idle + " clients that never read, the daemon keeps one chunk in memory");
            Latencies scrapes = scraper.latencies();
            out.printf(
                    "%d scrapes, p50 %.1f ms, longest %.1f ms%n",
                    scrapes.count(), scrapes.quantileMillis(.5), scrapes.quantileMillis(1));
            out.printf("resident now %d MiB%n", daemon.residentBytes() >> 20);
            return isComplete;
        } finally {
            for (StreamReader each : streams) {
                each.close();
            }
        }
    }

    private void print(String title, Load load, DaemonProcess daemon) {
        Latencies latencies = load.latencies;
        out.printf(
                "%16s: %,d acknowledged (%.0f/s), p50 %.2f ms, p99 %.2f ms, longest %.1f ms; resident %d MiB%n",
                title,
                latencies.count(),
                latencies.count() / load.seconds,
                latencies.quantileMillis(.5),
                latencies.quantileMillis(.99),
                latencies.quantileMillis(1),
                daemon.residentBytes() >> 20);
        out.flush();
    }

    /// Measures from the scheduled time of each record, so that delays are not hidden.
    private Load broadcast(DaemonProcess daemon, int forSeconds) {
        Latencies latencies = new Latencies();
        long start = System.nanoTime();
        byte[] payload = "x".repeat(bytes).getBytes(StandardCharsets.US_ASCII);
        try (RumorClient client = daemon.client()) {
            long pause = 1_000_000_000L / rate;
            for (long k = 0; k < (long) rate * forSeconds; k++) {
                long scheduledAt = start + k * pause;
                LockSupport.parkNanos(scheduledAt - System.nanoTime());
                client.broadcast("load", payload);
                latencies.add(System.nanoTime() - scheduledAt);
            }
        }
        return new Load(latencies, (System.nanoTime() - start) / 1e9);
    }

    /// Requests the metrics every second.
    private static final class Scraper implements AutoCloseable {

        private final HttpClient client = HttpClient.newHttpClient();
        private final HttpRequest scrape;
        private final Latencies latencies = new Latencies();
        private final Thread thread = Thread.ofVirtual().unstarted(this::run);

        Scraper(int port) {
            scrape = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
                    .build();
            thread.start();
        }

        private void run() {
            try {
                while (true) {
                    long sentAt = System.nanoTime();
                    client.send(scrape, BodyHandlers.ofString());
                    synchronized (this) {
                        latencies.add(System.nanoTime() - sentAt);
                    }
                    Thread.sleep(Duration.ofSeconds(1));
                }
            } catch (IOException | InterruptedException closed) {
                return;
            }
        }

        synchronized Latencies latencies() {
            return latencies;
        }

        @Override
        public void close() {
            thread.interrupt();
            client.shutdownNow();
        }
    }
}
