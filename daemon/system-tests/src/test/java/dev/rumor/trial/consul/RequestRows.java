package dev.rumor.trial.consul;

import static dev.rumor.trial.consul.ConsulTrial.CLIENTS;
import static dev.rumor.trial.consul.ConsulTrial.VALUE_BYTES;

import dev.rumor.bench.BareHttpServer;
import dev.rumor.bench.HttpAnswer;
import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.LoadConnection;
import dev.rumor.bench.Processes;
import dev.rumor.trial.Latencies;
import dev.rumor.trial.consul.Rounds.Measurement;
import dev.rumor.trial.consul.Row.Target;
import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;

/// The measurements that send the same requests to Rumor and to Consul. Requests go to the first server of each.
record RequestRows(List<KeyServer> rumor, List<KeyServer> consul, Rounds rounds) {

    static final String READ_KEY = "read/key";
    static final String WATCHED_KEY = "latency/key";

    /// Lets the servers finish the previous write, and lets Consul register the next blocking query.
    private static final Duration PAUSE = Duration.ofMillis(2);

    List<Row> get(Processes processes) throws Exception {
        String value = HttpLoad.newValue(VALUE_BYTES);
        KeyServer netty = BareHttpServer.start(processes, rumor.getFirst(), READ_KEY, value);
        consul.getFirst().put(READ_KEY, value);
        Measurement ofRumor = gets(rumor.getFirst(), value);
        Measurement ofConsul = gets(consul.getFirst(), value);
        Measurement ofNetty = gets(netty, value);
        rounds.warmUp(8, ofRumor);
        rounds.warmUp(5, ofNetty);
        rounds.warmUp(1, ofConsul);
        double[][] figures = rounds.alternate(ofRumor, ofConsul, ofNetty);
        String name = "`GET`, " + CLIENTS + " connections, per second";
        return List.of(
                Row.of(name, figures[0], "Consul", figures[1], Target.ratioAtLeast(3)),
                Row.of(name, figures[0], "bare Netty", figures[2], Target.ratioAtLeast(0.6)));
    }

    static Measurement gets(KeyServer server, String value) {
        return duration ->
                HttpLoad.get(server, READ_KEY, value, CLIENTS, duration).perSecond();
    }

    List<Row> put() throws Exception {
        // Three JVMs compile the code for writes at the same time.
        rounds.warmUp(20, puts(rumor, CLIENTS));
        rounds.warmUp(1, puts(consul, CLIENTS));
        double[][] many = rounds.alternate(puts(rumor, CLIENTS), puts(consul, CLIENTS));
        rounds.warmUp(5, puts(rumor, 1));
        double[][] one = rounds.alternate(puts(rumor, 1), puts(consul, 1));
        return List.of(
                Row.of("`PUT`, 1 client, per second", one[0], "Consul", one[1], Target.ratioAtLeast(4)),
                Row.of(
                        "`PUT`, " + CLIENTS + " clients, per second",
                        many[0],
                        "Consul",
                        many[1],
                        Target.ratioAtLeast(4)));
    }

    static Measurement puts(List<KeyServer> cluster, int clients) {
        return duration -> HttpLoad.put(cluster.getFirst(), cluster, VALUE_BYTES, clients, duration)
                .perSecond();
    }

    List<Row> watch() throws Exception {
        rounds.warmUp(4, this::watchRumor);
        rounds.warmUp(1, this::watchConsul);
        double[][] figures = rounds.alternate(this::watchRumor, this::watchConsul);
        String name = "`PUT` until a watcher on another node has it, p50, ms";
        return List.of(Row.of(name, figures[0], "Consul", figures[1], Target.atMost(3.4, "ms")));
    }

    private interface Watcher {
        void await(String value) throws IOException;
    }

    private double watchRumor(Duration duration) throws Exception {
        try (Watchers watcher = Watchers.open(rumor.getLast(), 1, _ -> WATCHED_KEY)) {
            return medianLatency(rumor.getFirst(), watcher::await, duration);
        }
    }

    private double watchConsul(Duration duration) throws Exception {
        return blockedLatency(consul.getFirst(), consul.getLast(), duration);
    }

    /// A watcher of Consul's API repeats a blocking query with the index of the last response.
    static double blockedLatency(KeyServer origin, KeyServer follower, Duration duration) throws Exception {
        String first = HttpLoad.newValue(VALUE_BYTES);
        origin.put(WATCHED_KEY, first);
        follower.awaitValue(WATCHED_KEY, first);
        try (Selector selector = Selector.open();
                LoadConnection connection = new LoadConnection(follower.address(), selector, follower)) {
            connection.send(blockingQuery(follower, follower.get(WATCHED_KEY)));
            Watcher watcher = value -> {
                HttpAnswer answer;
                do {
                    answer = connection.await();
                    connection.send(blockingQuery(follower, answer));
                } while (!answer.body().equals(value));
            };
            return medianLatency(origin, watcher, duration);
        }
    }

    static String blockingQuery(KeyServer server, HttpAnswer last) throws IOException {
        String index = last.header("x-consul-index")
                .orElseThrow(() -> new IOException(server.name() + " answered a watcher with " + last.summary()));
        return server.request("GET", server.path() + WATCHED_KEY + server.query() + "&index=" + index, "");
    }

    private static double medianLatency(KeyServer origin, Watcher watcher, Duration duration) throws Exception {
        Latencies latencies = new Latencies();
        long start = System.nanoTime();
        try (Selector selector = Selector.open();
                LoadConnection writer = new LoadConnection(origin.address(), selector, origin)) {
            do {
                Thread.sleep(PAUSE);
                String value = HttpLoad.newValue(VALUE_BYTES);
                long sent = System.nanoTime();
                writer.send(origin.putRequest(WATCHED_KEY, value));
                watcher.await(value);
                latencies.add(System.nanoTime() - sent);
                origin.checkPut(writer.await());
            } while (System.nanoTime() - start < duration.toNanos());
        }
        return latencies.quantileMillis(0.5);
    }
}
