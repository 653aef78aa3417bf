package dev.rumor.trial.fleet;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// Answers the HTTP checks of all daemons of one cluster. Each daemon has an instance of [Installation#SERVICE],
/// which always passes, and one of [#FRAGILE].
@NullMarked
final class Applications {

    static final String FRAGILE = "api";
    static final int INTERVAL_SECONDS = 1;
    static final int TIMEOUT_SECONDS = 2;

    private static final String FILE = """
        {"service": {"name": "%1$s", "port": 80,
            "check": {"http": "http://%2$s:%3$d/%1$s", "interval": "%4$ds", "timeout": "%5$ds"}}}
        """;

    private final Set<String> failedAddresses = ConcurrentHashMap.newKeySet();

    /// Call this before the daemons start. The server ends with the sandbox.
    void serve(Cluster cluster) throws IOException {
        String address = cluster.network.trialAddress();
        HttpServer server = HttpServer.create(new InetSocketAddress(address, 0), 0, "/", this::answer);
        server.start();
        for (String service : List.of(Installation.SERVICE, FRAGILE)) {
            // A slow machine must not fail the check of a healthy instance.
            long timeout = service.equals(FRAGILE) ? TIMEOUT_SECONDS : Timing.LIMIT.toSeconds();
            Files.writeString(
                    cluster.daemon(1).installation.services().resolve(service + ".json"),
                    FILE.formatted(service, address, server.getAddress().getPort(), INTERVAL_SECONDS, timeout));
        }
        cluster.daemons().forEach(each -> each.addOptions("--check-networks=" + address + "/32"));
    }

    /// The instance of [#FRAGILE] stops answering, which takes a check the longest time to notice.
    void fail(Host host) {
        failedAddresses.add(host.address());
    }

    void repair() {
        failedAddresses.clear();
    }

    private void answer(HttpExchange request) throws IOException {
        String host = request.getRemoteAddress().getAddress().getHostAddress();
        if (!failedAddresses.contains(host)
                || !request.getRequestURI().getPath().endsWith(FRAGILE)) {
            request.sendResponseHeaders(200, -1);
            request.close();
        }
    }
}
