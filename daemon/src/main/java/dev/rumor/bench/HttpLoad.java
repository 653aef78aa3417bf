package dev.rumor.bench;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/// Reads or writes keys over HTTP from one thread, and checks each response. Each client has a connection, and
/// sends its next request when it has the response.
@NullMarked
public final class HttpLoad {

    private static final AtomicLong VALUES = new AtomicLong();

    /// @param cpuMicros the CPU time of the server for each request
    public record Result(double perSecond, double p99Millis, double cpuMicros) {}

    private HttpLoad() {}

    /// Returns a value that differs from all earlier ones.
    ///
    /// @param bytes at least [BenchPlan#MIN_PAYLOAD]
    public static String newValue(int bytes) {
        String number = HexFormat.of().toHexDigits(VALUES.incrementAndGet());
        return number + "x".repeat(bytes - number.length());
    }

    /// @throws IOException with a sentence for the user if a response does not contain the value
    public static Result get(KeyServer server, String key, String value, int clients, Duration duration)
            throws IOException {
        String request = server.getRequest(key);
        return get(server, () -> request, value, clients, duration);
    }

    /// @param requests returns the whole text of the next request
    public static Result get(KeyServer server, Supplier<String> requests, String value, int clients, Duration duration)
            throws IOException {
        Client reader = new Client() {
            @Override
            public String nextRequest() {
                return requests.get();
            }

            @Override
            public void check(HttpAnswer answer) throws IOException {
                server.checkGet(answer, value);
            }
        };
        return run(server, IntStream.range(0, clients).mapToObj(_ -> reader).toList(), duration);
    }

    /// Each client replaces the value of its own key.
    ///
    /// @param replicas the servers that must have the last value of each client afterwards
    /// @throws IOException with a sentence for the user if a write is refused or lost
    public static Result put(KeyServer server, List<KeyServer> replicas, int bytes, int clients, Duration duration)
            throws IOException, InterruptedException {
        return put(server, replicas, bytes, clients, duration, client -> "written/" + client);
    }

    /// @param keys returns the next key of a client; clients must not share keys
    public static Result put(
            KeyServer server,
            List<KeyServer> replicas,
            int bytes,
            int clients,
            Duration duration,
            IntFunction<String> keys)
            throws IOException, InterruptedException {
        List<Writer> writers = IntStream.range(0, clients)
                .mapToObj(number -> new Writer(server, () -> keys.apply(number), bytes))
                .toList();
        Result result = run(server, writers, duration);
        for (KeyServer replica : replicas) {
            for (Writer each : writers) {
                replica.awaitValue(each.key, each.value);
            }
        }
        return result;
    }

    private static Result run(KeyServer server, List<? extends Client> clients, Duration duration) throws IOException {
        List<LoadConnection> connections = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            for (int k = 0; k < clients.size(); k++) {
                connections.add(new LoadConnection(server.address(), selector, k));
            }
            long cpuBefore = ResourceUsage.cpuNanos(server.process());
            long start = System.nanoTime();
            LongStream all = exchange(server, clients, connections, selector, start + duration.toNanos());
            long nanos = System.nanoTime() - start;
            long cpuNanos = ResourceUsage.cpuNanos(server.process()) - cpuBefore;
            long[] latencies = all.sorted().toArray();
            int count = latencies.length;
            return new Result(count * 1e9 / nanos, latencies[(int) (0.99 * count)] / 1e6, cpuNanos / 1e3 / count);
        } finally {
            for (LoadConnection each : connections) {
                each.close();
            }
        }
    }

    /// Returns the latency of each request in nanoseconds. Each client sends at least one.
    private static LongStream exchange(
            KeyServer server,
            List<? extends Client> clients,
            List<LoadConnection> connections,
            Selector selector,
            long end)
            throws IOException {
        LongStream.Builder latencies = LongStream.builder();
        long[] sent = new long[clients.size()];
        for (int k = 0; k < sent.length; k++) {
            sent[k] = System.nanoTime();
            connections.get(k).send(clients.get(k).nextRequest());
        }
        int waiting = sent.length;
        while (waiting > 0) {
            LoadConnection.select(selector, server.address());
            for (SelectionKey ready : selector.selectedKeys()) {
                int k = (Integer) ready.attachment();
                HttpAnswer answer = connections.get(k).proceed();
                if (answer == null) {
                    continue;
                }
                clients.get(k).check(answer);
                long now = System.nanoTime();
                latencies.add(now - sent[k]);
                sent[k] = now;
                if (now - end < 0) {
                    connections.get(k).send(clients.get(k).nextRequest());
                } else {
                    ready.cancel();
                    waiting--;
                }
            }
            selector.selectedKeys().clear();
        }
        return latencies.build();
    }

    private interface Client {
        String nextRequest();

        void check(HttpAnswer answer) throws IOException;
    }

    private static final class Writer implements Client {
        private final KeyServer server;
        private final Supplier<String> keys;
        private final int bytes;
        private String key = "";
        private String value = "";

        private Writer(KeyServer server, Supplier<String> keys, int bytes) {
            this.server = server;
            this.keys = keys;
            this.bytes = bytes;
        }

        @Override
        public String nextRequest() {
            key = keys.get();
            value = newValue(bytes);
            return server.putRequest(key, value);
        }

        @Override
        public void check(HttpAnswer answer) throws IOException {
            server.checkPut(answer);
        }
    }
}
