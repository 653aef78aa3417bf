package dev.rumor.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Starts a cluster of daemons that serve HTTP on loopback.
@NullMarked
public final class HttpDaemons {

    private static final int POLL_MILLIS = 20;

    private HttpDaemons() {}

    /// Returns when all daemons are ready.
    ///
    /// @param settings returns the settings for the name of a daemon, without its addresses
    /// @throws IOException with a sentence for the user if a daemon does not start
    public static List<KeyServer> start(Processes processes, int count, Function<String, Map<String, String>> settings)
            throws IOException, InterruptedException {
        List<KeyServer> servers = new ArrayList<>();
        Map<String, String> addresses = new HashMap<>(Map.of("listen", "127.0.0.1:0", "http", "127.0.0.1:0"));
        for (int k = 1; k <= count; k++) {
            String name = "n" + k;
            Map<String, String> all = new HashMap<>(settings.apply(name));
            all.put("name", name);
            all.putAll(addresses);
            Processes.Daemon daemon = processes.startDaemon(all);
            addresses.putIfAbsent("seeds", daemon.address().toString());
            servers.add(KeyServer.withRoutesOfRumor(
                    "the daemon " + name,
                    daemon.process().toHandle(),
                    daemon.http().orElseThrow(() -> new IOException("the daemon did not print its HTTP address"))));
        }
        for (KeyServer each : servers) {
            awaitReady(each);
        }
        return servers;
    }

    private static void awaitReady(KeyServer server) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            HttpAnswer answer = LoadConnection.exchange(server.address(), server.request("GET", "/ready", ""));
            if (answer.status() == 200) {
                return;
            } else if (System.nanoTime() - start > LoadConnection.TIMEOUT.toNanos()) {
                throw new IOException(server.name() + " did not become ready: " + answer.summary());
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
