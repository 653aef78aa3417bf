package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// nginx or HAProxy with its job and its template from the manual. Only paths, ports and `systemctl`
/// differ.
@NullMarked
final class GuideProxy implements AutoCloseable {

    private static final List<DocumentationPage> PAGES =
            List.of(DocumentationPage.read("docs/guides/apply.md"), DocumentationPage.read("docs/reference/jobs.md"));

    /// Like the units of Debian, a reload only sends a signal.
    private static final String SYSTEMCTL = """
        case $* in
            'reset-failed '*) exit ;;
            'reload-or-restart nginx') signal=HUP start=bin/nginx ;;
            'reload-or-restart haproxy') signal=USR2 start="haproxy -W -D -f conf.d/haproxy.cfg -p proxy.pid" ;;
            *) exit 1 ;;
        esac
        if [ -s proxy.pid ]; then kill -$signal "$(cat proxy.pid)"; else $start >>proxy.log 2>&1; fi
        """;

    final JobHost host;
    final int port;
    final int revisionPort;

    private final String program;

    /// @param ports for requests and for the revision
    GuideProxy(JobHost host, String program, List<Integer> ports) throws IOException {
        ExternalTool.required(program);
        ExternalTool.required("curl");
        this.host = host;
        this.program = program;
        port = ports.get(0);
        revisionPort = ports.get(1);
        host.write("nginx.conf", Nginx.CONFIGURATION.replace("daemon off;", "").replace("nginx.pid", "proxy.pid"));
        host.install("nginx", "exec nginx -p \"$PWD\" -c nginx.conf \"$@\"");
        host.install("systemctl", SYSTEMCTL);
        String job = block(program + ".toml", port, revisionPort)
                .replace("/etc/nginx/conf.d", host.path("conf.d"))
                .replace("/etc/haproxy", host.path("conf.d"));
        host.write("jobs/" + program + ".toml", job);
    }

    /// A file of the manual. Each port is a number, or an expression of a template.
    static String block(String file, Object port, Object revisionPort) {
        return PAGES.stream()
                .flatMap(page -> page.blocks().stream())
                .filter(each -> each.file().equals(file))
                .findFirst()
                .orElseThrow()
                .text()
                .replaceAll(" :?80\\b", " 127.0.0.1:" + port)
                .replaceAll(":809[89]\\b", ":" + revisionPort);
    }

    String get(String path) throws IOException {
        URLConnection connection =
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Connection", "close");
        connection.setReadTimeout((int) TestTimeout.LIMIT.toMillis());
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    void awaitPage(String path, String content) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(get(path)).as(host::log).isEqualTo(content));
    }

    void restart() throws IOException {
        stop();
        try (Program start = Program.start(host.home, host.path("bin/systemctl"), "reload-or-restart", program)) {
            assertThat(start.exitCode()).as(host.read("proxy.log")).isZero();
        }
    }

    private void stop() throws IOException {
        Path file = host.home.resolve("proxy.pid");
        if (file.toFile().length() > 0) { // `nginx -t` creates an empty file
            Optional<ProcessHandle> master =
                    ProcessHandle.of(Long.parseLong(Files.readString(file).strip()));
            master.ifPresent(ProcessHandle::destroy);
            // A process that has ended has no command, even if no parent has collected its exit code.
            await("the end of " + program)
                    .until(() -> master.flatMap(each -> each.info().command()).isEmpty());
            Files.deleteIfExists(file);
        }
    }

    @Override
    public void close() throws IOException {
        host.close();
        stop();
    }
}
