package dev.rumor.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ReservedPorts;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.http.api.HttpTestClient;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;

/// A daemon in this process, and a client for its Consul API.
record ConsulPort(DaemonNode node, HttpClient client) implements AutoCloseable {

    static final ConditionFactory EVENTUALLY =
            Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(5));

    record Answer(int status, String body, long index) {

        JsonNode json() {
            return HttpTestClient.json(body);
        }
    }

    static ConsulPort start(String name, Map<String, String> more) throws IOException {
        String any = "127.0.0.1:0";
        Map<String, String> settings =
                new HashMap<>(Map.of("name", name, "listen", ReservedPorts.address(), "consul-http", any));
        settings.put("ephemeral", "" + !more.containsKey("data-dir"));
        settings.putAll(more);
        return new ConsulPort(
                DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE), HttpClient.newHttpClient());
    }

    ConsulPort ready() {
        EVENTUALLY.until(() -> send("GET kv/ready").status() != 503);
        return this;
    }

    /// @param line the method, the path after `/v1/`, and optionally a body in which `'` stands for `"`
    /// @param headers names and values in turn
    CompletableFuture<Answer> begin(String line, String... headers) {
        String[] parts = line.split(" ", 3);
        URI url = URI.create("http://" + node.consulAddress().orElseThrow() + "/v1/" + parts[1]);
        String body = parts.length > 2 ? parts[2].replace('\'', '"') : "";
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .timeout(Duration.ofMinutes(2))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> new Answer(
                        response.statusCode(),
                        response.body(),
                        response.headers().firstValueAsLong("x-consul-index").orElse(0)));
    }

    Answer send(String line, String... headers) {
        return begin(line, headers).join();
    }

    Answer expect(int status, String line, String... headers) {
        Answer answer = send(line, headers);
        assertThat(answer.status()).as(answer.body()).isEqualTo(status);
        return answer;
    }

    Answer ok(String line, String... headers) {
        return expect(200, line, headers);
    }

    /// Sends a request on a connection of its own.
    Socket open(String path, String host) throws IOException {
        Socket socket =
                new Socket("127.0.0.1", node.consulAddress().orElseThrow().port());
        socket.getOutputStream().write(("GET /v1/" + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
        return socket;
    }

    @Override
    public void close() {
        client.shutdownNow();
        node.close();
    }
}
