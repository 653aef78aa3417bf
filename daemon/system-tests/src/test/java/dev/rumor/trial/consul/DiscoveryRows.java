package dev.rumor.trial.consul;

import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.KeyServer;
import dev.rumor.dns.DnsTestClient;
import dev.rumor.trial.consul.Rounds.Measurement;
import dev.rumor.trial.consul.Row.Target;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The rates and latencies of Consul's API and of DNS.
record DiscoveryRows(Agents.Pair agents, Rounds rounds) {

    private static final int CLIENTS = ConsulTrial.CLIENTS;

    /// Both systems need more than this for an entry of the health endpoint.
    private static final int MIN_ENTRY_BYTES = 400;

    /// Registers `size` services of `size` instances. Consul gets them through its catalogue, which takes
    /// concurrent writes. Its external nodes have one check each, as a member has.
    static void fill(Agents.Pair agents, int size) throws Exception {
        int nodes = agents.rumor().api().size();
        for (int k = 0; k < nodes; k++) {
            int node = k;
            List<String> instances = IntStream.range(0, size * size)
                    .filter(number -> number % nodes == node)
                    .mapToObj(number -> instance(number / size, number % size))
                    .toList();
            putAll(agents.rumor().api().get(k), "/v1/agent/service/register", "{\"Name\":%s}", instances);
            String external = "{\"Node\":\"e" + k + "\",\"Address\":\"127.0.0.1\",";
            String check = "\"Check\":{\"Name\":\"alive\",\"Status\":\"passing\"}}";
            agents.consul().call(0, "PUT", "/v1/catalog/register", external + check);
            String form = external + "\"Service\":{\"Service\":%s}}";
            putAll(agents.consul().api().getFirst(), "/v1/catalog/register", form, instances);
        }
        for (int service = 0; service < size; service++) {
            agents.rumor().secondsUntilPassing(1, "s" + service, size);
            agents.consul().secondsUntilPassing(1, "s" + service, size);
        }
    }

    private static String instance(int service, int number) {
        return "\"s%1$d\",\"ID\":\"s%1$d-%2$d\",\"Address\":\"127.1.%1$d.%2$d\",\"Port\":80".formatted(service, number);
    }

    private static void putAll(KeyServer server, String path, String form, List<String> values) throws IOException {
        List<String> requests = values.stream()
                .map(form::formatted)
                .map(body -> server.request("PUT", path, "Content-Length: " + body.length() + "\r\n") + body)
                .toList();
        try (BulkRequests bulk = new BulkRequests(server, 0)) {
            bulk.run(CLIENTS, number -> number < requests.size() ? requests.get(number) : null);
        }
    }

    List<Row> rates(int size) throws Exception {
        String value = HttpLoad.newValue(ConsulTrial.VALUE_BYTES);
        agents.rumor().api().getFirst().put(RequestRows.READ_KEY, value);
        agents.consul().api().getFirst().put(RequestRows.READ_KEY, value);
        Target target = Target.ratioAtLeast(3);
        return List.of(
                compare(
                        "KV reads per second",
                        8,
                        target,
                        each -> RequestRows.gets(each.api().getFirst(), value)),
                compare(
                        "health reads per second",
                        3,
                        target,
                        each -> health(each.api().getFirst(), size)),
                compare("DNS queries per second, A", 3, target, each -> dns(each, size, "A", 0)),
                compare("DNS queries per second, SRV with EDNS", 2, target, each -> dns(each, size, "SRV", 16_384)));
    }

    private Row compare(String name, int warmUps, Target target, Function<Agents, Measurement> load) throws Exception {
        Measurement ofRumor = load.apply(agents.rumor());
        Measurement ofConsul = load.apply(agents.consul());
        rounds.warmUp(warmUps, ofRumor);
        rounds.warmUp(1, ofConsul);
        double[][] figures = rounds.alternate(ofRumor, ofConsul);
        return Row.of(name, figures[0], "Consul", figures[1], target);
    }

    private static Measurement health(KeyServer server, int size) {
        return duration -> {
            long start = System.nanoTime();
            IntFunction<String> requests = number -> System.nanoTime() - start < duration.toNanos()
                    ? server.request("GET", Agents.healthPath("s" + number % size), "")
                    : null;
            try (BulkRequests bulk = new BulkRequests(server, size * MIN_ENTRY_BYTES)) {
                return bulk.run(CLIENTS, requests) * 1e9 / (System.nanoTime() - start);
            }
        };
    }

    /// Large responses use fewer open queries, so that they fit into the default buffer of a socket.
    private static Measurement dns(Agents cluster, int size, String type, int ednsSize) {
        List<DatagramPacket> queries = IntStream.range(0, size)
                .mapToObj(number -> DnsTestClient.query("s" + number + ".service.consul", type, ednsSize))
                .map(query -> new DatagramPacket(query, query.length))
                .toList();
        int window = ednsSize == 0 ? CLIENTS : 8;
        return duration -> {
            try (DatagramSocket socket = DnsTestClient.udpSocket(cluster.dns().getFirst())) {
                socket.setReceiveBufferSize(1 << 20);
                ByteBuffer response = ByteBuffer.allocate(16_384);
                long start = System.nanoTime();
                int sent = 0;
                int answered = 0;
                do {
                    while (sent == 0 || (sent - answered < window && System.nanoTime() - start < duration.toNanos())) {
                        socket.send(queries.get(sent++ % size));
                    }
                    socket.receive(new DatagramPacket(response.array(), response.capacity()));
                    if (response.getShort(6) < Math.min(size, 3)) {
                        throw new IOException(cluster.api().getFirst().name() + " sent too few DNS records");
                    }
                } while (++answered < sent);
                return answered * 1e9 / (System.nanoTime() - start);
            }
        };
    }

    List<Row> blocked(int count) throws Exception {
        String name = "`PUT` until a blocked query on another node returns, %s, p50, ms";
        Target third = new Target("ratio ≤ 1/3", true, ratio -> ratio <= 1.0 / 3);
        rounds.warmUp(6, RequestRows.puts(agents.rumor().api(), 1));
        return List.of(
                compare(name.formatted("`stale`"), 5, third, each -> latency(each, "?raw&stale")),
                compare(name.formatted("default mode"), 1, third, each -> latency(each, "?raw")),
                Row.of(
                        count + " blocked queries: `PUT` on another node until all return, ms",
                        rounds.alternate(_ -> releaseAll(count))[0],
                        new Target("all answered", false, _ -> true)));
    }

    private static Measurement latency(Agents cluster, String query) {
        KeyServer last = cluster.api().getLast();
        KeyServer reader = new KeyServer(last.name(), last.process(), last.address(), last.path(), query, "");
        return duration -> RequestRows.blockedLatency(cluster.api().getFirst(), reader, duration);
    }

    /// The new value is longer than the old one, so the length of a response identifies it.
    private double releaseAll(int count) throws Exception {
        KeyServer server = agents.rumor().api().getFirst();
        KeyServer writer = agents.rumor().api().getLast();
        String key = RequestRows.WATCHED_KEY;
        writer.put(key, "old");
        server.awaitValue(key, "old");
        String request = RequestRows.blockingQuery(server, server.get(key));
        try (BulkRequests bulk = new BulkRequests(server, ConsulTrial.VALUE_BYTES)) {
            for (int k = 1; k <= count; k++) {
                bulk.open(request);
                if (k % 100 == 0) {
                    // Also keeps the queue of the listener short.
                    server.checkGet(server.get(key), "old");
                }
            }
            Thread.sleep(300);
            if (!bulk.isSilent()) {
                throw new IOException(server.name() + " did not hold all " + count + " queries");
            }
            long start = System.nanoTime();
            writer.put(key, HttpLoad.newValue(ConsulTrial.VALUE_BYTES));
            bulk.run(0, _ -> null);
            return (System.nanoTime() - start) / 1e6;
        }
    }
}
