package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;

/// Reads the lines of a consumer, or of a watch with a name.
final class HttpConsumer implements AutoCloseable {

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpResponse<InputStream> response;
    private final BufferedReader lines;

    HttpConsumer(HttpTestClient http, Rumor node, String name, String query) throws IOException, InterruptedException {
        this(http, node, "/v1/consumers/" + name + "/records" + query);
    }

    HttpConsumer(HttpTestClient http, Rumor node, String path) throws IOException, InterruptedException {
        this(http.request(node, path).POST(BodyPublishers.noBody()).build());
    }

    HttpConsumer(HttpRequest request) throws IOException, InterruptedException {
        response = client.send(request, BodyHandlers.ofInputStream());
        lines = new BufferedReader(new InputStreamReader(response.body(), UTF_8));
        assertThat(response.statusCode()).isEqualTo(200);
    }

    HttpResponse<?> response() {
        return response;
    }

    String header(String name) {
        return response.headers().firstValue(name).orElseThrow();
    }

    /// The parameter that names this process in later requests.
    String process() {
        return "process=" + header("Rumor-Process");
    }

    /// @param query empty, or parameters that begin with `?`
    String ackPath(String query) {
        return response().uri().getPath().replaceFirst("(records|keys)$", "ack?") + process() + query.replace('?', '&');
    }

    /// Null after the complete response.
    String line() throws IOException {
        return lines.readLine();
    }

    /// The next line that is not empty.
    JsonNode next() throws IOException {
        String line = line();
        while (line.isEmpty()) {
            line = line();
        }
        return HttpTestClient.json(line);
    }

    /// Skips the answers about the lease.
    String nextAck() throws IOException {
        JsonNode line = next();
        while (line.has("current_until") || line.has("no_lease")) {
            line = next();
        }
        return line.get("ack").asString();
    }

    /// Asks for a lease until an answer has this field. No record may arrive meanwhile.
    JsonNode awaitAnswer(String field, LongSupplier clock) throws IOException, InterruptedException {
        for (long end = System.nanoTime() + TestTimeout.LIMIT.toNanos(); ; ) {
            URI uri = response.uri().resolve(ackPath("?time=" + clock.getAsLong()));
            HttpResponse<String> sign = client.send(
                    HttpRequest.newBuilder(uri).POST(BodyPublishers.noBody()).build(), BodyHandlers.ofString());
            assertThat(sign.statusCode()).as(sign.body()).isEqualTo(200);
            JsonNode answer = next();
            if (answer.has(field)) {
                return answer;
            }
            assertThat(answer.propertyNames()).containsAnyOf("current_until", "no_lease");
            assertThat(System.nanoTime() - end)
                    .as("the last answer is %s", answer)
                    .isNegative();
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
