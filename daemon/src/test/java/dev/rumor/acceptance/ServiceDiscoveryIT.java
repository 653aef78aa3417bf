package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the example in `docs/service-discovery.md` with two daemons, two web servers and nginx.
@Tag("slow")
class ServiceDiscoveryIT {

    private static final DocumentationPage PAGE = DocumentationPage.read("docs/service-discovery.md");
    private static final List<String> SCRIPTS =
            PAGE.blocks("sh").map(DocumentationPage.Block::text).toList();

    @TempDir
    private Path home;

    private final List<Integer> ports = DaemonProcess.freePorts(3);
    private final List<AutoCloseable> running = new ArrayList<>();

    @BeforeEach
    void installPrograms() throws IOException {
        ExternalTool.required("nginx");
        Files.createDirectories(home.resolve("conf.d"));
        Files.writeString(home.resolve("nginx.conf"), Nginx.CONFIGURATION);
        install("rumor", "#!/bin/sh\nexec '%s' \"$@\"\n".formatted(Program.LAUNCHER));
        install("nginx", "#!/bin/sh\nexec '%1$s' -p '%2$s' -c '%2$s/nginx.conf' \"$@\"\n".formatted(nginx(), home));
    }

    private static String nginx() {
        return new ExternalTool("sh").run("", "-c", "command -v nginx");
    }

    private void install(String name, String script) throws IOException {
        Path file = home.resolve("bin").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : running.reversed()) {
            each.close();
        }
    }

    @Test
    void nginxSendsRequestsToTheWebServersThatAreUp() throws Exception {
        DaemonProcess web = daemon("web", ports.get(0), List.of());
        DaemonProcess proxy = daemon("proxy", ports.get(1), List.of(ports.get(0)));
        HttpServer first = startWebServer(web, "first");
        HttpServer second = startWebServer(proxy, "second");
        Program nginx = start(proxy, "exec nginx");
        running.add(() -> {
            nginx.signal("TERM"); // also ends its workers
            nginx.exitCode();
        });
        await("nginx").until(() -> Files.exists(home.resolve("nginx.pid")));

        String server = PAGE.blocks("nginx").findFirst().orElseThrow().text();
        Files.writeString(
                home.resolve("conf.d/proxy.conf"),
                server.replace("80", "127.0.0.1:" + ports.get(2)).replace("/etc/nginx", home.toString()));
        Program watch = start(proxy, "exec " + SCRIPTS.get(1).replace("/etc/nginx", home.toString()));
        await("first response").ignoreExceptions().until(() -> request().equals("first"));
        await("second response").ignoreExceptions().until(() -> request().equals("second"));

        Path file = home.resolve("web/instances");
        String remaining = "server 127.0.0.1:" + second.getAddress().getPort() + ";\n";
        // nginx rejects both addresses without a query to a name server.
        String add = "rumor service add web --port 80 ";
        assertThat(start(web, add + "--id a --address no..name && " + add + "--id b --address ::1%lo")
                        .exitCode())
                .isZero();
        await("warning").until(() -> watch.errorLines().toString().contains("'a' of web at no..name:80, 'b' of web"));
        first.stop(0);
        await("removal").until(() -> Files.readString(file).equals(remaining));
        assertThat(start(web, "rumor service remove a && rumor service remove b")
                        .exitCode())
                .isZero();

        long earlierFailures = failures(watch);
        second.stop(0);
        await("failure").until(() -> failures(watch) > earlierFailures);
        assertThat(file).hasContent(remaining);

        proxy.signal("TERM");
        assertThat(proxy.exitCode()).isZero();
        assertThat(proxy.log()).as("log after a stop with an open watch").noneMatch(line -> line.contains("Exception"));
    }

    private static long failures(Program watch) {
        return watch.errorLines().stream()
                .filter(line -> line.contains("the command ended with exit code 1"))
                .count();
    }

    private DaemonProcess daemon(String name, int port, List<Integer> seeds) {
        DaemonProcess daemon = new DaemonProcess(home, name, port, seeds).start();
        running.add(daemon);
        daemon.awaitReady();
        return daemon;
    }

    private HttpServer startWebServer(DaemonProcess host, String response) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(response.getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        running.add(() -> server.stop(0));
        String port = String.valueOf(server.getAddress().getPort());
        assertThat(start(host, SCRIPTS.get(0).replace("8080", port)).exitCode()).isZero();
        return server;
    }

    private String request() throws IOException {
        URLConnection connection =
                URI.create("http://127.0.0.1:" + ports.get(2)).toURL().openConnection();
        connection.setReadTimeout((int) TestTimeout.LIMIT.toMillis());
        try (InputStream response = connection.getInputStream()) {
            return new String(response.readAllBytes(), UTF_8);
        }
    }

    /// Runs a script on the host of a daemon.
    private Program start(DaemonProcess host, String script) {
        String path = "PATH=" + home.resolve("bin") + ":" + System.getenv("PATH");
        Program program = Program.start(home, "env", path, "RUMOR_NODE=" + host.address(), "sh", "-c", script);
        running.add(program);
        return program;
    }
}
