package dev.rumor.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.acceptance.Program;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The example shop with its workers, beside one daemon.
final class Shop implements AutoCloseable {

    static final int WORKERS = 4;

    record Page(String text, String checkout, long pid) {}

    private static final Path SOURCES = Checkout.ROOT.resolve("deploy/example/shop");
    private static final Pattern PORT =
            Pattern.compile("(?m)(?:(?:Listening at: http://|TCP address )127\\.0\\.0\\.1:|^)([1-9]\\d*)(?: |$)");
    private static final JsonMapper JSON = new JsonMapper();

    /// If a worker is killed while Node's cluster hands it a connection, that connection stays open without an answer.
    private static final int ANSWER_MILLIS = 20_000;

    final DaemonProcess host;

    /// All workers that have answered so far.
    final Set<Long> workers = ConcurrentHashMap.newKeySet();

    private final Program program;
    private volatile int port;

    Shop(AppHosts hosts, DaemonProcess host, Path pages, List<String> command) {
        this.host = host;
        Map<String, String> environment = hosts.environment(host);
        environment.putAll(Map.of(
                "SHOP_PAGES",
                pages.toString(),
                "PORT",
                "0",
                "PYTHONPATH",
                Clients.CURRENT.python() + ":" + SOURCES,
                "PYTHONDONTWRITEBYTECODE",
                "1"));
        List<String> arguments = new ArrayList<>();
        environment.forEach((name, value) -> arguments.add(name + "=" + value));
        arguments.addAll(command);
        program = Program.start(hosts.directory, "env", arguments.toArray(String[]::new));
    }

    /// Each worker ends after 40 to 80 requests.
    static Shop gunicorn(AppHosts hosts, DaemonProcess host, Path pages, String... options) {
        String command = "%s shop:app --bind 127.0.0.1:0 --workers %d --max-requests 40 --max-requests-jitter 40"
                .formatted(ExternalTool.required("gunicorn").name(), WORKERS);
        return new Shop(
                hosts,
                host,
                pages,
                Stream.concat(Stream.of(command.split(" ")), Stream.of(options)).toList());
    }

    /// The copy of the shop finds the client of this checkout.
    static Shop nodeCluster(AppHosts hosts, DaemonProcess host, Path pages) throws IOException {
        Path modules = Files.createDirectories(hosts.directory.resolve("shop/node_modules"));
        Files.createSymbolicLink(modules.resolve("rumor-client"), NodeClient.installed());
        Path script = Files.copy(SOURCES.resolve("shop.mjs"), modules.resolveSibling("shop.mjs"));
        return new Shop(
                hosts, host, pages, List.of(ExternalTool.required("node").name(), script.toString()));
    }

    void awaitStart() {
        awaitPort();
        await().failFast(this::assertRunning).until(() -> request().isPresent() && workers.size() >= WORKERS);
    }

    void awaitPort() {
        await().failFast(this::assertRunning).until(() -> PORT.matcher(log()).find());
        Matcher printed = PORT.matcher(log());
        port = printed.find() ? Integer.parseInt(printed.group(1)) : 0;
    }

    void assertRunning() {
        assertThat(program.isAlive()).as(this::log).isTrue();
    }

    /// Empty if the worker has ended during the request. Each request has its own connection, so that any worker can
    /// get it.
    Optional<Page> request() {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + "/prices").toURL().openConnection(Proxy.NO_PROXY);
            connection.setRequestProperty("Connection", "close");
            connection.setReadTimeout(ANSWER_MILLIS);
            int status = connection.getResponseCode();
            byte[] body = connection.getInputStream().readAllBytes();
            if (status != 200 || body.length == 0) {
                return Optional.empty();
            }
            JsonNode json = JSON.readTree(body);
            Page page = new Page(
                    json.get("page").stringValue(),
                    json.get("checkout").stringValue(),
                    json.get("pid").longValue());
            workers.add(page.pid());
            return Optional.of(page);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Ends a worker, and returns when a new one answers.
    ///
    /// @param isKilled SIGKILL instead of SIGTERM
    void replaceWorker(boolean isKilled) {
        ProcessHandle worker = await().until(() -> request().flatMap(page -> child(page.pid())), Optional::isPresent)
                .orElseThrow();
        List<Long> old = children().map(ProcessHandle::pid).toList();
        if (isKilled) {
            worker.destroyForcibly();
        } else {
            worker.destroy();
        }
        await("a new worker on " + host)
                .failFast(this::assertRunning)
                .until(() -> !worker.isAlive()
                        && request().filter(page -> !old.contains(page.pid())).isPresent());
    }

    private Optional<ProcessHandle> child(long pid) {
        return children().filter(each -> each.pid() == pid).findFirst();
    }

    Stream<ProcessHandle> children() {
        return ProcessHandle.of(program.pid()).stream().flatMap(ProcessHandle::children);
    }

    int exitCode() {
        return program.exitCode();
    }

    String log() {
        return "the shop on %s:%n%s%n%s"
                .formatted(host, String.join("\n", program.outputLines()), String.join("\n", program.errorLines()));
    }

    @Override
    public void close() {
        if (program.isAlive()) {
            program.signal("STOP"); // it must not replace a worker any more
            children().forEach(ProcessHandle::destroyForcibly);
        }
        program.close();
    }
}
