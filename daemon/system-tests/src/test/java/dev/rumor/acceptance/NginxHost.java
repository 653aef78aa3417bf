package dev.rumor.acceptance;

import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;

/// An nginx whose only location is the key `site` of a prefix, and the watcher that starts and reloads it.
final class NginxHost implements AutoCloseable {

    private static final String APPLY = """
        cd "$(dirname "$0")"
        cat keys/site >>seen
        run() { nginx -p "$PWD" -c nginx.conf "$@"; }
        run -t && if [ -s nginx.pid ]; then run -s reload; else run; fi
        """;

    private static final String SERVER = """
        log_format status $status;
        server {
            listen 127.0.0.1:%d;
            keepalive_timeout 0;
            access_log checks status if=$arg_check;
            location / { include keys/site; }
        }
        """;

    final int port = DaemonProcess.freePorts(1).getFirst();

    private final Path home;
    private final Program watcher;

    NginxHost(Path home, DaemonProcess daemon, String prefix) throws IOException {
        ExternalTool.required("nginx");
        this.home = home;
        Files.writeString(
                Files.createDirectories(home.resolve("conf.d")).resolve("server.conf"), SERVER.formatted(port));
        Files.writeString(home.resolve("nginx.conf"), Nginx.CONFIGURATION.replace("daemon off;", ""));
        Path script = Files.writeString(home.resolve("apply"), APPLY);
        watcher = daemon.startCommand("watch", prefix, "--write", home + "/keys", "--exec", "sh '" + script + "'");
    }

    Path site() {
        return home.resolve("keys/site");
    }

    boolean hasSeen(String site) {
        return Assertions.contentOf(home.resolve("seen").toFile()).contains(site);
    }

    /// The second check proves that the daemon has the result of the first one. The catalogue can lag behind.
    boolean hasPassedTwoChecks() throws IOException {
        return Files.readString(home.resolve("checks")).endsWith("200\n200\n");
    }

    String page() throws IOException {
        URI address = URI.create("http://127.0.0.1:" + port);
        try (InputStream body = address.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    void stopNginx() {
        Path file = home.resolve("nginx.pid");
        if (file.toFile().length() > 0) { // `nginx -t` creates an empty file
            long pid = Long.parseLong(Assertions.contentOf(file.toFile()).strip());
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
            Awaitility.await("the end of nginx").until(() -> Files.notExists(file));
        }
    }

    @Override
    public void close() {
        watcher.stop();
        stopNginx();
    }
}
