package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ReservedPorts;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Sends requests to the Consul API of Rumor or Consul. Paths follow `/v1/`.
record AgentClient(Address address) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    record Answer(int status, String body, String index, boolean isJson) {
        JsonNode json() {
            return JSON.readTree(body);
        }

        /// The value at a JSON pointer in each element.
        List<String> each(String pointer) {
            assertThat(status).as(body).isEqualTo(200);
            return json().valueStream().map(row -> row.at(pointer).asString()).toList();
        }
    }

    /// @param settings each has the form `NAME=VALUE`
    static DaemonNode startDaemon(String... settings) throws IOException {
        Map<String, String> all =
                new HashMap<>(Map.of("listen", ReservedPorts.address(), "consul-http", "127.0.0.1:0"));
        Stream.of(settings).map(each -> each.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
        return DaemonNode.start(ProgramSettings.config(all), NodeObserver.NONE);
    }

    static AgentClient whenReady(DaemonNode node) {
        AgentClient client = new AgentClient(node.consulAddress().orElseThrow());
        await().until(() -> client.get("status/leader").status() == 200);
        return client;
    }

    CompletableFuture<Answer> send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/v1/" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .timeout(Duration.ofMinutes(1))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> new Answer(
                        response.statusCode(),
                        response.body(),
                        response.headers().firstValue("X-Consul-Index").orElse(""),
                        response.headers().allValues("Content-Type").contains("application/json")));
    }

    Answer get(String path) {
        return send("GET", path, "").join();
    }

    /// @param json with single quotes
    Answer tryPut(String path, String json) {
        return send("PUT", path, json.replace('\'', '"')).join();
    }

    void put(String path, String json) {
        Answer answer = tryPut(path, json);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }
}
