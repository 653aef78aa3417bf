package dev.rumor.trial.broadcasts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.Address;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// The process with the clients of one system. For each line `ROW MILLISECONDS` of its input, it prints one figure.
///
/// Its arguments are three URLs of NATS, or a launcher, a token, three addresses of nodes and their three for HTTP.
final class Load {

    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final long PACE_NANOS = 10_000_000;

    private Load() {}

    interface ClientFactory {
        Clients connect(Row row, Deliveries deliveries) throws Exception;
    }

    interface Measurement {
        double run(Row row, Duration duration) throws Exception;
    }

    public static void main(String[] arguments) {
        Measurement measurement = arguments.length == 3 ? jetStream(List.of(arguments)) : rumor(List.of(arguments));
        try (BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                String[] words = line.split(" ");
                System.out.println(measurement.run(Row.valueOf(words[0]), Duration.ofMillis(Long.parseLong(words[1]))));
            }
        } catch (Exception e) {
            System.err.println(e); // the trial shows the last line
        }
        System.exit(1); // the client of NATS has threads that would keep the process
    }

    private static Measurement jetStream(List<String> urls) {
        return load((_, deliveries) -> new JetStreamClients(deliveries, urls));
    }

    private static Measurement rumor(List<String> arguments) {
        Path token = Path.of(arguments.get(1));
        List<Address> addresses = arguments.stream().skip(2).map(Address::parse).toList();
        List<Address> nodes = addresses.subList(0, 3);
        Commands commands = new Commands(Path.of(arguments.getFirst()), nodes, token);
        Measurement load = load((row, deliveries) -> switch (row.kind) {
            case HTTP, BATCH -> new HttpClients(deliveries, addresses.subList(3, 6), token, row.kind == Row.Kind.BATCH);
            // With full batches, the subscribers work for the records, and not for their wake-ups.
            case SUBSCRIBER -> new JavaClients(deliveries, nodes, token, 64);
            default -> new JavaClients(deliveries, nodes, token, 1);
        });
        return (row, duration) -> row.isCommand() ? commands.measure(row) : load.run(row, duration);
    }

    private static Measurement load(ClientFactory factory) {
        return (row, duration) -> {
            Clients clients = factory.connect(row, new Deliveries(row.bytes, PATIENCE));
            double figure = row.kind == Row.Kind.LATENCY ? pace(clients, duration) : flood(clients, row, duration);
            clients.close();
            return figure;
        };
    }

    /// The publisher stays within 16,384 records and 4 MiB of the slower subscriber. The time ends when both have all.
    private static double flood(Clients clients, Row row, Duration duration) throws Exception {
        Deliveries deliveries = clients.deliveries;
        int window = Math.min(16_384, (4 << 20) / row.bytes);
        long start = System.nanoTime();
        do {
            clients.send();
            deliveries.awaitLag(window);
        } while (System.nanoTime() - start < duration.toNanos());
        clients.confirm();
        deliveries.awaitLag(0);
        double rate = deliveries.sent() * 1e9 / (System.nanoTime() - start);
        return row.kind == Row.Kind.SUBSCRIBER ? deliveries.cpuMicrosPerRecord() : rate;
    }

    private static double pace(Clients clients, Duration duration) throws Exception {
        long start = System.nanoTime();
        do {
            clients.deliveries.startLatency();
            clients.sendAndConfirm();
            LockSupport.parkNanos(PACE_NANOS - (System.nanoTime() - start) % PACE_NANOS);
            clients.deliveries.awaitLag(0);
        } while (System.nanoTime() - start < duration.toNanos());
        return clients.deliveries.medianMillis();
    }
}
