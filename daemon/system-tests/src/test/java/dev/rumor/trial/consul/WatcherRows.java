package dev.rumor.trial.consul;

import static dev.rumor.trial.consul.ConsulTrial.CLIENTS;
import static dev.rumor.trial.consul.ConsulTrial.VALUE_BYTES;

import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.LoadConnection;
import dev.rumor.bench.Processes;
import dev.rumor.client.text.Quantity;
import dev.rumor.trial.Latencies;
import dev.rumor.trial.consul.Rounds.Measurement;
import dev.rumor.trial.consul.Row.Target;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The measurements with many watchers on one daemon.
record WatcherRows(List<KeyServer> rumor, int count, Rounds rounds) {

    private static final Pattern LIVE_BYTES = Pattern.compile("(?m)^Total +[0-9]+ +([0-9]+)");
    private static final String PREFIX = "watched/";
    private static final String PLAIN_KEY = "plain/key";
    private static final int WARM_UP_WATCHERS = 100;

    /// Lets the daemon finish opening or closing the connections.
    private static final Duration PAUSE = Duration.ofMillis(300);

    private String name(String figure) {
        return Quantity.number(count) + " watchers: " + figure;
    }

    /// Measures each daemon once. It must not have had a load, because a large heap would hide the growth.
    List<Row> memory(Processes processes) throws Exception {
        double[] resident = new double[rumor.size()];
        double[] heap = new double[rumor.size()];
        for (int k = 0; k < rumor.size(); k++) {
            KeyServer server = rumor.get(k);
            Watchers.open(server, Math.min(count, WARM_UP_WATCHERS), _ -> PREFIX)
                    .close();
            long heapBefore = liveHeap(server, processes);
            double residentBefore = server.residentBytes();
            try (Watchers watchers = Watchers.open(server, count, number -> "other/" + number + "/")) {
                Thread.sleep(PAUSE);
                resident[k] = (server.residentBytes() - residentBefore) / count / 1024;
                heap[k] = (liveHeap(server, processes) - heapBefore) / 1024.0 / count;
                watchers.checkOpen();
            }
        }
        Target target = Target.atMost(10, "KiB");
        return List.of(
                Row.of(name("resident memory for each, KiB"), resident, target),
                Row.of(name("live heap for each, KiB"), heap, target));
    }

    /// The size of all objects after a full garbage collection.
    private static long liveHeap(KeyServer server, Processes processes) throws IOException {
        List<String> jcmd =
                List.of(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString());
        Process process = processes.start(
                jcmd, Redirect.PIPE, String.valueOf(server.process().pid()), "GC.class_histogram");
        Matcher total = LIVE_BYTES.matcher(process.inputReader().readAllAsString());
        if (!total.find()) {
            throw new IOException(
                    "jcmd cannot read the heap of " + server.name() + ": " + processes.lastError(process));
        }
        return Long.parseLong(total.group(1));
    }

    /// Changes a key that all watchers watch, while one more client reads another key.
    List<Row> change() throws Exception {
        KeyServer server = rumor.getFirst();
        String plain = HttpLoad.newValue(VALUE_BYTES);
        server.put(PLAIN_KEY, plain);
        double[] changes = new double[rounds.count()];
        double[] requests = new double[rounds.count()];
        try (Watchers watchers = Watchers.open(server, count, _ -> PREFIX)) {
            rounds.warmUp(3, duration -> medianChange(watchers, duration));
            for (int round = 0; round < rounds.count(); round++) {
                FutureTask<Double> reader = new FutureTask<>(() -> slowestGet(plain, rounds.duration()));
                Thread.ofPlatform().daemon().start(reader);
                changes[round] = medianChange(watchers, rounds.duration());
                requests[round] = reader.get();
            }
        }
        return List.of(
                Row.of(name("`PUT` until all have it, p50, ms"), changes, Target.atMost(250, "ms")),
                Row.of(name("slowest `GET` meanwhile, ms"), requests, new Target("all answered", false, _ -> true)));
    }

    private double medianChange(Watchers watchers, Duration duration) throws IOException {
        KeyServer server = rumor.getFirst();
        Latencies latencies = new Latencies();
        long start = System.nanoTime();
        try (Selector selector = Selector.open();
                LoadConnection writer = new LoadConnection(server.address(), selector, server)) {
            do {
                String value = HttpLoad.newValue(VALUE_BYTES);
                long sent = System.nanoTime();
                writer.send(server.putRequest(PREFIX + "key", value));
                watchers.await(value);
                latencies.add(System.nanoTime() - sent);
                server.checkPut(writer.await());
            } while (System.nanoTime() - start < duration.toNanos());
        }
        return latencies.quantileMillis(0.5);
    }

    /// Each request uses a new connection, as a probe does.
    private double slowestGet(String value, Duration duration) throws IOException, InterruptedException {
        KeyServer server = rumor.getFirst();
        Latencies latencies = new Latencies();
        long start = System.nanoTime();
        do {
            Thread.sleep(20);
            long sent = System.nanoTime();
            server.checkGet(server.get(PLAIN_KEY), value);
            latencies.add(System.nanoTime() - sent);
        } while (System.nanoTime() - start < duration.toNanos());
        return latencies.quantileMillis(1);
    }

    /// @param isWarm whether the daemons have already compiled the code for writes
    List<Row> otherPrefixes(boolean isWarm) throws Exception {
        Measurement puts = RequestRows.puts(rumor, CLIENTS);
        Measurement without = duration -> {
            Thread.sleep(PAUSE);
            return puts.run(duration);
        };
        Measurement with = duration -> {
            try (Watchers watchers = Watchers.open(rumor.getFirst(), count, number -> "other/" + number + "/")) {
                double rate = without.run(duration);
                watchers.checkOpen();
                return rate;
            }
        };
        rounds.warmUp(1, with);
        rounds.warmUp(isWarm ? 1 : 20, puts);
        double[][] figures = rounds.alternate(with, without);
        String name = name("`PUT` of other prefixes, " + CLIENTS + " clients, per second");
        return List.of(Row.of(name, figures[0], "no watchers", figures[1], Target.ratioAtLeast(0.9)));
    }
}
