package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.acceptance.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The name and the ports of a daemon. They remain the same when another release starts on the host.
public final class Host implements AutoCloseable {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path directory;
    private final String name;
    private final List<String> permanentOptions;
    private final List<Integer> ports = DaemonProcess.freePorts(2);
    private Program daemon;
    private volatile Release release;

    /// @param directory the working directory of the daemon
    /// @param options for each start
    public Host(Path directory, String name, String... options) {
        this.directory = directory;
        this.name = name;
        this.permanentOptions = List.of(options);
    }

    /// The value for `--seeds` or `--node`.
    static String addresses(List<Host> hosts) {
        return hosts.stream().map(Host::address).collect(Collectors.joining(","));
    }

    public String name() {
        return name;
    }

    public String address() {
        return "127.0.0.1:" + ports.getFirst();
    }

    public Host start(Release release, String... options) {
        List<String> arguments = new ArrayList<>(List.of("daemon", "--name", name, "--listen", address()));
        arguments.addAll(List.of("--http", "127.0.0.1:" + ports.getLast()));
        arguments.addAll(permanentOptions);
        arguments.addAll(List.of(options));
        this.release = release;
        daemon = release.start(directory, Map.of(), arguments);
        return this;
    }

    /// Waits for the line that the daemon prints when it accepts requests.
    public Host awaitReady() {
        await("ready line of " + name)
                .failFast(() -> assertThat(daemon.isAlive())
                        .withFailMessage(() -> name + " exited before it was ready: " + log())
                        .isTrue())
                .until(() -> !daemon.outputLines().isEmpty());
        return this;
    }

    /// The process of the latest start.
    public Program daemon() {
        return daemon;
    }

    /// The release of the latest start.
    Release release() {
        return release;
    }

    /// The log of the latest start.
    public List<String> log() {
        return daemon.errorLines();
    }

    HttpResponse<String> get(String path, String... headers) {
        return send("GET", path, "", BodyHandlers.ofString(), headers);
    }

    /// @param headers names and values in turn
    public <T> HttpResponse<T> send(
            String method, String path, String body, BodyHandler<T> handler, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.getLast() + path))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        try {
            return HTTP.send((headers.length == 0 ? request : request.headers(headers)).build(), handler);
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path + " on " + name, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /// Sends SIGKILL.
    @Override
    public void close() {
        if (daemon != null) {
            daemon.close();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
