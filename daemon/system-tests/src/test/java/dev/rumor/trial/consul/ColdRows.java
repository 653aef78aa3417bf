package dev.rumor.trial.consul;

import static dev.rumor.trial.consul.ConsulTrial.CLIENTS;
import static dev.rumor.trial.consul.ConsulTrial.VALUE_BYTES;

import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.trial.consul.Row.Target;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;

/// The start of a new cluster, and its first writes. Each measurement starts three servers at the same time, and
/// nothing else runs meanwhile.
///
/// @param settings returns the settings of a daemon for its data directory
record ColdRows(
        Processes processes,
        Function<Path, Map<String, String>> settings,
        String bearer,
        ConsulServers consul,
        Rounds rounds) {

    private static final String KEY = "first/key";

    List<Row> start() throws Exception {
        double[][] seconds =
                rounds.alternate(_ -> secondsToStart(this::rumor), _ -> secondsToStart(this::consulLeaderFirst));
        String name = "three servers start, until a key is readable on all, s";
        return List.of(Row.of(name, seconds[0], "Consul", seconds[1], Target.ratioAtMost(1)));
    }

    List<Row> put() throws Exception {
        // The client must not be the slowest program.
        rounds.warmUp(2, firstPuts(this::rumor, CLIENTS));
        return List.of(put(1, "1 client"), put(CLIENTS, CLIENTS + " clients"));
    }

    private Row put(int clients, String text) throws Exception {
        double[][] rates =
                rounds.alternate(firstPuts(this::rumor, clients), firstPuts(this::consulLeaderFirst, clients));
        String name = "`PUT` directly after the start, " + text + ", per second";
        return Row.of(name, rates[0], "Consul", rates[1], Target.ratioAtLeast(1.5));
    }

    private double secondsToStart(Callable<List<KeyServer>> cluster) throws Exception {
        try (processes) {
            long start = System.nanoTime();
            awaitFirstKey(cluster.call());
            return (System.nanoTime() - start) / 1e9;
        }
    }

    private Rounds.Measurement firstPuts(Callable<List<KeyServer>> cluster, int clients) {
        return duration -> {
            try (processes) {
                List<KeyServer> servers = cluster.call();
                awaitFirstKey(servers);
                return RequestRows.puts(servers, clients).run(duration);
            }
        };
    }

    private static void awaitFirstKey(List<KeyServer> servers) throws Exception {
        String value = HttpLoad.newValue(VALUE_BYTES);
        repeat(servers.getFirst(), () -> servers.getFirst().put(KEY, value).status() > 0);
        for (KeyServer each : servers) {
            repeat(each, () -> each.get(KEY).body().equals(value));
        }
    }

    private static void repeat(KeyServer server, Callable<Boolean> request) throws Exception {
        Agents.secondsUntil(server.name() + " has the first key", () -> {
            try {
                return request.call();
            } catch (IOException notReady) {
                if (!server.process().isAlive()) {
                    throw new IOException(server.name() + " did not start", notReady);
                }
                return false;
            }
        });
    }

    private List<KeyServer> consulLeaderFirst() throws IOException, InterruptedException {
        return consul.start(processes, ConsulTrial.SERVERS);
    }

    /// As for Consul, all servers join the first one.
    private List<KeyServer> rumor() throws IOException {
        Path directory = Files.createTempDirectory(processes.directory(), "cold");
        List<Address> addresses = ConsulServers.freePorts(2 * ConsulTrial.SERVERS).stream()
                .map(port -> new Address("127.0.0.1", port))
                .toList();
        List<KeyServer> servers = new ArrayList<>();
        for (int k = 0; k < ConsulTrial.SERVERS; k++) {
            String name = "n" + (k + 1);
            Address http = addresses.get(2 * k + 1);
            Map<String, String> all = new HashMap<>(settings.apply(directory.resolve(name)));
            all.putAll(Map.of("name", name, "listen", addresses.get(2 * k).toString(), "http", http.toString()));
            all.put("seeds", addresses.getFirst().toString());
            Stream<String> options = all.entrySet().stream().map(each -> "--" + each.getKey() + "=" + each.getValue());
            String[] arguments = Stream.concat(Stream.of("daemon"), options).toArray(String[]::new);
            Process process = processes.start(processes.rumor(), Redirect.DISCARD, arguments);
            servers.add(KeyServer.withRoutesOfRumor("the daemon " + name, process.toHandle(), http)
                    .withBearer(bearer));
        }
        return servers;
    }
}
