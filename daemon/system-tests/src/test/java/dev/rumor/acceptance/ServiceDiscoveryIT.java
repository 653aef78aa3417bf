package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Registers two web servers as in `docs/guides/service-discovery.md`, and gives them to nginx with a job,
/// and with `rumor watch --service`.
@Tag("discovery")
class ServiceDiscoveryIT {

    private static final DocumentationPage PAGE = DocumentationPage.read("docs/guides/service-discovery.md");
    private static final String REGISTER =
            PAGE.blocks("sh").findFirst().orElseThrow().text();

    private static final String WATCH = "exec rumor watch --service web --line 'server {endpoint};' --write web"
            + " --exec 'nginx -t && nginx -s reload'";

    private static final String JOB = """
        sources = ["service:web"]
        files = ["./web.conf.peb"]
        directory = "conf.d"
        check = "nginx -t"
        reload = "nginx -s reload"
        """;

    private static final String TEMPLATE = """
        upstream web {
        {% for each in service("web") %}
            server {{ each.endpoint | word }};
        {% else %}
            server 127.0.0.1:1 down;
        {% endfor %}
        }
        """;

    private static final String SERVER = """
        server {
            listen 127.0.0.1:%d;
            location / { proxy_pass http://web; }
        }
        """;

    @TempDir
    private Path home;

    private final List<Integer> ports = DaemonProcess.freePorts(3);

    @RegisterExtension
    private final TestResources running = new TestResources();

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

    @Test
    void theJobOfTheGuideFollowsTheInstances() throws Exception {
        DaemonProcess proxy = daemon("proxy", ports.get(1), List.of());
        Backend server = startWebServer(proxy, "first");
        startNginx(proxy);
        Files.writeString(home.resolve("web.toml"), JOB);
        Files.writeString(home.resolve("web.conf.peb"), TEMPLATE);
        Files.writeString(home.resolve("conf.d/proxy.conf"), SERVER.formatted(ports.get(2)));

        start(proxy, "exec rumor apply web.toml");
        await("response").ignoreExceptions().until(() -> request().equals("first"));
        server.close();
        await("removal")
                .untilAsserted(() ->
                        assertThat(home.resolve("conf.d/web.conf")).content().contains(" down;"));
        assertThat(start(proxy, "nginx -t").exitCode()).isZero();
    }

    private void startNginx(DaemonProcess host) {
        Program nginx = start(host, "exec nginx");
        running.add(() -> {
            nginx.signal("TERM"); // also ends its workers
            nginx.exitCode();
        });
        await("nginx").until(() -> Files.exists(home.resolve("nginx.pid")));
    }

    @Test
    void nginxSendsRequestsToTheWebServersThatAreUp() throws Exception {
        DaemonProcess web = daemon("web", ports.get(0), List.of());
        DaemonProcess proxy = daemon("proxy", ports.get(1), List.of(ports.get(0)));
        Backend first = startWebServer(web, "first");
        Backend second = startWebServer(proxy, "second");
        startNginx(proxy);

        Files.writeString(
                home.resolve("conf.d/proxy.conf"),
                "upstream web { include web/instances; }\n" + SERVER.formatted(ports.get(2)));
        Program watch = start(proxy, WATCH);
        await("first response").ignoreExceptions().until(() -> request().equals("first"));
        await("second response").ignoreExceptions().until(() -> request().equals("second"));

        Path file = home.resolve("web/instances");
        String remaining = "server 127.0.0.1:" + second.port() + ";\n";
        // nginx rejects both addresses without a query to a name server.
        String add = "rumor service add web --port 80 ";
        assertThat(start(web, add + "--id a --address no..name && " + add + "--id b --address ::1%lo")
                        .exitCode())
                .isZero();
        await("warning").until(() -> watch.errorLines().toString().contains("'a' of web at no..name:80, 'b' of web"));
        first.close();
        await("removal").until(() -> Files.readString(file).equals(remaining));
        assertThat(start(web, "rumor service remove a && rumor service remove b")
                        .exitCode())
                .isZero();

        long earlierFailures = failures(watch);
        second.close();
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

    private Backend startWebServer(DaemonProcess host, String response) throws Exception {
        Backend server = new Backend(response);
        running.add(server);
        String port = String.valueOf(server.port());
        assertThat(start(host, REGISTER.replace("8080", port)).exitCode()).isZero();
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
